import type * as Y from 'yjs'
import type { Plan } from '#shared/plan/plan.ts'
import { frontOf } from '#shared/text/fromDoc.ts'

/** Whether the task table is among a document's papers. A summary reports work and assigns none. */
export const hasTasks = (doc: Y.Doc, { goals, monthly, review = [] }: Plan): boolean =>
  !frontOf(doc).summary && [...goals, ...monthly].some(({ block }) => !review.includes(block))
