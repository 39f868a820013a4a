/** The hidden content of each `PlanDocument`. No published type may refer to this file. */
import type { StoredPlan } from '../features/export/exportJob.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'

type State = {
  stored: StoredPlan
  /** `applyOperations` is synchronous and cannot load the writer, so each document brings it along. */
  apply: (operations: readonly unknown[]) => PlanDocument
}

export const documentStates = new WeakMap<PlanDocument, State>()

export function documentStateOf(document: PlanDocument): State {
  const state = documentStates.get(document)
  if (state !== undefined) return state
  throw new GongniError('invalid-argument', 'Expected a document from readDocument or applyOperations.')
}
