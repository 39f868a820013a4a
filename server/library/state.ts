/** The hidden content of each `PlanDocument`. No published type may refer to this file. */
import type { Plan } from '#shared/plan/plan.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { withSourceOffsets } from '#shared/reading/reader/sourceOffsets.ts'
import type { Text } from '#shared/writing/change.ts'
import type { StoredPlan } from '../features/export/exportJob.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'

const states = new WeakMap<PlanDocument, StoredPlan>()

/** A plain copy, as JSON would give it: the caller may change it, and the reader shares parts between plans. */
export const typedPlanOf = ({ front, blocks }: Text): Plan =>
  JSON.parse(JSON.stringify(withSourceOffsets(readPlan(front, blocks), front, blocks))) as Plan

export function createDocument(
  state: StoredPlan,
  text: Text,
  { omitted, planCount }: Pick<PlanDocument, 'omitted' | 'planCount'>,
): PlanDocument {
  const document = Object.freeze({ plan: typedPlanOf(text), omitted, planCount }) as PlanDocument
  states.set(document, state)
  return document
}

export function stateOf(document: PlanDocument): StoredPlan {
  const state = states.get(document)
  if (state !== undefined) return state
  throw new GongniError('invalid-argument', 'Expected a document from readDocument or applyOperations.')
}
