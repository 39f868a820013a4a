import { z } from 'zod'

/** All expected error codes. The type checker requires a message for each in client/i18n. */
export const RefusalCode = z.enum([
  'signed-out', // no session, or it was ended
  'not-allowed', // the role may not do this
  'plan-frozen', // the plan's stage takes no more text
  'not-found', // absent and forbidden answer alike
  'malformed', // not what the protocol or the API takes
  'too-large', // over a limit of shared/plan/validation/limits.ts
  'share-full', // the author's share of the plan's record is used up
  'group-share-full', // so is that of all guests, or of all delegates and readers
  'too-many', // a rate was exceeded; try again later
  'foreign-client-id', // a Yjs client id that belongs to another person
  'old-schema', // the client's schema is older than the plan's: reload
  'foreign-origin', // the request comes from another site
  'link-invalid', // an invitation that is unknown, expired or revoked
  'link-used', // the chair's one-time link was used before
  'name-taken', // somebody of the committee already has this name
  'approval-required', // the link is full, or is not enough for this roster name: ask the chair
  'committee-required', // the server has several committees, and the request names none
  'conflict', // the record moved on: look again
  'server-fault', // the server failed; nothing is wrong with what was sent
  'closed', // what the event is about no longer takes events
  'thread-opened', // written for an internal thread, which is no longer internal
  'consultation-closed', // the deadline for comments has passed
  'comments-unanswered', // a vote needs every comment answered
  'conflicts-undecided', // a vote needs every conflict decided
  'two-totals', // a vote needs the text's total to be the plan's
  'images-missing', // a vote needs every image uploaded
  'images-erased', // the text shows a photo that was erased from its report
  'text-changed', // the fingerprint or the operations are of another text
  'not-on-roster', // not on this round's voting roster
  'already-voted', // a second vote that may not replace the first
  'vote-not-open', // the notice period is still running
  'vote-closed', // the round has ended or its deadline has passed
  'votes-outstanding', // missing votes could still change the outcome before the deadline
  'roster-invalid', // a duplicate, a non-member, or a length other than the eligible count
  'tally-invalid', // the numbers do not add up
  'tellers-required', // a secret ballot without tellers, or the chair as teller
  'year-closed', // the year-end summary has been adopted
  'plan-void', // a correction made the adoption void
  'date-invalid', // outside the limits of shared/record/dates.ts, or out of order
  'date-before-consultation', // a meeting cannot precede the consultation on its draft
  'date-before-notice', // nor its own notice
  'date-out-of-order', // nor an earlier vote, and it cannot follow a later vote or the public notice
  'record-again', // a correction cannot turn a failed round into an adoption
  'key-lost', // the plan was recovered from devices, without the key that sealed it
  'clock-wrong', // the server's clock disagrees with the record or the devices
  'moving', // the committee is moving to another server; keep what was sent, and take it there
])
export type RefusalCode = z.infer<typeof RefusalCode>

export const LinkEndReason = z.enum(['expired', 'full', 'revoked'])
export type LinkEndReason = z.infer<typeof LinkEndReason>

export const ExceededLimit = z.object({
  field: z.string().describe('Its path in the request, such as `body.content.note`.'),
  max: z.number().describe('The most that it takes.'),
  unit: z.enum(['characters', 'items', 'value']).describe('What `max` limits.'),
})
export type ExceededLimit = z.infer<typeof ExceededLimit>

export const InvalidField = z.object({
  in: z.enum(['body', 'query', 'path']).describe('The part of the request.'),
  field: z
    .string()
    .describe(
      'Its path in that part, such as `names.1`; empty for the whole part. `*` stands for a long or unusual key, and `…` for the middle of a deep path.',
    ),
  reason: z.string().describe('For people, in English. It never quotes a value, and its wording may change.'),
})
export type InvalidField = z.infer<typeof InvalidField>

/** What is wrong in a request's body. */
export type Fault = Omit<InvalidField, 'in'>

/** A rule's reason to refuse. A `Fault` is 'malformed', with its explanation. */
export type Rejection = RefusalCode | Fault

export const refusalCodeOf = (rejection: Rejection): RefusalCode =>
  typeof rejection === 'string' ? rejection : 'malformed'

/** The body of every HTTP error response. */
export const RefusalBody = z.object({
  refusal: RefusalCode.describe(
    'Why the request failed. The source file shared/plan/validation/refusals.ts explains each code.',
  ),
  reason: LinkEndReason.optional()
    .catch(undefined)
    .describe('With `link-invalid`, if the link is real but no longer works.'),
  serverDate: z.string().optional().describe('With `clock-wrong`: the date by the server’s clock.'),
  movingTo: z.string().optional().describe('With `moving`: the new address.'),
  limit: ExceededLimit.optional()
    .catch(undefined)
    .describe('With `malformed`, if a field is over its limit, and with some `too-large`.'),
  invalid: InvalidField.optional()
    .catch(undefined)
    .describe('With `malformed`, and with `not-found` for an ill-formed path parameter: the first fault.'),
})
export type RefusalBody = z.infer<typeof RefusalBody>
