import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import { ProposedEvent, RawEvent } from '#shared/record/events.ts'
import { CommentFields } from '#shared/record/threads.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** A program's comment or suggested wording. The server finds its place in the current text. */
export const QuotedComment = z.object({
  id: EventId,
  body: CommentFields.pick({ kind: true, mentions: true, suggestion: true, internal: true, guests: true })
    .extend({
      text: CommentFields.shape.text.default(''),
      anchor: Anchor.pick({ quote: true, before: true, after: true })
        .partial()
        .extend({ block: Anchor.shape.block, from: z.null().optional(), to: z.null().optional() })
        .describe(
          'Without `quote`, it means the whole section or block. The block must have `quote` exactly once.',
        ),
    })
    .strict(),
})
export type QuotedComment = z.infer<typeof QuotedComment>

/** Responses leave an event's body unparsed, because a newer server may know more kinds. */
export const eventApi = {
  list: {
    method: 'GET',
    path: '/plans/:plan/events',
    summary: 'List up to 500 events after a sequence number, in order',
    auth: 'session-or-token',
    params: PlanParams,
    query: z.object({ after: z.coerce.number().int().min(0).default(0) }),
    response: z.array(RawEvent),
  },
  append: {
    method: 'POST',
    path: '/plans/:plan/events',
    summary: 'Append an event; 200 if the id exists',
    auth: 'session-or-token',
    params: PlanParams,
    body: ProposedEvent,
    otherBody: QuotedComment,
    response: RawEvent,
    statuses: [201, 200],
  },
} as const satisfies RouteGroup
