import type { PlanId } from '#shared/plan/ids.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Store } from '../store.ts'
import { runTextJob } from '../text/texts.ts'
import type { Evaluation } from './autoVersions.ts'
import type * as HistoryJobs from './historyJobs.ts'
import { applyRetention, retentionTime } from './retention.ts'
import type { StoredVersion } from './versions.ts'

const runJob = workerModule<typeof HistoryJobs>(new URL('./historyJobs.ts', import.meta.url))

/** New states by log position; null where the row already has one. */
type States = Map<number, Uint8Array | null>

/**
 * Completes a plan's pending versions (RULES W15): evaluates candidate deletions, stores states and authors, and
 * applies retention. It writes in one final transaction, so it can be repeated after a crash. Returns null if
 * nothing was pending.
 */
export async function materializeVersions(
  store: Store,
  plan: PlanId,
  now: number,
): Promise<Evaluation | null> {
  const { versions, texts } = store
  const pending = (await versions.all(plan)).filter(({ writers }) => writers === null)
  if (pending.length === 0) return null
  const owner = { plan, user: null }
  const current = await texts.encoded(plan)
  const letters = await runJob('countLetters', owner, () => current)
  let large: boolean | null = null
  const states: States = new Map()
  const rejected: number[] = []
  for (const { upto, kind, bytes } of pending) {
    if (kind !== 'doubted' && bytes > 0) {
      states.set(upto, null)
      continue
    }
    const before = await texts.encoded(plan, upto)
    if (kind === 'doubted') large = await runJob('isLargeDeletion', owner, () => ({ before, after: current }))
    if (kind === 'doubted' && large === false) rejected.push(upto)
    else states.set(upto, await runTextJob('snapshot', owner, () => before))
  }
  await store.transaction(
    async () => {
      for (const upto of rejected)
        if ((await versions.find(plan, upto))?.kind === 'doubted') await versions.remove(plan, upto)
      await writeVersions(store, plan, states, now)
    },
    { plans: [plan] },
  )
  return { letters, large }
}

async function writeVersions(
  { versions, log }: Store,
  plan: PlanId,
  states: States,
  now: number,
): Promise<void> {
  const rows = (await versions.all(plan))
    // Versions saved in the meantime wait for the next run.
    .filter(({ writers, upto }) => writers !== null || states.has(upto))
    .map((row): StoredVersion => ({
      ...row,
      kind: row.kind === 'doubted' ? 'deletion' : row.kind,
      bytes: row.bytes === 0 ? (states.get(row.upto)?.byteLength ?? 0) : row.bytes,
    }))
  const { deleted, emptied } = applyRetention(rows, retentionTime(rows, now))
  let previous = 0
  let followsDeleted = false
  for (const row of rows) {
    const { upto } = row
    if (deleted.has(upto)) {
      await versions.remove(plan, upto)
      followsDeleted = true
      continue
    }
    // A version inherits the authors of deleted versions before it.
    if (row.writers === null || followsDeleted || emptied.has(upto)) {
      const state = emptied.has(upto)
        ? null
        : ((await versions.state(plan, upto)) ?? states.get(upto) ?? null)
      await versions.replace(plan, { ...row, writers: await log.writers(plan, previous, upto) }, state)
    }
    previous = upto
    followsDeleted = false
  }
}
