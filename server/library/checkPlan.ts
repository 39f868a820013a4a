import type { PlanDocument } from './planDocument.ts'
import { stateOf } from './state.ts'

type Finding = { kind: string; message: string; quote: string; block: string }

/** What the screen's Check lists for a document, in the order of its text and in its language. */
export async function checkPlan(document: PlanDocument): Promise<Finding[]> {
  const { stored } = stateOf(document)
  const { findingsOf } = await import('./documents.ts')
  return findingsOf(stored)
}
