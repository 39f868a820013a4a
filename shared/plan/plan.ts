/** The typed plan. Its descriptions are the reference, in the OpenAPI document, which also names each schema with an `id`. */
import { z } from 'zod'
import { BlockId, EventId } from './ids.ts'

export const Month = z.int().min(1).max(12)
export type Month = z.infer<typeof Month>
const YearMonth = z.string().regex(/^\d{4}-(0[1-9]|1[0-2])$/)

export const Part = z.enum(['early', 'mid', 'late'])
export type Part = z.infer<typeof Part>

export const SectionKind = z.enum([
  'guiding',
  'principles',
  'goals',
  'measures',
  'schedule',
  'budget',
  'organisation',
  'closing',
  'other',
])
export type SectionKind = z.infer<typeof SectionKind>

export const Comparator = z.enum(['=', '>=', '<=', 'range', 'about', 'zero', 'all'])
export type Comparator = z.infer<typeof Comparator>

export const Amount = z
  .object({
    comparator: Comparator.extract(['=', '>=', '<=', 'about', 'range']).describe(
      'Whether the sum is exact, a bound, approximate or a range.',
    ),
    value: z.number().describe('The sum, or the lower end of a range: 30000 for 约3万元.'),
    valueMax: z.number().nullable().describe('The upper end of a range; otherwise null.'),
    unit: z
      .string()
      .describe('The currency, such as 元 or £. Empty for a bare figure in a plan that names none.'),
    per: z
      .string()
      .optional()
      .describe(
        'What a rate is for: 人 in 300元/人, 人/天 in 每人每天50元. A rate is no total, and must not be added up.',
      ),
  })
  .meta({ id: 'Amount', description: 'A sum of money.' })
export type Amount = z.infer<typeof Amount>

/** A budget has to cover the top of a range. */
export const ceilingOf = ({ value, valueMax }: Amount): number => valueMax ?? value

export const Every = z.enum(['day', 'week', '2weeks', 'month', '2months', 'quarter', 'half-year', 'year'])
export type Every = z.infer<typeof Every>

const Recurrence = z
  .object({
    every: Every.describe('The interval. 每学期 is `half-year`.'),
    text: z.string().describe('The frequency in words.'),
    times: z
      .int()
      .positive()
      .nullable()
      .optional()
      .describe('How often in each interval. Absent for once; null where the words give no count (termly).'),
    except: z.array(Month).optional().describe('The months that are left out.'),
  })
  .meta({ id: 'Recurrence', description: 'How an item repeats.' })

export const Deadline = z
  .object({
    month: Month.nullable().describe('The calendar month; null for a span of the year.'),
    part: z
      .enum(['early', 'mid', 'late', 'first-half', 'second-half', 'year-end'])
      .nullable()
      .describe(
        'A third of `month` (`early`, `mid`, `late`), or else the span of the year. Null for a whole month.',
      ),
  })
  .meta({ id: 'Deadline', description: 'When a goal is due, without its year.' })
export type Deadline = z.infer<typeof Deadline>

export const FieldWords = z
  .object({
    target: z.string().optional().describe('A goal’s target: at least £8,000.'),
    due: z.string().optional().describe('A goal’s deadline or an item’s time: June.'),
    frequency: z.string().optional().describe('How often an item repeats: twice a month.'),
    status: z.string().optional().describe('Whether an item is settled: TBC.'),
    owners: z.string().optional().describe('Who is responsible: Priya and Tom.'),
    budget: z.string().optional().describe('The budget: £500.'),
  })
  .meta({
    id: 'FieldWords',
    description: 'An entry’s fields as the text has them. Words that gave no typed value are only here.',
  })
export type FieldWords = z.infer<typeof FieldWords>

const Doubt = z
  .object({
    reason: z
      .string()
      .describe('The kind of doubt, such as `two-sums`, `two-dates` or `partial`. More may be added.'),
    readings: z.array(z.string()).describe('The words in question, or their possible readings.'),
  })
  .meta({ id: 'Doubt', description: 'Why a person should check a reading.' })

/** The reader gives offsets in the block, and `withSourceOffsets` moves them into the whole text. */
const Offset = z.int().nonnegative()

const Entry = {
  block: BlockId.describe('The id of the block that it was read from. A block can have several entries.'),
  quote: z.string().describe('The words that it was read from, exactly, but without struck text.'),
  start: Offset.describe(
    'Where `quote` starts in the plan’s plain text, in UTF-16 units. Struck text, section numbers and month headings count.',
  ),
  source: z
    .enum(['block', 'prose'])
    .describe('`block` for a goal or item block, `prose` if it was found in other text.'),
  doubt: Doubt.nullable().describe('Null unless a person should check this reading.'),
  fixed: z.array(z.string()).describe('The names of the fields that a member corrected.'),
  title: z
    .string()
    .optional()
    .describe('Its words without labelled fields, such as “Owner: Tom”. A frozen plan may lack it.'),
  from: z.iso
    .date()
    .optional()
    .describe(
      'The first day of an item’s time; a goal has none. Absent if the year is unknown. A frozen plan may lack it.',
    ),
  to: z.iso
    .date()
    .optional()
    .describe(
      'The last day of an item’s time, or a goal’s deadline. Absent if the year is unknown. A frozen plan may lack it.',
    ),
  words: FieldWords.optional().describe(
    'Its fields as written. Absent if it has none. A frozen plan may lack it.',
  ),
}

