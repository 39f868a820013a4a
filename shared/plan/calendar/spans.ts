/** Places the typed plan's months, which have no year, on calendar days. */
import { ENGLISH_MONTHS } from '../blocks/lang.ts'
import { splitRuns } from '../lib/splitRuns.ts'
import { narrow, numeralValue } from '../numbering/numerals.ts'
import type { Goal, Month, MonthlyItem, Part, Plan } from '../plan.ts'
import { firstMonth, yearShifts } from './term.ts'
import {
  type Day,
  dayNumber,
  daysInMonth,
  type DaySpan,
  type MonthIndex,
  monthIndex,
  monthOf,
  yearOf,
} from './days.ts'

/** The holidays that fall on the same day every year, by month. */
const HOLIDAYS: Partial<Record<Month, readonly [name: string, day: number][]>> = {
  1: [['元旦', 1]],
  3: [
    ['三[·.．。、]?八|[妇婦]女[节節]|3[.·]8', 8],
    ['植[树樹][节節]', 12],
  ],
  5: [
    ['五[·.．。、]?一|[劳勞][动動][节節]', 1],
    ['五[·.．。、]?四|青年[节節]', 4],
    ['[护護]士[节節]', 12],
  ],
  6: [['六[·.．。、]?一|[儿兒]童[节節]', 1]],
  7: [['七[·.．。、]?一|建[党黨][节節]', 1]],
  8: [['八[·.．。、]?一|建[军軍][节節]', 1]],
  9: [['教[师師][节節]', 10]],
  10: [['[国國][庆慶]', 1]],
}

/** Work before or around a holiday, and honours that are named after one, have no day. */
const NOT_THE_DAY =
  '[”"」’]?(?:[国國][际際])?(?:[妇婦]女|[劳勞][动動]|青年|[儿兒]童)?[节節]?[”"」’]?(?:[前后後]|[红紅]旗|[奖獎]|巾[帼幗]|[维維][权權][周週月]|[长長]?假)'
const PREPARATION = /[筹籌][备備]|[准準][备備]|系列|[评評][选選]|申[报報]|迎/u

const PATTERNS = new Map(
  Object.entries(HOLIDAYS).map(([month, days = []]) => [
    Number(month),
    days.map(([name, day]) => ({
      day,
      named: new RegExp(`(?<![\\d十第])(?:${name})(?![\\d年月%万萬元])`, 'u'),
      near: new RegExp(`(?:${name})${NOT_THE_DAY}`, 'u'),
    })),
  ]),
)

/** The day of the one holiday in `month` that a task is for: 8 for 庆祝三八 in March. */
function holidayIn(task: string, month: Month): number | null {
  const [found, other] = (PATTERNS.get(month) ?? []).filter(({ named }) => named.test(task))
  return found === undefined || other !== undefined || found.near.test(task) || PREPARATION.test(task)
    ? null
    : found.day
}

export type MonthRange = { from: MonthIndex; to: MonthIndex }

export const parseMonth = (text: string): MonthIndex =>
  monthIndex(Number(text.slice(0, 4)), Number(text.slice(5)))

export const parseDate = (date: string): Day => ({
  month: parseMonth(date.slice(0, 7)),
  day: Number(date.slice(8)),
})

/** The plan's period, moved to start in `year` if one is given. Null when neither names a year. */
export function planRange({ period, monthly }: Plan, year?: number): MonthRange | null {
  if (period.from === null) {
    if (year === undefined) return null
    const from = monthIndex(year, firstMonth(monthly))
    return { from, to: from + 11 }
  }
  const from = parseMonth(period.from)
  const to = period.to === null ? from + 11 : Math.max(from, parseMonth(period.to))
  const shift = year === undefined ? 0 : (year - yearOf(from)) * 12
  return { from: from + shift, to: to + shift }
}

/** The range to place an item in: the plan's, or a year off for the ends of a schedule that exceeds twelve months. */
export function itemRanges(
  items: readonly MonthlyItem[],
  range: MonthRange,
): (item: MonthlyItem) => MonthRange {
  const shifts = yearShifts(items, monthOf(range.from))
  return (item) => {
    const shift = 12 * (shifts.get(item) ?? 0)
    return shift === 0 ? range : { from: range.from + shift, to: range.from + shift + 11 }
  }
}

/** The month in the year that `text` gives it, else its occurrence in or nearest to the period. */
export function placeMonth(month: Month, { from, to }: MonthRange, text = ''): MonthIndex {
  const stated = new RegExp(`(20\\d\\d)\\s?年\\s?0?${month}\\s?月`, 'u').exec(text)
  if (stated !== null && Number(stated[1]) >= yearOf(from)) return monthIndex(Number(stated[1]), month)
  const next = from + ((month - monthOf(from) + 12) % 12)
  return next - to > from - (next - 12) ? next - 12 : next
}

export const PART_DAYS: Record<Part, readonly [number, number]> = {
  early: [1, 10],
  mid: [11, 20],
  late: [21, 31],
}
const WHOLE_MONTH = [1, 31] as const
const PART_NAMES: Record<string, Part> = {
  上旬: 'early',
  初: 'early',
  中旬: 'mid',
  下旬: 'late',
  底: 'late',
  末: 'late',
}

const clampDay = (month: MonthIndex, day: number): Day => ({ month, day: Math.min(day, daysInMonth(month)) })

export const daySpan = (
  { from, to }: MonthRange,
  [first, last]: readonly [number, number] = WHOLE_MONTH,
): DaySpan => ({
  first: clampDay(from, first),
  last: clampDay(to, last),
})

