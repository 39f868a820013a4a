import type { ReviewEvent } from '#shared/documents/review/review.ts'
import { beginsInternal } from '#shared/record/permissions.ts'
import type { Journal } from './journal.ts'

/** Proposes the suggestions of a pasted or redrafted text, which only writers make. */
export function proposeRevision(journal: Journal, events: readonly ReviewEvent[]): void {
  const internal = beginsInternal('member', journal.state.get().stage)
  for (const { id, body } of events)
    journal.propose(body.kind === 'comment' && internal ? { ...body, internal } : body, id)
}
