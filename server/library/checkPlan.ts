import type { PlanDocument } from './planDocument.ts'
import { documentStateOf } from './state.ts'

type Finding = { kind: string; message: string; quote: string; block: string }

/** What the screen's Check lists for a document, in the order of its text and in its language. */
export async function checkPlan(document: PlanDocument): Promise<Finding[]> {
  const { stored } = documentStateOf(document)
  const { checkStoredPlan } = await import('./documents.ts')
  return checkStoredPlan(stored)
}
