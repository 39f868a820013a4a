import { daysInMonth, type MonthIndex } from '#shared/plan/calendar/days.ts'
import { parseDate, PART_DAYS } from '#shared/plan/calendar/spans.ts'
import { Part } from '#shared/plan/plan.ts'
import type { DateSpan } from '#shared/record/progress/baseline.ts'
import type { ProgressRow, Work } from '../progress/rows.ts'
import type { YearEntry } from './entries.ts'

export const LANES = [...Part.options, 'whole'] as const
export type Lane = (typeof LANES)[number]

export type MonthRow = { month: MonthIndex; lanes: Record<Lane, YearEntry[]> }
/** A standing arrangement, with its occurrences by the month in which they begin. */
export type Series = { row: ProgressRow; months: Map<MonthIndex, Work[]> }
export type YearLayout = {
  months: MonthRow[]
  /** Those that hold an entry. Most plans never name a third of a month. */
  lanes: Lane[]
  recurring: Series[]
  undated: YearEntry[]
}

/** Work that covers only part of a month goes in the third in which it begins. */
function laneOf(month: MonthIndex, from: number, to: number): Lane {
  if (from === 1 && to >= daysInMonth(month)) return 'whole'
  return Part.options.find((part) => from <= PART_DAYS[part][1]) ?? 'late'
}

/** Has a row for each month of `period`, and for any other month with an entry. */
export function layOutYear(entries: readonly YearEntry[], period: DateSpan): YearLayout {
  const rows = new Map<MonthIndex, MonthRow>()
  const rowOf = (month: MonthIndex): MonthRow => {
    const row = rows.get(month) ?? { month, lanes: { early: [], mid: [], late: [], whole: [] } }
    rows.set(month, row)
    return row
  }
  for (let { month } = parseDate(period.first); month <= parseDate(period.last).month; month++) rowOf(month)

  const recurring = new Map<string, Series>()
  const undated: YearEntry[] = []
  for (const entry of entries) {
    const { span, row, work } = entry
    if (span === null) {
      undated.push(entry)
      continue
    }
    const [first, last] = [parseDate(span.first), parseDate(span.last)]
    // 每年 without a month may happen in any of them.
    if (work?.item?.recurrence && (row.kind === 'standing' || (first.month < last.month && !work.retimed))) {
      const series: Series = recurring.get(row.key) ?? { row, months: new Map() }
      recurring.set(row.key, series)
      series.months.set(first.month, [...(series.months.get(first.month) ?? []), work])
      rowOf(first.month)
      // A session that was moved is also shown on its new day.
      if (span.first !== span.last || (!work.retimed && work.due === work.span?.last)) continue
    }
    for (let { month } = first; month <= last.month; month++) {
      const lane = laneOf(month, month === first.month ? first.day : 1, month === last.month ? last.day : 31)
      rowOf(month).lanes[lane].push(entry)
    }
  }
  const months = [...rows.values()].sort((a, b) => a.month - b.month)
  const used = LANES.filter((lane) => months.some(({ lanes }) => lanes[lane].length > 0))
  return {
    months,
    lanes: used.length > 0 ? used : ['whole'],
    recurring: [...recurring.values()],
    undated,
  }
}