export const Section = z
  .object({
    block: BlockId.describe('The id of its heading’s block, which a comment’s anchor names.'),
    heading: z.string().describe('The heading with its number, as it is shown.'),
    level: z.int().min(1).max(4).describe('Its depth; 1 is the highest.'),
    kind: SectionKind.describe(
      'What it is about, by its heading and content. `measures`, the work to be done, is the default.',
    ),
    start: Offset.describe(
      'Where the heading, with its number, starts in the plan’s plain text, in UTF-16 units.',
    ),
  })
  .meta({ id: 'Section', description: 'A heading and the text under it.' })
export type Section = z.infer<typeof Section>

export const Goal = z
  .object({
    ...Entry,
    metric: z.string().describe('What is measured, in the text’s words: 入会率. It may repeat the figure.'),
    comparator: Comparator.describe(
      'How the result must compare with `value`. `zero` means none (零事故), and `all` everybody or everything (全员).',
    ),
    value: z
      .number()
      .nullable()
      .describe(
        'The target, or the lower end of a range: 90 for 90%. It is 0 for `zero`, and null for `all` or a target without a figure.',
      ),
    valueMax: z.number().nullable().describe('The upper end of a range; otherwise null.'),
    strict: z
      .literal(true)
      .optional()
      .describe(
        'Set if the bound `<=` or `>=` excludes `value`: under 20, 超过20人. A frozen plan may lack it.',
      ),
    targetEntered: z
      .literal(true)
      .optional()
      .describe(
        'Set if the target was entered as a field. The task table then shows `words.target` as it is.',
      ),
    unit: z.string().nullable().describe('The unit of `value`, such as %, 人 or £.'),
    per: z.string().optional().describe('What a labelled target is for: 学期 in 每学期2次.'),
    change: z
      .enum(['increase', 'decrease'])
      .optional()
      .describe(
        'Set if a labelled target is a difference and no level: +20%, 减少3起. `value` is its size, without a sign.',
      ),
    deadline: Deadline.nullable().describe('When it is due. `to` has the date.'),
    time: z.string().optional().describe('The deadline’s exact day as written: 6月15日, 15 June.'),
    owners: z.array(z.string()).describe('The people or bodies that are responsible.'),
    amount: Amount.optional().describe('Its budget. One that several goals share is on only one of them.'),
  })
  .meta({ id: 'Goal', description: 'A result that the plan commits to.' })
export type Goal = z.infer<typeof Goal>

export const MonthlyItem = z
  .object({
    ...Entry,
    months: z
      .array(Month)
      .describe('Its calendar months. Empty if it has none of its own, like work that recurs all year.'),
    part: Part.nullable().describe('A third of the month: 上旬 or 初, 中旬, 下旬 or 底.'),
    task: z
      .string()
      .describe('Its words without number and month. Unlike `title`, it keeps labelled fields.'),
    time: z.string().nullable().describe('The exact day or time of day as written: 9月5日, 下午4:20-5:00.'),
    recurrence: Recurrence.nullable().describe('Null unless it repeats.'),
    expected: z
      .int()
      .positive()
      .nullable()
      .describe(
        'How often it is due in its months, or else in the plan’s period; an estimate for daily work and weekly work on no named day. Null if it does not repeat or that is unknown.',
      ),
    pending: z.boolean().describe('Whether the text calls it unsettled: 待定, 待批, 暂定, TBC.'),
    owner: z.string().nullable().describe('Who leads it, as one text that may have several names.'),
    owners: z.array(z.string()).describe('Each person or body that leads or helps.'),
    amount: Amount.nullable().describe('Its budget.'),
    festival: z.string().nullable().describe('The first Chinese festival that it names, as written: 三八.'),
  })
  .meta({ id: 'MonthlyItem', description: 'A piece of scheduled work.' })
export type MonthlyItem = z.infer<typeof MonthlyItem>

const SumFields = {
  block: BlockId.describe('The id of the block that has the sum.'),
  quote: z.string().describe('The sum’s own words, exactly, but without struck text: 100元×40人.'),
  start: Entry.start,
  title: z.string().describe('What it is for, in the words of its line or row. It may be empty.'),
  amount: Amount.describe('What its words come to.'),
}

export const Sum = z.object(SumFields).meta({ id: 'Sum', description: 'A sum of money in the text.' })
export type Sum = z.infer<typeof Sum>

const TotalSum = z
  .object({
    ...SumFields,
    parts: Amount.optional().describe(
      'What the costs that it totals come to. Absent if they agree with it, or a member has said what it is.',
    ),
  })
  .meta({ id: 'TotalSum', description: 'A sum that is not added, because it covers or repeats others.' })
