/** The server's processor time for a batch on a third of a plan's tasks, where the plan grows to ten times its size. */
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import type { Text } from '#shared/writing/change/change.ts'
import type { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { newTask, planInLines, planInMergedTable } from '../harness/longPlans.ts'
import { newPlanId, type Person } from '../harness/relayProcess.ts'
import { NO_QUOTAS, startTestServer } from '../harness/testServer.ts'
import { quantile } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'
import { cpuOf } from './relayTargets.ts'

const TASKS = sized(60, 3)
const ROUNDS = Number(process.env['ROUNDS'] ?? sized(3, 1))
/** Linux counts a process's time in steps of 10 ms, so a round has several small batches. */
const SMALL_BATCHES = sized(5, 1)
const MAX_RATIO = 15

type Requests = (tasks: readonly MonthlyItem[], seq: number) => [path: string, body: object][]
type Edit = (task: MonthlyItem, index: number) => OperationRequest

const setField: Edit = ({ block }, index) => ({
  type: 'set',
  entry: { block, kind: 'monthlyItem' },
  changes: index % 2 === 0 ? { owners: '王芳' } : { budget: `${index + 1}00元` },
})

const move: Edit = ({ block, months: [month = 1] }) => ({
  type: 'move',
  entry: { block, kind: 'monthlyItem' },
  months: [1 + ((month + 2) % 12)],
})

/** Of every ten, seven set a field, and the others add, move and delete a row. */
const mixed: Edit = (task, index) => {
  const { block, months } = task
  if (index % 10 === 7) return { type: 'add', kind: 'monthlyItem', months, changes: { what: newTask() } }
  if (index % 10 === 9) return { type: 'delete', entry: { block, kind: 'monthlyItem' } }
  return (index % 10 === 8 ? move : setField)(task, index)
}

const operations =
  (edit: Edit, suggest: boolean): Requests =>
  (tasks, seq) => [['operations', { seq, suggest, operations: tasks.map(edit) }]]

const comments: Requests = (tasks) =>
  tasks.map(({ block, title }) => [
    'events',
    { id: newPlanId(), body: { kind: 'comment', text: '请写明日期', anchor: { block, quote: title } } },
  ])

const LAYOUTS = { lines: planInLines, 'a merged table': planInMergedTable }
const EDITS = { 'setting fields': setField, 'moving rows': move, 'mixed edits': mixed }

async function cpuMs(chair: Person, text: Text, requests: Requests): Promise<number> {
  const id = await chair.createPlan(text)
  const { seq, plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
  const tasks = plan.monthly.filter((_, index) => index % 3 === 0)
  // Each batch has its own sender, who stays below the limit on requests.
  const sender = await chair.bring('member', newTask())
  const start = cpuOf(chair.server.pid())
  for (const [path, body] of requests(tasks, seq)) {
    const answer = await sender.request('POST', `/plans/${id}/${path}`, body)
    const words = await answer.text()
    if (!answer.ok) throw new Error(words.slice(0, 500))
  }
  return 1_000 * (cpuOf(chair.server.pid()) - start)
}

/** Prints one batch's figures, and returns its time at the large size. */
async function measure(
  chair: Person,
  name: string,
  planOf: (count: number) => Text,
  requests: Requests,
): Promise<number> {
  // Compiling the code would otherwise count for the small size, and lower the ratio.
  await cpuMs(chair, planOf(TASKS * 5), requests)
  const [smalls, larges]: [number[], number[]] = [[], []]
  for (let round = 0; round < ROUNDS; round++) {
    let total = 0
    for (let batch = 0; batch < SMALL_BATCHES; batch++) total += await cpuMs(chair, planOf(TASKS), requests)
    smalls.push(total / SMALL_BATCHES)
    larges.push(await cpuMs(chair, planOf(TASKS * 10), requests))
  }
  const [small, large] = [Math.max(1, quantile(smalls, 0.5)), Math.max(1, quantile(larges, 0.5))]
  const isOver = breaksLimit(large / small > MAX_RATIO)
  console.log(
    `  ${name}: ${small.toFixed(0)} ms, ${large.toFixed(0)} ms, ratio ${(large / small).toFixed(1)}` +
      (isOver ? `, over the limit of ${MAX_RATIO}` : ''),
  )
  if (isOver) process.exitCode = 1
  return large
}

export async function batches(): Promise<void> {
  const { server, chair } = await startTestServer(NO_QUOTAS)
  console.log(
    `The server's processor time at ${TASKS} and ${TASKS * 10} tasks, medians of ${ROUNDS} alternating rounds:`,
  )
  try {
    for (const [layout, planOf] of Object.entries(LAYOUTS)) {
      for (const [name, edit] of Object.entries(EDITS)) {
        const applied = await measure(chair, `${name} in ${layout}`, planOf, operations(edit, false))
        const suggested = await measure(chair, '  as suggestions', planOf, operations(edit, true))
        console.log(`    suggesting costs ${(suggested / applied).toFixed(1)} times as much as applying`)
      }
      await measure(chair, `comments in ${layout}`, planOf, comments)
    }
  } finally {
    await server.remove()
  }
}
