/** Places the dates of a time on the calendar. */
import {
  dayNumber,
  daysInMonth,
  type DaySpan,
  type MonthIndex,
  monthIndex,
  monthOf,
  yearOf,
} from '#shared/plan/calendar/days.ts'
import { daysOnWeekdays } from '#shared/plan/calendar/namedDays.ts'
import { daySpan, type MonthRange, parseDate, PART_DAYS, placeMonth } from '#shared/plan/calendar/spans.ts'
import { solarDate } from '#shared/plan/calendar/lunar.ts'
import type { ListedDate } from './dateList.ts'

/** The first and last day within a month; null if it has no such day. */
function daysIn(month: MonthIndex, date: ListedDate): readonly [number, number] | null {
  const { day, nth, weekday, part, isFestival, qualifier } = date
  const length = daysInMonth(month)
  // Work before or around a festival is not on its day.
  if (isFestival && qualifier !== undefined) return [1, qualifier === 'before' ? (day ?? 31) : 31]
  if (day !== undefined) return day > length ? null : day < 0 ? [length, length] : [day, day]
  if (nth === undefined) return part ? PART_DAYS[part] : [1, 31]
  if (weekday === undefined) return nth < 0 ? [length - 6, length] : [7 * nth - 6, 7 * nth]
  const found = daysOnWeekdays(month, [weekday]).at(nth < 0 ? nth : nth - 1)
  return found === undefined ? null : [found, found]
}

function spanOf(date: ListedDate, year: number | undefined, range: MonthRange): DaySpan | null {
  const { lunar, months = [] } = date
  if (lunar !== undefined) {
    const years = year === undefined ? [-1, 0, 1].map((shift) => yearOf(range.from) + shift) : [year]
    const solar = years
      .flatMap((one) => solarDate(one, lunar) ?? [])
      .map(parseDate)
      .find(({ month }) => year !== undefined || (month >= range.from && month <= range.to))
    const days = solar && daysIn(solar.month, { ...date, day: solar.day })
    return days ? daySpan({ from: solar.month, to: solar.month }, days) : null
  }
  const [month] = months
  if (month === undefined)
    return daySpan(year === undefined ? range : { from: monthIndex(year, 1), to: monthIndex(year, 12) })
  const from = year === undefined ? placeMonth(month, range) : monthIndex(year, month)
  const days = daysIn(from, date)
  return days && daySpan({ from, to: from + months.length - 1 }, days)
}

export const yearFrom = (from: MonthIndex): MonthRange => ({ from, to: from + 11 })

/** Stands in for an unknown period. It is a leap year, so that 29 February is a date. */
export const ANY_YEAR: MonthRange = { from: monthIndex(2000, 1), to: monthIndex(2000, 12) }

/**
 * One span for each date or range; null if a day does not exist, or a range runs backwards. A date without a year
 * takes that of its neighbour, or else lies in `period`. `nextYear` is what 明年 means.
 */
export function placeDates(
  dates: readonly ListedDate[],
  period: MonthRange,
  nextYear = yearOf(period.from) + 1,
): DaySpan[] | null {
  const spans: DaySpan[] = []
  const yearIn = ({ year = 'any' }: ListedDate): number | undefined => {
    const start = spans[0]?.first.month ?? period.from
    const years = { any: undefined, this: yearOf(period.from), next: nextYear, following: yearOf(start) + 1 }
    return typeof year === 'number' ? year : years[year]
  }
  for (const [at, date] of dates.entries()) {
    const previous = spans.at(-1)
    const later = dates
      .slice(at + 1)
      .find((one, gap) => one.sharesYear ?? (gap === 0 && one.endsRange && typeof one.year === 'number'))
    const end = later && spanOf(later, yearIn(later), period)
    const follows = previous && (date.endsRange ?? dates.slice(0, at).some(yearIn))
    const range = follows ? yearFrom(previous.first.month) : end ? yearFrom(end.last.month - 11) : period
    const span = spanOf(date, yearIn(date), range)
    if (span === null) return null
    if (!previous || !date.endsRange) spans.push(span)
    else if (dayNumber(span.last) < dayNumber(previous.first)) return null
    else previous.last = span.last
  }
  return spans
}

export const monthsOfSpans = (spans: readonly DaySpan[]): number[] => [
  ...new Set(
    spans.flatMap(({ first, last }) =>
      Array.from({ length: Math.min(12, last.month - first.month + 1) }, (_, at) =>
        monthOf(first.month + at),
      ),
    ),
  ),
]
