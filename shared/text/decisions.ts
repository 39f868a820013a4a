/** Reads and writes the decisions in a plan's `front` map. */
import type * as Y from 'yjs'
import { Decision } from '#shared/plan/decisions/decision.ts'
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { frontEntryOf, frontKeyOf, isDecisionKey } from './decisionKeys.ts'
import { type FrontValues, frontValuesOf } from './frontValues.ts'
import { FRONT } from './roots.ts'

/** A long plan has a few decisions for each row. */
const KEPT_DECISIONS = 20_000

const parse = memoize(
  (value: string): Decision | undefined => parseUntrustedJson(Decision, value) ?? undefined,
  KEPT_DECISIONS,
)

/** The decision that is stored under a key. Undefined for another kind of key, and for an unreadable value. */
export function decisionAt(key: string, value: unknown): Decision | undefined {
  const decision = isDecisionKey(key) && typeof value === 'string' ? parse(value) : undefined
  return decision && frontKeyOf(decision) === key ? decision : undefined
}

/** Undefined if there are none. */
export function decisionsIn(front: FrontValues): Decisions | undefined {
  const keys = Object.keys(front).filter(isDecisionKey).sort()
  const list = keys.flatMap((key) => decisionAt(key, front[key]) ?? [])
  return list.length === 0 ? undefined : decisionsOf(list)
}

export const readDecisions = (doc: Y.Doc): Decisions | undefined => decisionsIn(frontValuesOf(doc))

/** The values of a `front` map with these decisions added. */
export const withDecisions = (front: FrontValues, decisions: Decisions): FrontValues => ({
  ...front,
  ...Object.fromEntries(Object.values(decisions).map(frontEntryOf)),
})

export function writeDecisions(doc: Y.Doc, decisions: Decisions): void {
  for (const one of Object.values(decisions)) doc.getMap(FRONT).set(...frontEntryOf(one))
}
