import { HOUR_MS } from '#shared/plan/calendar/durations.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Database } from '../database.ts'
import type { PlanAppends } from '../text/textStore.ts'
import type { UpdateLog } from '../text/updateLog.ts'
import type { Versions } from './versions.ts'

/** Deletions within this time of the first count as one, such as removing section after section. */
const WINDOW_MS = 10 * 60_000
/** Smaller deletions are ordinary backspacing. In Yjs clock units. */
const MIN_DELETION = 8
/** The deletion size that triggers an evaluation while the text's length is unknown. */
const DEFAULT_THRESHOLD = 20
/** An evaluation that takes longer is assumed to have failed. */
const EVALUATION_TIMEOUT_MS = 60_000
const MAX_PLANS = 10_000

/** A wait of at most an hour has also ended if its end is far off: then the clock was set back (RULES O6). */
const hasEnded = (at: number, end: number): boolean => at >= end || end - at > 2 * HOUR_MS

/** The worker's result: the text's length, and whether the candidate deletion was large (null if there was none). */
export type Evaluation = { letters: number; large: boolean | null }

type PlanState = {
  /** No hourly version is due before this time. */
  due: number
  /** The text's length at the last evaluation. */
  letters: number | null
  deletions: DeletionWindow
  /** When the pending evaluation was requested. */
  requestedAt: number | null
}

type DeletionWindow = {
  until: number
  /** The log position before the first deletion. */
  first: number
  /** Yjs clock units deleted, and how many of them were already evaluated. */
  deleted: number
  evaluated: number
  /** Author and time of the latest deletion. */
  author: UserId | null
  at: number
}
const NO_DELETIONS: DeletionWindow = { until: 0, first: 0, deleted: 0, evaluated: 0, author: null, at: 0 }

/**
 * Saves a version after each hour of editing and before a deletion that may be large (RULES W15). It only
 * counts deleted units; the worker decodes the text and decides whether more than a fifth was removed.
 */
export class AutoVersions {
  private readonly db: Database
  private readonly log: UpdateLog
  private readonly versions: Versions
  private readonly plans = new Map<PlanId, PlanState>()

  constructor(db: Database, log: UpdateLog, versions: Versions) {
    this.db = db
    this.log = log
    this.versions = versions
  }

  /** Called in the transaction that appended this batch. */
  async track(batch: readonly PlanAppends[], at: number): Promise<void> {
    for (const { plan, base, rows } of batch) {
      const state = this.stateOf(plan)
      if (hasEnded(at, state.due)) state.due = await this.saveHourly(plan, base, at)
      for (const { deletes = 0, user } of rows) {
        if (deletes < MIN_DELETION) continue
        if (hasEnded(at, state.deletions.until))
          state.deletions = { ...NO_DELETIONS, until: at + WINDOW_MS, first: base }
        const { deletions, requestedAt } = state
        deletions.deleted += deletes
        deletions.author = user
        deletions.at = at
        if (requestedAt === null || hasEnded(at, requestedAt + EVALUATION_TIMEOUT_MS))
          await this.saveCandidate(plan, state)
      }
    }
  }

  /** Drops the state of these plans after a rollback. */
  reset(batch: readonly PlanAppends[]): void {
    for (const { plan } of batch) this.plans.delete(plan)
  }

  /** Takes the worker's result. The transaction keeps it from interleaving with `track`. */
  evaluated(plan: PlanId, { letters, large }: Evaluation): Promise<void> {
    return this.db.transaction(
      async () => {
        const state = this.plans.get(plan)
        if (state === undefined) return
        state.letters = letters
        if (large === null) return
        state.requestedAt = null
        if (large) state.deletions = { ...NO_DELETIONS }
        // More may have been deleted during the evaluation.
        else await this.saveCandidate(plan, state)
      },
      { plans: [plan] },
    )
  }

  private stateOf(plan: PlanId): PlanState {
    const cached = this.plans.get(plan)
    if (cached !== undefined) return cached
    if (this.plans.size >= MAX_PLANS) this.plans.clear()
    const state: PlanState = { due: 0, letters: null, deletions: { ...NO_DELETIONS }, requestedAt: null }
    this.plans.set(plan, state)
    return state
  }

  /** Saves a version if the first edit since the last one is an hour old. Returns when to check again. */
  private async saveHourly(plan: PlanId, base: number, at: number): Promise<number> {
    const latest = await this.versions.latestSeq(plan)
    const first = latest < base ? ((await this.log.timeOf(plan, latest + 1)) ?? 0) : at
    if (!hasEnded(at, first + HOUR_MS)) return first + HOUR_MS
    await this.versions.save(plan, base, { kind: 'hourly', author: null })
    return at + HOUR_MS
  }

  /** Requests an evaluation if enough was deleted since the last one. */
  private async saveCandidate(plan: PlanId, state: PlanState): Promise<void> {
    const { deletions, letters } = state
    // A tenth rather than a fifth, because the text may have shrunk since it was measured.
    if (deletions.deleted - deletions.evaluated < (letters === null ? DEFAULT_THRESHOLD : letters / 10))
      return
    deletions.evaluated = deletions.deleted
    state.requestedAt = deletions.at
    await this.versions.save(plan, deletions.first, { kind: 'doubted', author: deletions.author })
  }
}
