import { HOUR_MS } from '#shared/plan/calendar/durations.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { PlanAppends } from '../text/textStore.ts'
import type { UpdateLog } from '../text/updateLog.ts'
import type { VersionStore } from './versions.ts'

const MAX_PLANS = 10_000

/** A wait of at most an hour has also ended if its end is far off: then the clock was set back (RULES O6). */
const hasEnded = (at: number, end: number): boolean => at >= end || end - at > 2 * HOUR_MS

/** Saves a version after each hour of editing (RULES W15). */
export class AutoVersions {
  private readonly log: UpdateLog
  private readonly versions: VersionStore
  /** No version of a plan is due before its time here. */
  private readonly due = new Map<PlanId, number>()

  constructor(log: UpdateLog, versions: VersionStore) {
    this.log = log
    this.versions = versions
  }

  /** Called in the transaction that appended this batch. */
  async track(batch: readonly PlanAppends[], at: number): Promise<void> {
    if (this.due.size >= MAX_PLANS) this.due.clear()
    for (const { plan, base } of batch)
      if (hasEnded(at, this.due.get(plan) ?? 0)) this.due.set(plan, await this.saveHourly(plan, base, at))
  }

  /** Drops the state of these plans after a rollback. */
  reset(batch: readonly PlanAppends[]): void {
    for (const { plan } of batch) this.due.delete(plan)
  }

  /** Saves a version if the first edit since the last one is an hour old. Returns when to check again. */
  private async saveHourly(plan: PlanId, base: number, at: number): Promise<number> {
    const latest = await this.versions.latestSeq(plan)
    const first = latest < base ? ((await this.log.timeOf(plan, latest + 1)) ?? 0) : at
    if (!hasEnded(at, first + HOUR_MS)) return first + HOUR_MS
    await this.versions.save(plan, base, { kind: 'hourly', author: null })
    return at + HOUR_MS
  }
}
