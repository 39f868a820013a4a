/** How a decision stands in the `front` map. Each has a key of its own, so decisions made at the same time all survive. */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { decisionKey, printDecision, type DecisionSubject } from '#shared/plan/decisions/decisions.ts'

/** Includes the format's version. */
const PREFIX = 'decision.1.'

export const isDecisionKey = (key: string): boolean => key.startsWith(PREFIX)

export const frontKeyOf = (subject: DecisionSubject): string => PREFIX + decisionKey(subject)

export const frontEntryOf = (decision: Decision): [key: string, value: string] => [
  frontKeyOf(decision),
  printDecision(decision),
]
