/** Reads the words that a member set as a goal or an item. They always give one, whatever the rules find. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { MARKED, type ReadAs } from '#shared/plan/blocks/readAs.ts'
import { type GoalReading, goalsIn } from './goals/goals.ts'
import { metricOf } from './goals/metric.ts'
import { type ItemReading, withDay } from './items/items.ts'
import { itemsInProse } from './items/prose.ts'
import { markerLength } from './items/proseTask.ts'
import { type Span, trimSpan, trimTrailing } from './text/clauses.ts'
import { amountDoubt } from './phrases/amounts.ts'
import { monthPhrases } from './phrases/dates.ts'
import { deadlineOf } from './phrases/deadlines.ts'
import { bareFigures, figuresIn } from './values/figures.ts'
import { isDoubtful } from './fields/doubts.ts'
import { overlap, type Quoted, quoteSpan } from './fields/spans.ts'
import { moneyIn } from './values/proseSums.ts'
import { peopleIn } from './phrases/people.ts'
import { toSimplified } from './text/toSimplified.ts'
import { daysInCell } from './phrases/when.ts'

export type MarkedSpan = Span & { months: number[] }

/** The ranges of a block that a member marked in this way, in order. */
export const markedSpans = ({ text, marks = [] }: Block, as: ReadAs['as']): MarkedSpan[] =>
  marks.flatMap((mark) => {
    if (mark.name !== 'readAs' || mark.as !== as) return []
    const span = trimSpan(text, { start: mark.from, end: mark.to })
    const months = mark.months === '' ? [] : mark.months.split(',').map(Number)
    return span.end > span.start ? { ...span, months } : []
  })

/** The sentence is searched this far for a date that the marked words leave out. */
const MAX_CONTEXT = 120

/** 4月，在礼堂 before 举办棋赛: the sentence up to the marked words. */
const sentenceBefore = (text: string, start: number): string =>
  text
    .slice(Math.max(0, start - MAX_CONTEXT), start)
    .split(/[。；;！!？?\n]|(?<=[\p{Ll}\d)])\. (?=\p{Lu}|$)/u)
    .at(-1) ?? ''

/** One goal with the last figure of the words, which the rules rejected, or with none. A budget is no target. */
function forcedGoal(words: string, budgets: readonly number[]): GoalReading {
  const simplified = toSimplified(words)
  const dates = monthPhrases(words)
  const sums = moneyIn(words).filter(({ amount }) => budgets.includes(amount.value))
  const known = figuresIn(simplified)
  const taken = [...dates, ...sums]
  const figure = [...bareFigures(simplified, known), ...known].findLast(
    (one) => !taken.some((span) => overlap(span, one)),
  )
  const { comparator = '=', value = null, valueMax = null, unit = null } = figure ?? {}
  return {
    start: 0,
    end: words.length,
    metric: (figure && metricOf(words, figure)) || words,
    comparator,
    value,
    valueMax,
    unit,
    doubt: null,
    deadline: deadlineOf(simplified),
    owners: peopleIn(words).owners,
  }
}

/** `replaced` are the items that the rules read in those words. */
export function markedGoals(
  { id, kind, text }: Block,
  spans: readonly Span[],
  replaced: readonly MonthlyItem[],
): Goal[] {
  const budgets = replaced.flatMap((item) => (item.amount && !isDoubtful(item) ? item.amount.value : []))
  return spans.flatMap((span) => {
    const words = text.slice(span.start, span.end)
    const found = goalsIn(words, true)
    const deadline = deadlineOf(toSimplified(sentenceBefore(text, span.start)))
    return (found.length > 0 ? found : [forcedGoal(trimTrailing(words, '。；;，,') || words, budgets)]).map(
      ({ start, end, ...fields }): Goal => ({
        block: id,
        start: span.start + start,
        quote: words.slice(start, end),
        source: kind === 'goal' ? 'block' : 'prose',
        ...fields,
        deadline: fields.deadline ?? deadline,
        fixed: [MARKED],
      }),
    )
  })
}

/**
 * The item of marked words. Its months are the mark's, or else those of the words, of their sentence, or of their
 * place. `read` reads words as an item in that place.
 */
