import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'

/** The counters that the relay reports to. */
export type RelayMetrics = {
  /** Counts broadcast update frames, one per recipient. */
  sent: (frames: number) => void
  /** Counts a refused update or connection. */
  refused: (plan: PlanId, code: RefusalCode) => void
}
