import type { Block, Front } from '#shared/plan/block.ts'
import { isBlank } from '#shared/plan/fields.ts'
import type { FixFields } from '#shared/plan/fix.ts'
import { hashOf } from '#shared/plan/hash.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { maskedYearIn, proposedYears, yearsNamed } from '#shared/plan/maskedYear.ts'
import type { Amount, Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/readAs.ts'
import { verdictKey } from '#shared/plan/verdicts.ts'
import { hasOwnField, type Reading } from './fields/spans.ts'
import type { Gap } from './gaps/gap.ts'
import { gapsOf } from './gaps/gaps.ts'
import { cellContexts } from './items/cells.ts'
import { withoutStruck } from './text/struck.ts'
import { isCompleteTime } from './values/time.ts'

/**
 * A place that a member should confirm:
 * - `doubt`: an ambiguous figure, goal number `at` of its block. `choices` is empty if only the text can be changed.
 * - `months`: an item whose month heading may start with a list number (三、四月份：). Each choice is a list of months.
 * - `amount`: an item whose amount may have lost a dash, is one of several, or may be no budget. It can be confirmed as written.
 * - `undated`: an item without a month.
 * - `prose`: a goal or item found in running text, which can be confirmed or rejected. A field of its own confirms it.
 * - `cell`: the same in a table that is not a schedule.
 * - `tasks`: the same for several items in one block.
 * - `column`, `lines`, `figures`, `unread`: a table or run that should have given data (gaps/gap.ts).
 * - `year`: a masked year (20xx年). The choices are the years that the plan names elsewhere.
 */
export type Question = {
  /** Stable while the block and its text are unchanged, so that a skipped question is not asked again. */
  key: string
  block: BlockId
  quote: string
  start: number
} & (
  | { kind: 'doubt'; goal: Goal; at: number; choices: readonly string[]; proposed: number }
  | { kind: 'months'; choices: readonly (readonly number[])[] }
  | { kind: 'amount'; item: MonthlyItem; amount: Amount }
  | { kind: 'undated'; item: MonthlyItem }
  | { kind: 'prose' | 'cell' | 'tasks'; found: readonly Reading[] }
  | Gap
  | { kind: 'year'; choices: readonly string[] }
)

/** The text is hashed, so that keys stored on a device do not contain it. */
const keyOf = (kind: Question['kind'], block: BlockId, words: string): string =>
  `${kind} ${block} ${hashOf(words).toString(36)}`

const isUndated = ({ source, months, recurrence, words }: MonthlyItem): boolean =>
  source === 'block' &&
  months.length === 0 &&
  recurrence === null &&
  isBlank(words?.frequency ?? '') &&
  !isCompleteTime(words?.due)

function doubtQuestions(block: Block, goal: Goal, goals: readonly Goal[]): Question[] {
  const { doubt, quote, start } = goal
  // A second date is no question about the figure. The plan check lists it.
  if (doubt === null || doubt.reason === 'two-dates') return []
  // Propose the split for a glued figure, 1500 for 1.500, and the figure as written for weaker doubts.
  const proposed = ['glued', 'partial'].includes(doubt.reason) ? doubt.readings.length - 1 : 0
  const key = keyOf('doubt', block.id, `${quote} ${doubt.readings.join(' ')}`)
  // A choice corrects the target, so a doubt about another field has none.
  const isOfTarget = ['partial', 'glued'].includes(doubt.reason)
    ? goal.amount === undefined || Number(doubt.readings[0]) === goal.value
    : !doubt.reason.startsWith('two-') && doubt.reason !== 'unclear-sum'
  const choices = block.kind === 'goal' && isOfTarget ? doubt.readings : []
  const at = goals.indexOf(goal)
  return [{ kind: 'doubt', key, block: block.id, quote, start, goal, at, choices, proposed }]
}

function monthQuestions({ id, text }: Block, items: readonly MonthlyItem[]): Question[] {
  const doubt = items.find((item) => item.doubt?.reason === 'month-number')?.doubt
  if (doubt == null) return []
  const choices = doubt.readings.map((reading) => reading.split('、').map(Number))
  const key = keyOf('months', id, `${text} ${doubt.readings.join(' ')}`)
  return [{ kind: 'months', key, block: id, quote: text, start: 0, choices }]
}

function amountQuestions({ id, text }: Block, items: readonly MonthlyItem[]): Question[] {
  const item = items.find(
    ({ doubt, source }) =>
      source === 'block' && ['glued', 'partial', 'two-sums', 'unclear-sum'].includes(doubt?.reason ?? ''),
  )
  if (item?.amount == null) return []
  return [
    {
      kind: 'amount',
      key: keyOf('amount', id, text),
      block: id,
      quote: text,
      start: 0,
      item,
      amount: item.amount,
    },
  ]
}

/** The entries in a block's prose that no member has marked, or given a field in brackets. */
export const unconfirmed = (text: string, entries: readonly Reading[]): Reading[] =>
  entries.filter((one) => one.source === 'prose' && !isMarked(one) && !hasOwnField(text, one))

/** A low heading is often a numbered sentence. */
const isRunningText = ({ kind, level = 0 }: Block): boolean =>
  kind === 'paragraph' || kind === 'listItem' || (kind === 'heading' && level >= 3)

function questionsOfBlock(
  block: Block,
  goals: readonly Goal[],
  items: readonly MonthlyItem[],
  isSchedule: boolean,
): readonly Question[] {
  const place = { block: block.id, quote: block.text, start: 0 }
  const isAsked = block.kind === 'cell' ? !isSchedule : isRunningText(block)
  const found = isAsked ? unconfirmed(block.text, [...goals, ...items]) : []
  if (found.length > 0) {
    const inText = found.length === 1 || found.some((one) => 'metric' in one) ? 'prose' : 'tasks'
    const kind = block.kind === 'cell' ? 'cell' : inText
    return [{ kind, key: keyOf(kind, block.id, block.text), found, ...place }]
  }
  const [item] = items.filter(isUndated)
  return [
    ...goals.flatMap((goal) => doubtQuestions(block, goal, goals)),
    ...monthQuestions(block, items),
    ...amountQuestions(block, items),
    ...(item === undefined
      ? []
      : [{ kind: 'undated' as const, key: keyOf('undated', block.id, block.text), item, ...place }]),
  ]
}

function yearQuestions(block: Block, namedYears: () => readonly string[]): Question[] {
  const masked = maskedYearIn(block.text)
  if (masked === null) return []
  const { start, mask, quote } = masked
  const choices = proposedYears(mask, namedYears())
  // The offset is in the key, because a block's masked years are asked about one at a time.
  const key = keyOf('year', block.id, `${start} ${block.text}`)
  return [{ kind: 'year', key, block: block.id, quote, start, choices }]
}

const gapQuestion = (gap: Gap): Question => ({
  ...gap,
  key: keyOf(gap.kind, gap.block, gap.passages.map(({ words }) => words).join('\n')),
  start: gap.passages[0]?.start ?? 0,
})

/** All open questions about a plan, in document order. A duplicated block is asked about once. */
export function questionsOf({
  plan,
  blocks,
  front,
}: {
  plan: Plan
  blocks: readonly Block[]
  front?: Front | undefined
}): Question[] {
  const goals = Map.groupBy(plan.goals, ({ block }) => block)
  const items = Map.groupBy(plan.monthly, ({ block }) => block)
  const schedules = new Set(Array.from(cellContexts(withoutStruck(blocks)).keys(), ({ id }) => id))
  const gaps = Map.groupBy(gapsOf(plan, blocks, front), ({ block }) => block)
  let years: readonly string[] | null = null
  const namedYears = (): readonly string[] => (years ??= yearsNamed(plan, blocks))
  const isOpen = (question: Question): boolean =>
    !('found' in question) || question.found.some((one) => front?.verdicts?.[verdictKey(one)] === undefined)
  return [...new Map(blocks.map((block) => [block.id, block])).values()]
    .flatMap((block) => [
      ...yearQuestions(block, namedYears),
      ...(gaps.get(block.id) ?? []).map(gapQuestion),
      ...questionsOfBlock(
        block,
        goals.get(block.id) ?? [],
        items.get(block.id) ?? [],
        schedules.has(block.id),
      ),
    ])
    .filter(isOpen)
}

/** The correction for a chosen reading: 35, 6000-10000. */
export function fieldsOf(reading: string, { comparator }: Goal): FixFields {
  const [value = null, valueMax = null] = reading.split('-').map(Number)
  if (valueMax !== null) return { comparator: 'range', value, valueMax }
  return { comparator: comparator === 'range' ? '=' : comparator, value, valueMax: null }
}
