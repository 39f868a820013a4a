/** Groups the tokens of a time into dates, and gives each what it shares with its neighbours: 3—5月, 4–6 June. */
import type { Span } from '../../text/clauses.ts'
import { pattern, withFlags } from '../../text/patterns.ts'
import { ENGLISH_MONTH } from './months.ts'
import type { DateParts, TimeToken } from './rules.ts'

export type ListedDate = DateParts & {
  /** It ends a range that the date before it starts. */
  endsRange?: true
  /** Its month follows its day, or its year its month, and so covers earlier dates: 4 and 6 June 2028. */
  sharesMonth?: true
  sharesYear?: true
}

/** Null if a date has one part twice, or a range or a list lacks an end. */
function group(tokens: readonly (TimeToken & Span)[], text: string): ListedDate[] | null {
  let last: ListedDate = {}
  const dates = [last]
  let opener: TimeToken['role']
  for (const { date, role, start, end } of tokens) {
    if (role === 'from' || role === 'between') opener = role
    if (role === 'range' || role === 'list') {
      const isRange = role === 'range' || opener === 'between'
      if (isRange && last.endsRange) return null
      dates.push((last = isRange ? { endsRange: true } : {}))
      if (isRange) opener = undefined
    }
    if (date === undefined) continue
    if (date.clock !== undefined && /[-–]|to/u.test(date.clock)) opener = undefined
    const [month = 0, ...more] = date.months ?? []
    const isChinese = /[月份]/u.test(text.charAt(end - 1))
    // 下半年9月
    if (more.length === 0 && last.months?.[1] && last.months.includes(month) && !last.part) delete last.months
    // 七八月, 3月6月9月
    else if (
      isChinese &&
      !/[（(]/u.test(text.slice(0, start)) &&
      (last.number === undefined ? (last.months?.at(-1) ?? month) < month : last.number === month - 1)
    )
      dates.push((last = {}))
    if (Object.keys(date).some((part) => part in last)) return null
    if (date.months && (last.day ?? last.number ?? last.part) !== undefined) {
      if (isChinese) return null
      last.sharesMonth = true
    }
    if (date.year && (last.months ?? last.day ?? last.number)) last.sharesYear = true
    Object.assign(last, date)
  }
  return opener === undefined ? dates : null
}

/** 二季度末 is the end of June, and the end of 2028 that of its December. */
function narrowToPart(date: ListedDate): void {
  const { part, months, year } = date
  if (part === undefined) return
  if (months === undefined && year !== undefined) {
    date.months = [{ early: 1, mid: 6, late: 12 }[part]]
    delete date.part
  } else if (months !== undefined && months.length > 1) {
    const at = { early: 0, mid: Math.floor(months.length / 2), late: months.length - 1 }[part]
    date.months = months.slice(at, at + 1)
  }
}

/** Whether a date says something, and gives its day in only one way. */
function isCoherent({
  year,
  months,
  part,
  day,
  nth,
  lunar,
  weekday,
  clock,
  isAllYear,
  isYearEnd,
  qualifier,
}: ListedDate): boolean {
  const days = [part, day, nth, lunar, isAllYear, isYearEnd].filter((one) => one !== undefined).length
  const hasHour = (weekday ?? clock) !== undefined
  if (days > 1 || day === 0 || (day ?? 0) > 31) return false
  if (months)
    return (
      !lunar &&
      !isAllYear &&
      months.every((one) => one >= 1 && one <= 12) &&
      (months.length === 1 || days === 0)
    )
  if (lunar || isAllYear) return true
  // 2028年前 may or may not include that year, 第二周 is a school's week, and 5日内 is a duration.
  if (year) return year !== 'any' && days === 0 && !hasHour && (qualifier ?? 'during') === 'during'
  return nth === undefined && (hasHour || (days > 0 && qualifier !== 'during'))
}

const NAMES_MONTH = withFlags('i', pattern`\b${ENGLISH_MONTH}`)
const QUARTER = /季|\bQ\d|quarter/iu

/** Null unless every token has its place. */
export function dateListOf(tokens: readonly (TimeToken & Span)[], text: string): ListedDate[] | null {
  const dates = group(tokens, text)
  if (dates === null) return null
  for (const [at, date] of dates.entries()) {
    const previous = dates[at - 1]
    const next = dates.slice(at + 1).find(({ months, day }) => months ?? day)
    if (date.number !== undefined) {
      if (date.day !== undefined) return null
      if (date.months ?? previous?.day ?? next?.sharesMonth ?? (next && !next.months)) date.day = date.number
      else if ((date.weekday ?? date.clock ?? date.part ?? date.qualifier) !== undefined) return null
      // Beside a month's name, a figure is never another month: Oct-27, 2 to October.
      else if (NAMES_MONTH.test(text)) return null
      else if (!QUARTER.test(text)) date.months = [date.number]
      // 二、四季度 and Q1-3 count quarters, but only the first are sure to start in January.
      else if (text.includes('月') || !text.includes('季')) return null
      else date.months = [2, 1, 0].map((back) => 3 * (date.number ?? 0) - back)
      delete date.number
    }
    const named = dates.slice(at + 1).find(({ months }) => months)
    const shared = named?.sharesMonth ? named.months : previous?.months
    // 6月，15日前 is one date, and no list of a month and its day.
    if (
      date.day &&
      !date.months &&
      !named?.sharesMonth &&
      previous?.months &&
      !(previous.day ?? previous.part)
    )
      return null
    if (shared && (!date.year || date.sharesYear) && (date.day ?? date.part ?? date.nth))
      date.months ??= shared
    narrowToPart(date)
  }
  const kinds = new Set(
    dates.map((date) => ((date.months ?? date.lunar) ? 'month' : isWholeYear(date) ? 'year' : 'day')),
  )
  return kinds.size === 1 && dates.every(isCoherent) ? dates : null
}

/** 全年, 2028年. */
export const isWholeYear = ({ months, lunar, year, isAllYear }: DateParts): boolean =>
  (months ?? lunar) === undefined && (year ?? isAllYear) !== undefined