export type TotalSum = z.infer<typeof TotalSum>

const LeftOutSum = z
  .object({
    ...SumFields,
    reason: z
      .string()
      .describe(
        'What it seems to be: `income`, `past`, `rate`, a goal’s `target`, the `overall` budget, or `unclear`. With `partial`, `amount` is not all that its words say. More may be added.',
      ),
    isDecided: z.boolean().describe('Whether a member has said that it is no cost.'),
    hasEntry: z.boolean().describe('Whether a goal or an item has it as a budget that cannot be counted.'),
  })
  .meta({ id: 'LeftOutSum', description: 'A sum that is in no total.' })
export type LeftOutSum = z.infer<typeof LeftOutSum>

export const Budget = z
  .object({
    stated: TotalSum.nullable().describe('The total budget that the text states.'),
    subtotals: z.array(TotalSum).describe('Totals of other sums, and parts or repeats of a counted one.'),
    leftOut: z.array(LeftOutSum).describe('The sums that are in no total.'),
    costsIncludeEntries: z
      .boolean()
      .nullable()
      .describe(
        'Whether `costs` include the budgets of the goals and items. Null until a member or the text says.',
      ),
  })
  .meta({
    id: 'Budget',
    description:
      'The sums of the text that are no cost, no income, and not the counted budget of a goal or an item.',
  })
export type Budget = z.infer<typeof Budget>

const Dropped = z
  .object({
    block: BlockId.describe('The id of the block that has the words.'),
    quote: z.string().describe('The words, without struck text.'),
    kind: z
      .enum(['goal', 'item', 'sentence'])
      .describe('What they were read as. A `sentence` was other work in the text.'),
  })
  .meta({ id: 'Dropped', description: 'Words that stay in the text and do not count.' })
export type Dropped = z.infer<typeof Dropped>

export const Period = z
  .object({
    from: YearMonth.nullable().describe('The first month, as YYYY-MM.'),
    to: YearMonth.nullable().describe('The last month, as YYYY-MM.'),
    text: z.string().nullable().describe('The period in words, which may name no year: 20xx年.'),
  })
  .meta({ id: 'Period', description: 'The time that a plan covers.' })
export type Period = z.infer<typeof Period>

const ConflictMark = z
  .object({
    id: EventId.describe('The id of the event that opened it.'),
    block: BlockId.nullable().describe('The id of its block; null for the front matter.'),
    field: z
      .string()
      .nullable()
      .describe('The attribute or front matter key in conflict; null for text and structure.'),
    original: z.string().describe('The version that both edits started from.'),
    current: z.string().describe('The version in the text, from which the plan is read.'),
    other: z.string().describe('The version that waits for a decision.'),
  })
  .meta({ id: 'ConflictMark', description: 'Two edits of one place, between which nobody has decided yet.' })

export const Plan = z
  .object({
    lang: z.enum(['zh-Hans', 'zh-Hant', 'en']).describe('The language of the text.'),
    title: z.string().nullable().describe('The plan’s title.'),
    organisation: z.string().nullable().describe('The body whose plan it is.'),
    period: Period.describe('The time that the plan covers.'),
    signedOn: z
      .string()
      .regex(/^\d{4}-\d{2}(-\d{2})?$/)
      .nullable()
      .describe('The date of signature or issue in the text, as YYYY-MM-DD or YYYY-MM.'),
    sections: z.array(Section).describe('The sections of all levels, in the text’s order.'),
    goals: z.array(Goal).describe('The goals. A summary has none.'),
    monthly: z.array(MonthlyItem).describe('The scheduled work. A summary has none.'),
    costs: z
      .array(Sum)
      .optional()
      .describe(
        'Spending that belongs to no goal or item, such as the lines of a budget section. Absent if there is none. A frozen plan may lack it.',
      ),
    income: z
      .array(Sum)
      .optional()
      .describe(
        'Money that comes in, which is in no total of spending. Absent if there is none. A frozen plan may lack it.',
      ),
    budget: Budget.optional().describe(
      'Absent if the text has no sums but the counted budgets of its entries. A frozen plan may lack it.',
    ),
    dropped: z
      .array(Dropped)
      .optional()
      .describe(
        'What a member took out of the task table, so that it is not tracked. Absent if there is none. A frozen plan may lack it.',
      ),
    review: z
      .array(BlockId)
      .optional()
      .describe(
        'The ids of the blocks that review past work before the plan starts. Absent if there are none.',
      ),
    conflicts: z
      .array(ConflictMark)
      .optional()
      .describe(
        'The undecided conflicts, which the API adds to the current text’s plan. Absent if there are none.',
      ),
  })
  .meta({
    id: 'Plan',
    description:
      'A plan’s text as typed data, the same in the API, the command line, exports and adopted versions. Months are 1 to 12. Null, or an absent field, means that none was found in the text.',
  })
export type Plan = z.infer<typeof Plan>
