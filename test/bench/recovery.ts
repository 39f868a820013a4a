/** How the time to recover a committee from three devices grows with its plans. */
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { NamedBytes } from '../../server/features/recovery/readRecoveryFile.ts'
import { append } from '../../server/features/recovery/mergeRecords.ts'
import { commitRecovery, prepareRecovery } from '../../server/features/recovery/recoverCommittee.ts'
import { createSample } from '../../server/plugins/demo/sample/sample.ts'
import { openStore } from '../../server/store/open.ts'
import { planScope } from '../../server/store/record/journal.ts'
import { randomId } from '../../server/store/secrets.ts'
import { PLUGINS } from '../../server/plugins/index.ts'
import { PlanId } from '#shared/plan/ids.ts'
import type { RawEvent } from '#shared/record/events.ts'
import type { HeldPlan } from '#shared/wire/recoveryFile.ts'
import { fileOf, type Held, holdings } from '../harness/recovery.ts'
import { type Figures, printFigures, quantile } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const RUNS = sized(3, 1)
const [FEW, MANY] = [sized(5, 1), sized(50, 2)]
/** Per plan, among many against few. */
const MAX_RATIO = 1.5

async function sampleDevice(): Promise<Held> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'gongni-bench-'))
  const store = openStore(folder.path)
  await createSample({ store, plugins: PLUGINS, now: Date.now }, 'in-force')
  const [committee] = await store.committees.list()
  const user = committee && (await store.members.list(committee.id)).find(({ role }) => role === 'chair')
  if (!user) throw new Error('the sample has no chair')
  return holdings(store, { user, committee, role: 'chair' }, Date.now()).finally(store.maintenance.close)
}

/** The same text and events under a new id. The seal cannot be copied. */
function clonePlan(plan: HeldPlan): HeldPlan {
  const id = PlanId.parse(randomId())
  const events: RawEvent[] = []
  for (const { id: event, author, at, body } of plan.events)
    append(planScope(id), events, { author, at }, body, event)
  return { ...plan, id, events, seal: undefined }
}

async function time(files: NamedBytes[], held: Held): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'gongni-bench-'))
  const store = openStore(folder.path)
  const start = performance.now()
  await commitRecovery(store, await prepareRecovery(files, Date.now()), {
    chair: held.header.account.user.id,
    finish: () => Promise.resolve(),
  })
  const ms = performance.now() - start
  await store.maintenance.close()
  return ms
}

async function run(held: Held, count: number): Promise<Figures> {
  const plans = Array.from({ length: count }, () => held.plans.slice(0, 1).map(clonePlan)).flat()
  const file = await fileOf({ ...held, plans })
  const times: number[] = []
  for (let index = 0; index < RUNS; index++) times.push(await time([file, file, file], held))
  const ms = quantile(times, 0.5)
  return { plans: count, 'one file, kB': file.bytes.length / 1_000, ms, 'ms per plan': ms / count }
}

export async function recovery(): Promise<void> {
  const held = await sampleDevice()
  // Warms up the code.
  await run(held, FEW)
  const [small, large] = [await run(held, FEW), await run(held, MANY)]
  printFigures(`adopted plans from three devices, median of ${RUNS} runs`, [large, small])
  const ratio = (large['ms per plan'] ?? 0) / (small['ms per plan'] ?? 0)
  if (breaksLimit(!(ratio <= MAX_RATIO)))
    throw new Error(`a plan among ${MANY} takes ${ratio.toFixed(2)} times as long as among ${FEW}`)
}
