/** The routes by which programs change a plan and follow it. The client imports none of this. */
import { z } from 'zod'
import { BlockId, EventId } from '#shared/plan/ids.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { mayComment } from '#shared/record/permissions.ts'
import { CommentFields, CommentText } from '#shared/record/threads.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { MAX_OPERATIONS, OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const OperationsBody = z
  .strictObject({
    seq: z.int().min(1).describe('The `seq` of the typed plan that the operations refer to.'),
    operations: z.array(OperationRequest).min(1).max(MAX_OPERATIONS),
    suggest: z.boolean().optional().describe('Makes suggestions, and leaves the text as it is.'),
    comment: CommentText.optional().describe('With `suggest`: the reason, shown on each suggestion.'),
  })
  .refine(({ suggest, comment }) => suggest === true || comment === undefined, {
    path: ['comment'],
    error: 'Needs `suggest`',
  })
export type OperationsBody = z.infer<typeof OperationsBody>

export const OperationsResult = z.object({
  seq: z.number().describe('The text’s position afterwards. Read the plan again before more operations.'),
  changed: z.boolean().describe('False if there was nothing left to do, as for a repeated request.'),
  suggestions: z
    .array(
      z.object({
        id: EventId,
        before: z.string(),
        after: z.string(),
        months: z.array(z.number()).optional().describe('The months into which it adds or moves an item.'),
      }),
    )
    .optional()
    .describe(
      'With `suggest`: one for each independent change, except those that the caller has open already.',
    ),
})
export type OperationsResult = z.infer<typeof OperationsResult>

const Clash = z.object({
  block: BlockId.nullable().describe('The id of its block, or of a neighbour if that was deleted.'),
  field: z
    .string()
    .nullable()
    .describe('A row’s field, or an attribute such as `months`; null for words and structure.'),
  original: z.string().describe('The version at `seq`.'),
  current: z.string().describe('A colleague’s version, which stays. Empty if it was deleted.'),
  wanted: z.string().describe('The version of the operations.'),
})

export const WrongOperations = RefusalBody.extend({
  faults: z
    .array(z.object({ index: z.number(), reason: z.string() }))
    .optional()
    .describe('The operations that do not fit the text, from 0. `invalid` names the first.'),
})

export const Clashed = RefusalBody.extend({
  clashes: z
    .array(Clash)
    .optional()
    .describe('With `conflict`: what colleagues changed differently since `seq`.'),
  blocks: z
    .array(BlockId)
    .optional()
    .describe(
      'With `text-changed`: the named blocks that changed since `seq`, if the caller may not see history.',
    ),
})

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

export const Head = z.object({
  seq: z.number().describe('The position in the text’s log.'),
  events: z.number().describe('The `seq` of the record’s last event; 0 without one.'),
})
export type Head = z.infer<typeof Head>

/** Below the idle timeout of a response, and that of most proxies. */
export const MAX_WAIT_SECONDS = 55

const Known = z.coerce.number().int().min(0).optional()

export const operationsApi = {
  apply: {
    method: 'POST',
    path: '/plans/:plan/operations',
    summary: 'Set fields and add, move or delete rows, all or nothing; only editors may omit `suggest`',
    auth: 'session-or-token',
    role: (role) => mayComment(role, 'draft'),
    params: PlanParams,
    body: OperationsBody,
    response: OperationsResult,
    errors: { 400: WrongOperations, 409: Clashed },
  },
  head: {
    method: 'GET',
    path: '/plans/:plan/head',
    summary: 'Wait until the text or the record differs from the given positions, and get the current ones',
    auth: 'session-or-token',
    params: PlanParams,
    query: z.object({
      seq: Known.describe('The text’s position that the caller knows; by default the current one.'),
      events: Known.describe('The last event that the caller knows; by default the current one.'),
      wait: z.coerce
        .number()
        .min(0)
        .max(MAX_WAIT_SECONDS)
        .default(30)
        .describe('Seconds after which the answer comes even without a change.'),
    }),
    response: Head,
  },
} as const satisfies RouteGroup
