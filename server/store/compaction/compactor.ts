import type { PlanId } from '#shared/plan/ids.ts'
import { Mutex } from '../../lib/mutex.ts'
import { materializeVersions } from '../history/materialize.ts'
import type { Store } from '../store.ts'

/** Opening a plan with this many updates after its snapshot takes about 10 ms. */
const TAIL_ROWS = 500
/** Long logs wait for a share of their length, so the cost per update stays constant. */
const TAIL_SHARE = 1 / 20
/** The minimum interval between compactions of an open plan. */
export const COMPACT_INTERVAL_MS = 5_000
/** The threshold for a plan that was just closed. */
export const IDLE_TAIL_ROWS = 200

/** Whether an open plan needs compacting (RULES W10). */
export const needsCompacting = (tail: number, seq: number): boolean =>
  tail >= Math.max(TAIL_ROWS, seq * TAIL_SHARE)

/** Backoff after a failed compaction, which every append would otherwise retry. */
const BACKOFF_MS = 10 * 60_000

/** Compacts logs and completes versions in the background, one plan at a time. The decoding runs in a worker. */
export class LogCompactor {
  private readonly store: Store
  private readonly onFault: (cause: unknown) => void
  private readonly mutex = new Mutex()
  private readonly queued = new Set<string>()
  private readonly retryAt = new Map<PlanId, number>()
  private isClosed = false

  constructor(store: Store, onFault: (cause: unknown) => void) {
    this.store = store
    this.onFault = onFault
  }

  /** Requests a snapshot that covers the log as it is now. */
  compact(plan: PlanId): void {
    this.enqueue(plan, 'compacted', async () => {
      if (performance.now() < (this.retryAt.get(plan) ?? 0)) return
      this.retryAt.set(plan, performance.now() + BACKOFF_MS)
      await this.store.texts.compact(plan, Date.now())
      this.retryAt.delete(plan)
    })
  }

  /** Requests that the plan's pending versions be completed. */
  materialize(plan: PlanId): void {
    this.enqueue(plan, 'materialized', () => materializeVersions(this.store, plan, Date.now()))
  }

  /** Abandons its tasks. Nothing is lost: they are requested again after the next start. */
  close(): void {
    this.isClosed = true
  }

  /** Skips a task that is already waiting. One that is running may miss newer updates, so it is queued again. */
  private enqueue(plan: PlanId, result: 'compacted' | 'materialized', task: () => Promise<void>): void {
    const key = `${result} ${plan}`
    if (this.queued.has(key)) return
    this.queued.add(key)
    void this.mutex.run(async () => {
      this.queued.delete(key)
      try {
        if (!this.isClosed) await task()
      } catch (cause) {
        if (!this.isClosed) this.onFault(new Error(`plan ${plan} could not be ${result}`, { cause }))
      }
    })
  }
}
