import type { PlanId } from '#shared/plan/ids.ts'
import type { Store } from '../store.ts'
import { runTextJob } from '../text/texts.ts'
import { applyRetention, retentionTime } from './retention.ts'
import type { StoredVersion } from './versions.ts'

/** New states by log position; null where the row already has one. */
type States = Map<number, Uint8Array | null>

/**
 * Completes a plan's pending versions (RULES W15): stores states and authors, and applies retention. It writes in one
 * final transaction, so it can be repeated after a crash.
 */
export async function materializeVersions(store: Store, plan: PlanId, now: number): Promise<void> {
  const { versions, texts } = store
  const pending = (await versions.all(plan)).filter(({ writers }) => writers === null)
  if (pending.length === 0) return
  const states: States = new Map()
  for (const { upto, bytes } of pending) {
    const load = () => texts.encoded(plan, upto)
    states.set(upto, bytes > 0 ? null : await runTextJob('snapshot', { plan, user: null }, load))
  }
  await store.transaction(() => writeVersions(store, plan, states, now), { plans: [plan] })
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
