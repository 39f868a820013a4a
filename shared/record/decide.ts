import { refusalCodeOf, type RefusalCode, type Rejection } from '#shared/plan/validation/refusals.ts'
import { roleIn } from './consultation.ts'
import type { KindRules, Proposal } from './subject.ts'
import { type PlanState, subjects } from './subjects.ts'

const rulesByKind = new Map(
  Object.values(subjects).flatMap(({ kinds }) => Object.entries(kinds) as [string, KindRules][]),
)

/** Undefined for a kind that this version does not know. */
export const rulesOf = (kind: string): KindRules | undefined => rulesByKind.get(kind)

/** Returns why the event is refused in this state, or null to accept it. */
export function rejectionOf(state: PlanState, event: Proposal): Rejection | null {
  const rules = rulesOf(event.body.kind)
  if (rules === undefined) return { field: 'body.kind', reason: 'Unknown kind of event' }
  if (rules.serverOnly && event.byServer !== true) return 'not-allowed'
  return rules.decide(
    state,
    { ...event, role: roleIn(state.consultation, event.author, event.role) },
    rulesOf,
  )
}

/** The same, as a code. */
export function decide(state: PlanState, event: Proposal): RefusalCode | null {
  const rejection = rejectionOf(state, event)
  return rejection && refusalCodeOf(rejection)
}
