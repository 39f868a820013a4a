/** The operations as programs send them. The descriptions are the reference, in OpenAPI and for assistants. */
import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'
import { Month, Part } from '#shared/plan/plan.ts'

export const MAX_OPERATIONS = 1_000
const MAX_WORDS_LENGTH = 2_000

const Line = z
  .string()
  .max(MAX_WORDS_LENGTH)
  .refine((words) => words.isWellFormed() && !/[\p{Cc}\u2028\u2029]/u.test(words), 'Must be one line of text')

const RowKind = z.enum(['goal', 'monthlyItem', 'cost'])

const RequestedRow = z
  .strictObject({
    block: BlockId.describe('The row’s `block`.'),
    kind: RowKind,
    index: z
      .int()
      .min(0)
      .optional()
      .describe('Among the rows of this kind in the block, from 0. Needed only if there are several.'),
  })
  .describe('A goal, an item or a cost.')
export type RequestedRow = z.infer<typeof RequestedRow>

const RequestedWords = z
  .strictObject({ block: BlockId, quote: Line.min(1).describe('Words that the block has exactly once.') })
  .describe('Words of a block, such as prose that is no row yet.')
export type RequestedWords = z.infer<typeof RequestedWords>

const RowOrWords = z.union([RequestedRow, RequestedWords])

export const FieldChanges = z
  .strictObject({
    what: Line.describe('What is to be done or paid for. It replaces the row’s own words.'),
    target: Line.describe('Goals only: at least £8,000.'),
    due: Line.describe('A goal’s deadline or an item’s time: June, 15 June. An item moves to that month.'),
    frequency: Line.describe('Items only: twice a month.'),
    status: Line.describe('Items only: TBC, if it is unsettled whether the item takes place.'),
    owners: Line.describe('Goals and items: Priya and Tom.'),
    budget: Line.describe('One sum with its currency: £500.'),
  })
  .partial()
  .refine((changes) => Object.keys(changes).length > 0, 'Needs at least one field')
  .describe(
    'Fields in words, in the plan’s language, as a person would type them. An empty string clears one.',
  )

const Months = z.array(Month).max(12)
const keepsSentence = z
  .boolean()
  .optional()
  .describe('Adds the value as a label, and leaves an older one in the sentence. By default it is replaced.')

const SumAt = z
  .object({ block: BlockId, start: z.int().min(0) })
  .describe('A sum of the typed plan’s `costs` or `budget`.')
const Total = Line.optional().describe(
  'With `cost`: what a rate comes to, such as £480. It is written after it.',
)

/** The operations that change only words, and so can be suggested. */
export const SuggestibleOperation = z.discriminatedUnion('type', [
  z
    .strictObject({ type: z.literal('set'), entry: RowOrWords, changes: FieldChanges, keepsSentence })
    .describe('Sets fields. Prose becomes an item, never a goal, with its first field.'),
  z
    .strictObject({
      type: z.literal('add'),
      kind: RowKind,
      changes: FieldChanges,
      months: Months.optional().describe('An item’s months, unless `changes` has `due`.'),
      near: BlockId.optional().describe('A block of the section or table that is to have the row.'),
      id: BlockId.optional().describe('An unused id for its block, if it gets one of its own.'),
    })
    .describe('Adds a row. It needs `what`, and a cost also `budget`.'),
  z.strictObject({ type: z.literal('delete'), entry: RowOrWords }).describe('Deletes a row’s words.'),
  z
    .strictObject({
      type: z.literal('move'),
      entry: RowOrWords,
      months: Months.describe('Empty for no month yet.'),
      part: Part.nullable().optional().describe('A third of the month.'),
      keepsSentence,
    })
    .describe('Moves an item to other months.'),
  z
    .strictObject({
      type: z.literal('reorder'),
      entry: RequestedRow,
      place: z.enum(['before', 'after']),
      other: RequestedRow,
    })
    .describe('Puts a row beside another of its kind and month.'),
  z
    .strictObject({ type: z.literal('budget'), words: Line })
    .describe('Sets the plan’s total budget: £2,400. An empty string clears it.'),
])

const AnyOperation = z.discriminatedUnion('type', [
  ...SuggestibleOperation.options,
  z
    .strictObject({ type: z.literal('drop'), entry: RowOrWords })
    .describe('Keeps a row’s words, and stops counting them.'),
  z
    .strictObject({ type: z.literal('kind'), of: RowOrWords, kind: RowKind, months: Months.optional() })
    .describe('Makes a goal, an item or a cost of a row or of prose.'),
  z
    .strictObject({ type: z.literal('plain'), of: RequestedWords })
    .describe('Makes plain text of words: they give no row, and their sums do not count.'),
  z
    .strictObject({
      type: z.literal('sum'),
      sum: SumAt,
      as: z.enum(['cost', 'income', 'stated', 'subtotal', 'leftOut']),
      total: Total,
    })
    .describe('Says what a sum of money is. `stated` is the total budget.'),
  z
    .strictObject({
      type: z.literal('figure'),
      of: RequestedWords,
      as: z.enum(['cost', 'stated', 'leftOut']),
      total: Total,
    })
    .describe('Says what a figure is that was read as no sum. To count, it gains its currency or a label.'),
  z
    .strictObject({
      type: z.literal('sectionSums'),
      heading: BlockId,
      counted: z.array(SumAt).max(MAX_OPERATIONS),
    })
    .describe('Says which sums under a heading count. Its later lines of a name and a price count too.'),
  z
    .strictObject({ type: z.literal('costsInclude'), entries: z.boolean() })
    .describe('Says whether the costs include the budgets of the goals and items.'),
])

/** Every answer holds, so a request to that effect is ignored. Any other unknown key may be a typing error, and is refused. */
const withoutHolds = (sent: unknown): unknown =>
  z.util.isPlainObject(sent)
    ? Object.fromEntries(Object.entries(sent).filter(([key]) => key !== 'holds'))
    : sent

export const OperationRequest = z.preprocess(withoutHolds, AnyOperation)
export type OperationRequest = z.infer<typeof OperationRequest>

/** The ids of the blocks that an operation refers to. */
export function blocksNamedBy(request: OperationRequest): BlockId[] {
  if (request.type === 'add') return request.near === undefined ? [] : [request.near]
  if (request.type === 'reorder') return [request.entry.block, request.other.block]
  if ('of' in request) return [request.of.block]
  if (request.type === 'sectionSums') return [request.heading, ...request.counted.map(({ block }) => block)]
  if (request.type === 'sum') return [request.sum.block]
  return 'entry' in request ? [request.entry.block] : []
}
