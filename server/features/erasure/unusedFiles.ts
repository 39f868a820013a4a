/** Removes files that were uploaded for a report or an edit that never arrived, or was refused. */
import { setImmediate } from 'node:timers/promises'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { FileHash } from '#shared/plan/files/file.ts'
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import type { ClockWatch } from '../../ops/clockWatch.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'

/** Longer than a holiday week, in which a device may hold the report for a file that it has uploaded. */
export const UNUSED_FILE_MS = 14 * DAY_MS
const SWEEP_INTERVAL_MS = 3_600_000
const LOG_PAGE = 2_000

const positionOf = async (store: Store, plan: PlanId): Promise<string> =>
  `${await store.log.head(plan)} ${await store.journal.head(planScope(plan))}`

/** The files that no event names and no version of the text ever had. A hash is plain text in both. */
async function findUnused(store: Store, plan: PlanId, hashes: FileHash[]): Promise<FileHash[]> {
  let unused = hashes
  for await (const events of store.journal.batches(planScope(plan))) {
    const json = JSON.stringify(events)
    unused = unused.filter((hash) => !json.includes(hash))
  }
  const head = await store.log.head(plan)
  for (let after = 0; after < head && unused.length > 0; after += LOG_PAGE) {
    await setImmediate()
    const updates = Buffer.concat(await store.log.updates(plan, after, Math.min(head, after + LOG_PAGE)))
    unused = unused.filter((hash) => !updates.includes(hash))
  }
  return unused
}

export class UnusedFiles {
  private readonly store: Store
  /** `PLAN HASH`. A file that was used once stays, so its plan is not searched for it again. */
  private readonly used = new Set<string>()

  constructor(store: Store) {
    this.store = store
  }

  /** Sweeps hourly, while members' devices agree with the server's clock (RULES O6). Returns a function that stops. */
  start(clock: ClockWatch, now: () => number, onFault: (cause: unknown) => void): () => void {
    const timer = setInterval(() => {
      if (clock.isBackedByDevices()) this.sweep(now()).catch(onFault)
    }, SWEEP_INTERVAL_MS).unref()
    return () => clearInterval(timer)
  }

  /** Marks the files that are unused, and removes those that have been so for long enough. */
  async sweep(at: number): Promise<void> {
    const { store } = this
    let removed = 0
    for (const { id: committee } of await store.committees.list())
      for (const { id } of [
        ...(await store.plans.list(committee)),
        ...(await store.plans.listDeleted(committee)),
      ])
        removed += await this.sweepPlan(committee, id, at)
    if (removed > 0) await store.maintenance.checkpoint()
  }

  private async sweepPlan(committee: CommitteeId, plan: PlanId, at: number): Promise<number> {
    const { store, used } = this
    const hashes = [...(await store.files.hashesOf(plan))].filter((hash) => !used.has(`${plan} ${hash}`))
    if (hashes.length === 0) return 0
    const position = await positionOf(store, plan)
    const unused = await findUnused(store, plan, hashes)
    for (const hash of hashes) if (!unused.includes(hash)) used.add(`${plan} ${hash}`)
    if (unused.length === 0) return 0
    return store.transaction(
      async () => {
        if ((await positionOf(store, plan)) !== position) return 0
        const since = await store.files.markUnused(plan, unused, at)
        const expired = unused.filter((hash) => at - (since.get(hash) ?? at) >= UNUSED_FILE_MS)
        for (const hash of expired) await store.files.remove(plan, hash)
        return expired.length
      },
      { committee },
    )
  }
}
