/** A closed year keeps the rows and totals that it was closed with. See docs/develop/formats.md. */
import type { EventId } from '#shared/plan/ids.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { rollUp } from './rollUp.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'

/** The baseline with the year's outcome. It holds no reported text, so it needs no erasure. */
export function closeBaseline(baseline: Baseline, state: ProgressState, event: EventId): Baseline {
  const { rows, counts, budget } = rollUp(baseline, state, [])
  return {
    ...baseline,
    closed: {
      event,
      counts,
      planned: budget.planned,
      rows: rows.map(({ key, status, goal }) => ({
        key,
        status,
        goal: goal && { actual: goal.actual, outOf: goal.outOf, verdict: goal.verdict, share: goal.share },
      })),
    },
  }
}
