import * as Y from 'yjs'
import type { Omission } from '../../../../shared/inputs/omissions.ts'
import { type ReviewItem, reviewItems } from '../../../../shared/review/review.ts'
import { readReviewedFile } from '../../../../shared/review/reviewedFile.ts'
import type { PlanSession } from '../../../sync/planSession.ts'
import type { ReviewedUpload } from './pendingReview.ts'

export type Review = { items: ReviewItem[]; omitted: Omission[] }

const SLICE_MS = 50
/** An ordinary import omits these; the review handles them itself. */
const HANDLED = new Set<Omission['kind']>(['comments', 'deleted', 'struck', 'image', 'textbox'])

/** Compares a file with a snapshot of the plan, yielding to the page as it goes. Null if aborted or unreadable. */
export async function compareFile(
  upload: ReviewedUpload,
  session: PlanSession,
  signal: AbortSignal,
): Promise<Review | null> {
  const file = readReviewedFile(upload.bytes, session.plan, TextDecoder)
  if (file === null) return null
  const snapshot = new Y.Doc()
  Y.applyUpdate(snapshot, Y.encodeStateAsUpdate(session.doc))
  const items: ReviewItem[] = []
  let deadline = 0
  for (const item of reviewItems(file, snapshot, session.journal.state.get())) {
    items.push(item)
    if (performance.now() < deadline) continue
    await new Promise((resolve) => setTimeout(resolve))
    if (signal.aborted) return null
    deadline = performance.now() + SLICE_MS
  }
  return { items, omitted: [...upload.omitted.filter(({ kind }) => !HANDLED.has(kind)), ...file.omitted] }
}
