import { useMemo } from 'react'
import { withYearBudgets } from '#shared/reading/budget/kept.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useFrozenCopy } from '../export/frozenCopy.ts'
import { useKeptBudgets } from '../export/keptBudgets.ts'

/** The plan that was voted on, as the paper has it. A later version may read the same text differently. */
export function useFrozenReading(session: PlanSession, round: Round, live: TypedPlanState): TypedPlanState {
  const { copy } = useFrozenCopy(session, round)
  const kept = useKeptBudgets(session)
  // A text whose amounts were misread no longer gives its fingerprint, so it never counts as local.
  const frozen = copy && (copy.isLocal || kept) ? copy.frozen : undefined
  return useMemo(
    () => (frozen ? { ...live, plan: withYearBudgets(frozen, kept) } : live),
    [live, frozen, kept],
  )
}
