import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { isBlank } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { maskedYearIn } from '#shared/plan/check/maskedYear.ts'
import type { Amount, Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { rowState } from '#shared/plan/decisions/parts.ts'
import { hasOwnField, type Reading } from './fields/spans.ts'
import type { FieldValues } from './fields/values.ts'
import type { Gap } from './gaps/gap.ts'
import { gapsOf } from './gaps/gaps.ts'
import { cellContexts } from './tables/cells.ts'
import { withoutStruck } from './text/struck.ts'
import { isCompleteTime } from './values/time.ts'

type Place = { block: BlockId; quote: string; start: number }

/**
 * A question about one goal or item:
 * - `doubt`: an ambiguous figure. `choices` is empty if it is not the goal's target.
 * - `months`: an item whose month heading may start with a list number (三、四月份：). Each choice is a list of months.
 * - `amount`: an item whose amount may have lost a dash, is one of several, or may be no budget. It can be confirmed as written.
 * - `undated`: an item without a month.
 */
export type EntryQuestion = Place &
  (
    | { kind: 'doubt'; entry: Goal; choices: readonly string[] }
    | { kind: 'months'; entry: MonthlyItem; choices: readonly (readonly number[])[] }
    | { kind: 'amount'; entry: MonthlyItem; amount: Amount }
    | { kind: 'undated'; entry: MonthlyItem }
  )

/**
 * A place that `gongni check` lists and `gongni read` counts. The screen has its own list (shared/questions).
 * - `prose`: a goal or item found in running text. A decision or a field of its own confirms it.
 * - `cell`: the same in a table that is not a schedule.
 * - `tasks`: the same for several items in one block.
 * - `column`, `lines`, `figures`, `unread`: a table or run that should have given data (gaps/gap.ts).
 * - `year`: a masked year (20xx年).
 */
export type Question =
  | EntryQuestion
  | (Place & ({ kind: 'prose' | 'cell' | 'tasks'; found: readonly Reading[] } | Gap | { kind: 'year' }))

const isUndated = ({ source, months, recurrence, words }: MonthlyItem): boolean =>
  source === 'block' &&
  months.length === 0 &&
  recurrence === null &&
  isBlank(words?.frequency ?? '') &&
  !isCompleteTime(words?.due)

const placeOf = ({ block, quote, start }: Reading): Place => ({ block, quote, start })

function goalQuestions(entry: Goal): EntryQuestion[] {
  const { doubt } = entry
  // A second date is no question about the figure.
  if (doubt === null || doubt.reason === 'two-dates') return []
  // A choice corrects the target, so a doubt about another field has none.
  const isOfTarget = ['partial', 'glued'].includes(doubt.reason)
    ? entry.amount === undefined || Number(doubt.readings[0]) === entry.value
    : !doubt.reason.startsWith('two-') && doubt.reason !== 'unclear-sum'
  return [{ kind: 'doubt', ...placeOf(entry), entry, choices: isOfTarget ? doubt.readings : [] }]
}

const AMOUNT_DOUBTS = ['glued', 'partial', 'two-sums', 'unclear-sum']

function itemQuestions(entry: MonthlyItem): EntryQuestion[] {
  const { doubt, source, amount } = entry
  const about = { ...placeOf(entry), entry }
  const questions: EntryQuestion[] = []
  if (doubt?.reason === 'month-number') {
    const choices = doubt.readings.map((reading) => reading.split('、').map(Number))
    questions.push({ kind: 'months', ...about, choices })
  }
  if (source === 'block' && amount !== null && AMOUNT_DOUBTS.includes(doubt?.reason ?? ''))
    questions.push({ kind: 'amount', ...about, amount })
  if (isUndated(entry)) questions.push({ kind: 'undated', ...about })
  return questions
}

export const entryQuestions = (entry: Reading): EntryQuestion[] =>
  'task' in entry ? itemQuestions(entry) : goalQuestions(entry)

/** The entries in a block's prose that no member has marked, or given a field in brackets. */
const unconfirmed = (text: string, entries: readonly Reading[]): Reading[] =>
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
    return [{ kind, found, ...place }]
  }
  // The items of a block are asked about together.
  const ofItems = items.flatMap(itemQuestions)
  const first = (kind: Question['kind']): Question[] => {
    const question = ofItems.find((one) => one.kind === kind)
    return question ? [{ ...question, ...place }] : []
  }
  return [...goals.flatMap(goalQuestions), ...first('months'), ...first('amount'), ...first('undated')]
}

function yearQuestions({ id, text }: Block): Question[] {
  const masked = maskedYearIn(text)
  return masked === null ? [] : [{ kind: 'year', block: id, quote: masked.quote, start: masked.start }]
}

const gapQuestion = (gap: Gap): Question => ({ ...gap, start: gap.passages[0]?.start ?? 0 })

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
  const isOpen = (question: Question): boolean =>
    !('found' in question) || question.found.some((one) => !rowState(one, front?.decisions))
  return [...new Map(blocks.map((block) => [block.id, block])).values()]
    .flatMap((block) => [
      ...yearQuestions(block),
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

/** The values of a chosen reading: 35, 6000-10000. */
export function fieldsOf(reading: string, { comparator }: Goal): FieldValues {
  const [value = null, valueMax = null] = reading.split('-').map(Number)
  if (valueMax !== null) return { comparator: 'range', value, valueMax }
  return { comparator: comparator === 'range' ? '=' : comparator, value, valueMax: null }
}
