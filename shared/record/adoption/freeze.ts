import type * as Y from 'yjs'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/lines.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { canonical } from '../journal.ts'
import { fingerprintOf, FROZEN_HEADER, type FrozenPlan } from './frozen.ts'

export type FrozenText = { canonical: string; fingerprint: string }

export function frozenPlanOf(doc: Y.Doc, read = readPlan, isReleased = false): FrozenPlan {
  const { plan, ...text } = renderPlan(doc, undefined, read, isReleased)
  const { front, blocks } = blocksOfDoc(doc)
  return { ...FROZEN_HEADER, ...text, plan: withSourceOffsets(plan, front, blocks) }
}

/** The keys of a typed plan's entries that releases up to 0.5 did not have. */
const LATER_KEYS = new Set(['title', 'words', 'from', 'to', 'per', 'change', 'times', 'except'])

function asReleased({ plan, ...rest }: FrozenPlan): unknown {
  const { goals, monthly } = plan
  const entries: object = JSON.parse(
    JSON.stringify({ goals, monthly }, (key, value: unknown) => (LATER_KEYS.has(key) ? undefined : value)),
  )
  return { ...rest, plan: { ...plan, ...entries } }
}

/** Releases up to 0.8 printed every target in its usual form: "up to 20" for "under 20". */
const readUsualTargets: typeof readPlan = (...text) => {
  const plan = readPlan(...text)
  return { ...plan, goals: plan.goals.map(({ strict: _strict, targetEntered: _entered, ...goal }) => goal) }
}

/** Releases up to 0.6 did not account for the text's sums, in the typed plan or in the annex. */
const readWithoutSums: typeof readPlan = (...text) => {
  const { costs: _costs, budget: _budget, ...earlier } = readUsualTargets(...text)
  return earlier
}

function textOf(frozen: unknown): FrozenText {
  const text = canonical(frozen)
  return { canonical: text, fingerprint: fingerprintOf(text) }
}

/**
 * A document's canonical form and its fingerprint. They depend on its content, not on its editing history. If
 * `expected` is the fingerprint that an earlier release gave the same reading, the result has that release's form.
 */
export function freeze(doc: Y.Doc, expected?: string): FrozenText {
  const current = textOf(frozenPlanOf(doc))
  if (expected === undefined || current.fingerprint === expected) return current
  const frozen = frozenPlanOf(doc, readUsualTargets, true)
  const earlier = frozen.plan.budget ? frozenPlanOf(doc, readWithoutSums, true) : frozen
  return (
    [frozen, earlier, asReleased(earlier)].map(textOf).find(({ fingerprint }) => fingerprint === expected) ??
    current
  )
}
