/** Every time an item is due. The calendar export, progress and `expected` all count these. */
import { expectedCount } from './occurrences.ts'
import type { MonthlyItem } from '../plan.ts'
import { type Day, dayNumber, type DaySpan, findDay, monthOf, nextDay } from './days.ts'
import { MONTH_INTERVALS } from './namedDays.ts'
import { expandRecurrence, namedRepeats, recurrenceOf } from './recurrence.ts'
import { daySpan, itemSpans, type MonthRange, monthRuns } from './spans.ts'

const lengthOf = ({ first, last }: DaySpan): number => last.month - first.month + 1

/** A run of months, without the days that lie outside `span`. */
function within(span: DaySpan, run: MonthRange): DaySpan {
  const { first, last } = daySpan(run)
  return {
    first: run.from === span.first.month ? span.first : first,
    last: run.to === span.last.month ? span.last : last,
  }
}

/** Equal runs of whole months, for work that no calendar rule fits (每学期). */
function divide(span: DaySpan, count: number): DaySpan[] {
  const parts = Math.min(count, lengthOf(span))
  const start = (index: number): number => span.first.month + Math.floor((index * lengthOf(span)) / parts)
  return Array.from({ length: parts }, (_, index) =>
    within(span, { from: start(index), to: start(index + 1) - 1 }),
  )
}

/** Repeats on days that nobody named start at even distances, and none is late before its interval ends. */
function spread(span: DaySpan, times: number): DaySpan[] {
  const [start, end] = [dayNumber(span.first), dayNumber(nextDay(span.last))]
  const firstOf = (index: number): Day =>
    findDay(span, (day) => dayNumber(day) >= Math.floor(start + (index * (end - start)) / times)) ??
    span.first
  return Array.from({ length: times }, (_, index) => ({ first: firstOf(index), last: span.last }))
}

/** The spans in which an item is done: its own or else the plan's, without the months that it leaves out. */
export function activeSpans(item: MonthlyItem, range: MonthRange): DaySpan[] {
  const own = itemSpans(item, range)
  const spans = own.length === 0 && item.recurrence !== null ? [daySpan(range)] : own
  const except = item.recurrence?.except
  if (except === undefined) return spans
  return spans.flatMap((span) => {
    const months = Array.from({ length: lengthOf(span) }, (_, at) => span.first.month + at)
    return monthRuns(months.filter((month) => !except.includes(monthOf(month)))).map((run) =>
      within(span, run),
    )
  })
}

/** The repeats within one of an item's active spans. `named` gives those on named days. */
export function repeatsIn(item: MonthlyItem, span: DaySpan, named = namedRepeats): DaySpan[] {
  const { recurrence, months, from } = item
  if (recurrence === null || recurrence.times === null) return [span]
  const { every, times = 1 } = recurrence
  const interval = every === 'year' ? 12 : (MONTH_INTERVALS[every] ?? 1)
  if (months.length > 0 && interval > 1) {
    // Single months say when a rarer task is due, but 1月至12月 only bounds it. A frozen item may lack `from`.
    const isBound = lengthOf(span) >= interval && (from !== undefined || times > 1)
    return isBound
      ? repeatsIn({ ...item, months: [] }, span, named)
      : spread(span, interval === 12 || months.length > lengthOf(span) ? 1 : times)
  }
  const onDays = named(item, span)
  if (onDays !== null) return onDays
  const repeats =
    expandRecurrence(item, span) ??
    (months.length > 0 ? [span] : divide(span, expectedCount(item, lengthOf(span)) ?? 1))
  // The rule of 每周一、三 already gives both days.
  const hasAll = times === 1 || recurrenceOf(item, span)?.rule.split(',').length === times
  return hasAll ? repeats : repeats.flatMap((repeat) => spread(repeat, times))
}

export const repeatsOf = (item: MonthlyItem, range: MonthRange, named = namedRepeats): DaySpan[] =>
  activeSpans(item, range).flatMap((span) => repeatsIn(item, span, named))
