/** A program's request of 100 and of 1,000 operations on a plan of 1,000 items, while somebody types in another plan. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { OperationsResult } from '#shared/wire/routes/operations.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import type { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { planOf, tableOf } from '../harness/operations.ts'
import { type Client, openRaw } from '../harness/rawClient.ts'
import type { Person } from '../harness/relayProcess.ts'
import { NO_QUOTAS, startTestServer } from '../harness/testServer.ts'
import { quantile } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const [FEW, MANY] = sized([100, 1_000], [2, 12])
const ROUNDS = Number(process.env['ROUNDS'] ?? sized(3, 1))
const MAX_RATIO = 12
/** Of the request's own time: the longest that a keystroke in another plan may wait for its acknowledgement. */
const MAX_STALL_SHARE = 0.25
const KEYSTROKE_MS = 10

const nameOf = (index: number): string => `举办${String.fromCodePoint(0x82b1 + index)}花展览`
const monthOf = (index: number): number => 1 + Math.floor((index * 12) / MANY)
const INDEXES = Array.from({ length: MANY }, (_, index) => index)

const LAYOUTS = {
  items: [...Map.groupBy(INDEXES, monthOf)]
    .map(([month, own]) =>
      [`${month}月：`, ...own.map((index, at) => `${at + 1}、${nameOf(index)}`)].join('\n'),
    )
    .join('\n'),
  table: tableOf(
    '月份|工作内容|负责人|经费（元）',
    ...INDEXES.map((index) => `${monthOf(index)}月|${nameOf(index)}||`),
  ),
}

const setField = ({ block }: MonthlyItem, index: number): OperationRequest => ({
  type: 'set',
  entry: { block, kind: 'monthlyItem' },
  changes: index % 2 === 0 ? { owners: '王芳' } : { budget: `${index + 1}00元` },
})

/** Of every ten, seven set a field, and the others add, move and delete a row. */
function operationOn(item: MonthlyItem, index: number): OperationRequest {
  const [month = 1] = item.months
  const entry = { block: item.block, kind: 'monthlyItem' } as const
  if (index % 10 === 7)
    return { type: 'add', kind: 'monthlyItem', months: [month], changes: { what: nameOf(MANY + index) } }
  if (index % 10 === 8) return { type: 'move', entry, months: [1 + (month % 12)] }
  if (index % 10 === 9) return { type: 'delete', entry }
  return {
    type: 'set',
    entry,
    changes: index % 2 === 0 ? { owners: '王芳' } : { budget: `${index + 1}00元` },
  }
}

const MODES = ['applied', 'merged', 'suggested'] as const
type Case = { layout: keyof typeof LAYOUTS; mode: (typeof MODES)[number] }

/** The longest wait for an acknowledgement until `work` ends. */
async function longestAck(typist: Client, work: Promise<unknown>): Promise<number> {
  const state = { isOver: false, longest: 0 }
  const end = (): boolean => (state.isOver = true)
  work.then(end, end)
  do {
    const start = performance.now()
    typist.type('字')
    await typist.until(() => typist.acked === typist.sent)
    state.longest = Math.max(state.longest, performance.now() - start)
    await sleep(KEYSTROKE_MS)
  } while (!state.isOver)
  return state.longest
}

async function measure(chair: Person, typist: Client, { layout, mode }: Case, count: number) {
  const id = await chair.createPlan(planOf(`## 一、月程安排\n${LAYOUTS[layout]}`))
  const { seq, plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
  if (plan.monthly.length !== MANY) throw new Error(`the plan has ${plan.monthly.length} items`)
  const post = async (operations: OperationRequest[], suggest = false): Promise<void> => {
    const answer = await (
      await chair.request('POST', `/plans/${id}/operations`, { seq, operations, suggest })
    ).json()
    if (!OperationsResult.safeParse(answer).data?.changed)
      throw new Error(JSON.stringify(answer).slice(0, 500))
  }
  if (mode === 'merged') await post([{ type: 'budget', words: '90万元' }])
  // A moved row makes one suggestion of the whole table, which is over the size limit here.
  const write = layout === 'table' && mode === 'suggested' ? setField : operationOn
  const operations = plan.monthly.filter((_, index) => index % (MANY / count) === 0).map(write)
  const start = performance.now()
  const done = post(operations, mode === 'suggested').then(() => performance.now() - start)
  const [ms, stall] = await Promise.all([done, longestAck(typist, done)])
  return { ms, stall }
}

export async function operations(): Promise<void> {
  const { server, chair, member } = await startTestServer(NO_QUOTAS)
  const failures: string[] = []
  try {
    const typist = await openRaw(member, await chair.createPlan('一、工作目标\n'))
    await measure(chair, typist, { layout: 'items', mode: 'merged' }, FEW)
    console.log(
      `another plan, with nothing else to do: longest ack ${(await longestAck(typist, sleep(sized(3_000, 0)))).toFixed(0)} ms`,
    )
    for (const layout of ['items', 'table'] as const)
      for (const mode of MODES) {
        const runs = []
        for (let round = 0; round < ROUNDS; round++)
          runs.push({
            few: await measure(chair, typist, { layout, mode }, FEW),
            many: await measure(chair, typist, { layout, mode }, MANY),
          })
        const [few, many] = [
          quantile(
            runs.map((run) => run.few.ms),
            0.5,
          ),
          quantile(
            runs.map((run) => run.many.ms),
            0.5,
          ),
        ]
        const stall = Math.max(...runs.map((run) => run.many.stall))
        const line =
          `${layout}, ${mode}: ${FEW} in ${few.toFixed(0)} ms, ${MANY} in ${many.toFixed(0)} ms, ratio ${(many / few).toFixed(1)}; ` +
          `longest ack in another plan ${stall.toFixed(0)} ms, ${(stall / many).toFixed(2)} of the request`
        console.log(line)
        if (breaksLimit(many / few > MAX_RATIO || stall / many > MAX_STALL_SHARE)) failures.push(line)
      }
    typist.close()
  } finally {
    await server.remove()
  }
  if (failures.length > 0)
    throw new Error(`over a ratio of ${MAX_RATIO} or a share of ${MAX_STALL_SHARE}:\n${failures.join('\n')}`)
}