export function markedItem(
  { id, text }: Block,
  span: MarkedSpan,
  read: (words: string) => ItemReading,
): MonthlyItem {
  const all = text.slice(span.start, span.end)
  const skip = markerLength(all) < all.length ? markerLength(all) : 0
  const quote = all.slice(skip)
  const { start: _start, end: _end, ...placed } = read(quote)
  const before = sentenceBefore(text, span.start)
  const date = monthPhrases(quote)[0] ?? monthPhrases(before).at(-1) ?? itemsInProse(quote)[0]
  const months = [span.months, date?.months ?? [], placed.months].find(({ length }) => length > 0) ?? []
  // A part of the month, or a day, that was given for other months does not hold for these.
  const timed = [date, placed].filter((one) => one?.months.join() === months.join())
  const item = {
    ...placed,
    months,
    part: timed.find((one) => one?.part)?.part ?? null,
    time: timed.find((one) => one?.time)?.time ?? null,
  }
  return {
    block: id,
    start: span.start + skip,
    quote,
    source: 'prose',
    doubt: item.amount === null || item.words?.budget ? null : amountDoubt(quote),
    expected: null,
    ...withDay(item, daysInCell(before.slice(markerLength(before)))),
    fixed: span.months.length > 0 ? [MARKED, 'months'] : [MARKED],
  }
}

/** The readings of the rules that no marked range touches, and the marked ones, in the order of the text. */
export function withMarked<T extends Quoted>(found: T[], spans: readonly Span[], marked: T[]): T[] {
  if (spans.length === 0) return found
  const untouched = found.filter((one) => !spans.some((span) => overlap(span, quoteSpan(one))))
  return [...untouched, ...marked].toSorted((a, b) => a.start - b.start)
}

/** What stands around a date: "by the end of", 年…前. */
const AROUND_DATE = /\b(?:by|in|on|at|before|the|end|of)\b|[\d今本年月份底前内在于到]/giu

/** Whether words say more than a number and a date. */
function saysMore(words: string): boolean {
  const line = words.slice(markerLength(words))
  const rest = monthPhrases(line).reduceRight(
    (text, { start, end }) => text.slice(0, start) + text.slice(end),
    line,
  )
  return /\p{L}/u.test(rest.replace(AROUND_DATE, ''))
}

/**
 * The entries of the other kind that marked words replace: those that the words cover, apart from a date. A goal in a
 * later clause of a task, as in 办讲座，参加者达200人, is another entry, and stays.
 */
export function entriesReplacedBy<T extends Quoted>(
  text: string,
  spans: readonly Span[],
  others: readonly T[],
): T[] {
  return spans.flatMap((span) => {
    const covered = others.filter((one) => {
      const own = quoteSpan(one)
      return (
        overlap(own, span) &&
        !saysMore(text.slice(own.start, span.start)) &&
        !saysMore(text.slice(span.end, own.end))
      )
    })
    const [first] = covered
    const before = text.slice(span.start, Math.max(span.start, first?.start ?? 0))
    return saysMore(/^.*[，,；;。.]/su.exec(before)?.[0] ?? '') ? [] : covered
  })
}

/** The first goal in the words of a replaced item takes its budget, and each its owners and time, unless it has its own. */
export const withValuesOf = (items: readonly MonthlyItem[], goals: readonly Goal[]): Goal[] =>
  goals.map((goal) => {
    const item = items.find((one) => overlap(quoteSpan(one), quoteSpan(goal)))
    if (item === undefined) return goal
    const month = item.months.at(-1)
    const isFirst = goal === goals.find((one) => overlap(quoteSpan(one), quoteSpan(item)))
    // A sum that is the goal's target is no budget.
    const amount = isFirst && goals.every(({ value }) => value !== item.amount?.value) ? item.amount : null
    return {
      ...goal,
      deadline: goal.deadline ?? (month === undefined ? null : { month, part: item.part }),
      owners: goal.owners.length > 0 ? goal.owners : item.owners,
      ...(amount && { amount, doubt: isDoubtful(item) ? item.doubt : goal.doubt }),
    }
  })

/** Whether the ranges leave nothing of a text but punctuation. */
export const coversText = (text: string, spans: readonly Span[]): boolean =>
  [0, ...spans.map(({ end }) => end)].every(
    (from, index) => !/[\p{L}\p{N}]/u.test(text.slice(from, spans[index]?.start)),
  )