export const DATE_NUMERAL = '[\\d一二三四五六七八九十]{1,3}'
const DAY = `(${DATE_NUMERAL}(?![\\d:：点點时時])|[上中下]旬|[初底末])[日号號]?`
const DATE_RANGE = new RegExp(
  `(${DATE_NUMERAL})月${DAY}(?:[-—–~～至到]+(?:(${DATE_NUMERAL})月)?${DAY})?`,
  'u',
)

function parseDay(text: string, end: 0 | 1): number {
  const part = PART_NAMES[text]
  return part === undefined ? (numeralValue(text) ?? 0) : PART_DAYS[part][end]
}

/** The first and last day that `time` names (4月20日—25日, 12 May), if it agrees with the item's months. */
function statedDays(time: string, { from, to }: MonthRange): [number, number] | null {
  if ([from, to].every((month) => time.includes(ENGLISH_MONTHS[monthOf(month) - 1]?.slice(0, 3) ?? ''))) {
    const [first, last] = time.match(/(?<![\d:])\d{1,2}(?![\d:]|\s?[ap]m)/gu) ?? []
    return first === undefined || (from !== to && last === undefined)
      ? null
      : [Number(first), Number(last ?? first)]
  }
  const [, month = '', day = '', endMonth = month, endDay = day] =
    DATE_RANGE.exec(narrow(time).replace(/(?<!\d)\s|\s(?!\d)/gu, '')) ?? []
  if (numeralValue(month) !== monthOf(from) || numeralValue(endMonth) !== monthOf(to)) return null
  return [parseDay(day, 0), parseDay(endDay, 1)]
}

/** 12日植树, 职代会（20—22日）: days whose month is in a heading or another column. Not 3日游. */
const BARE_DAYS =
  /(?:^|[（(\t|]\s?)(\d{1,2})[日号號]?(?:\s?[-—–~～至]\s?(\d{1,2}))?[日号號](?![游遊内內楼樓前]|文件?)/u

/** The days that an item of one month implies without a `time`. */
function impliedDays(
  { quote, task, part, recurrence }: MonthlyItem,
  month: MonthIndex,
): [number, number] | null {
  if (recurrence !== null) return null
  const [, first, last = first] = BARE_DAYS.exec(narrow(quote)) ?? []
  if (first !== undefined) return Number(last) > 31 ? null : [Number(first), Number(last)]
  const day = part === null ? holidayIn(task, monthOf(month)) : null
  return day === null ? null : [day, day]
}

/** The runs of consecutive months. */
export function monthRuns(months: readonly MonthIndex[]): MonthRange[] {
  const sorted = months.toSorted((a, b) => a - b)
  const runs = splitRuns(sorted, (next, last) => next - last <= 1)
  return runs.map((run) => ({ from: run[0], to: run.at(-1) ?? run[0] }))
}

/** Nothing is scheduled for longer, so that a mistyped year cannot give thousands of repeats. */
export const MAX_SCHEDULED_MONTHS = 60

/** One span for each run of consecutive months, between the item's `from` and `to` if it has them. */
export function itemSpans(item: MonthlyItem, range: MonthRange): DaySpan[] {
  const { months, quote, from, to } = item
  if (from === undefined || to === undefined)
    return narrowedRuns(
      item,
      months.map((one) => placeMonth(one, range, quote)),
    )
  const [first, last] = [parseDate(from), parseDate(to)]
  const limit = first.month + MAX_SCHEDULED_MONTHS - 1
  if (months.length % 12 === 0) return [{ first, last: last.month > limit ? clampDay(limit, 31) : last }]
  const between = months
    .filter((one) => one !== monthOf(last.month))
    .map((one) => placeMonth(one, { from: first.month, to: last.month }, quote))
  return narrowedRuns(item, [first.month, ...between, last.month]).map((span) => ({
    first: span.first.month === first.month ? first : span.first,
    last: span.last.month === last.month ? last : span.last,
  }))
}

/** The runs of an item's months, narrowed to the stated days or third of the month. */
function narrowedRuns(item: MonthlyItem, placed: readonly MonthIndex[]): DaySpan[] {
  const { months, part, time, fixed } = item
  return monthRuns(placed).map((run) => {
    const days = fixed.includes('part')
      ? null
      : ((time === null ? null : statedDays(time, run)) ??
        (months.length === 1 ? impliedDays(item, run.from) : null))
    const stated = days === null || days.includes(0) ? null : daySpan(run, days)
    if (stated !== null && dayNumber(stated.first) <= dayNumber(stated.last)) return stated
    return daySpan(run, part !== null && run.from === run.to ? PART_DAYS[part] : WHOLE_MONTH)
  })
}

/** The last day on which a goal is on time; null without a deadline. */
export function dueDay({ deadline, quote, time, to }: Goal, range: MonthRange): Day | null {
  if (to !== undefined) return parseDate(to)
  if (deadline === null) return null
  const { month, part } = deadline
  if (part === 'first-half' || part === 'second-half' || part === 'year-end')
    return clampDay(
      placeMonth(month ?? (part === 'first-half' ? 6 : 12), { ...range, to: Infinity }, quote),
      31,
    )
  if (month === null) return null
  const index = placeMonth(month, range, `${time ?? ''} ${quote}`)
  const stated = time === undefined ? null : statedDays(time, { from: index, to: index })
  return clampDay(index, stated?.[1] || (part === null ? 31 : PART_DAYS[part][1]))
}
