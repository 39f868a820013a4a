import type { ReviewEvent } from '#shared/documents/review/review.ts'
import { defaultAudience } from '#shared/record/permissions.ts'
import type { ThreadAudience } from '#shared/record/roles.ts'
import { audienceFields } from '#shared/record/visibility.ts'
import type { Journal } from './journal.ts'

/** Proposes suggestions and comments from any source, for the audience that the user was shown. */
export function proposeRevision(
  journal: Journal,
  events: readonly ReviewEvent[],
  audience: ThreadAudience = defaultAudience('member', journal.state.get().stage),
): void {
  for (const { id, body } of events)
    journal.propose(body.kind === 'comment' ? { ...body, ...audienceFields(audience) } : body, id)
}
