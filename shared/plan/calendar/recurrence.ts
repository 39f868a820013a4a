import { numeralValue } from '../numbering/numerals.ts'
import type { MonthlyItem } from '../plan.ts'
import {
  type Day,
  dayNumber,
  daysInMonth,
  type DaySpan,
  findDay,
  isoDate,
  monthOf,
  nextDay,
  weekdayOf,
} from './days.ts'
import { MONTH_INTERVALS, namedDays } from './namedDays.ts'
import { daySpan, DATE_NUMERAL, PART_DAYS } from './spans.ts'

/** An RRULE without its end, and a test for its first day. `isExact` is false where the text names no day. */
type Pattern = { rule: string; startsOn: (day: Day) => boolean; isExact: boolean }

const WEEKDAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday']
const CHINESE_WEEKDAYS = '一二三四五六日'

const byDay = (weekdays: readonly number[], ordinal: number | '' = ''): string =>
  `BYDAY=${weekdays.map((day) => `${ordinal}${WEEKDAYS[day]?.slice(0, 2).toUpperCase()}`).join(',')}`

/** 每周三、五, 周一至周五, on Fridays; but not 每周一次. */
function weekdaysIn(text: string): number[] {
  const phrase =
    /(?:周|週|星期|礼拜)(?:[、和至到]?(?:周|週|星期)?[一二三四五六日天末](?![次期场場回个個节節]))+/u.exec(
      text,
    )
  const names = (phrase?.[0] ?? '')
    .replace(/周|週|星期/gu, '')
    .replace('天', '日')
    .replace('末', '六日')
    .replace(/(.)[至到](.)/u, (_, from: string, to: string) =>
      CHINESE_WEEKDAYS.slice(CHINESE_WEEKDAYS.indexOf(from), CHINESE_WEEKDAYS.indexOf(to) + 1),
    )
  return WEEKDAYS.flatMap((name, day) =>
    names.includes(CHINESE_WEEKDAYS.charAt(day)) || text.includes(name) ? [day] : [],
  )
}

function weekly(text: string, interval: number): Pattern {
  const stated = weekdaysIn(text)
  const weekdays = stated.length > 0 ? stated : [0]
  return {
    rule: `FREQ=WEEKLY;INTERVAL=${interval};${byDay(weekdays)}`,
    startsOn: (day) => weekdays.includes(weekdayOf(day)),
    // Which weeks are 双周 depends on a school's own calendar.
    isExact: stated.length > 0 && interval === 1,
  }
}

/** Which of a month's weekdays is meant: 2 for 第二个周六, -1 for the last, 0 if unstated. */
function ordinalIn(text: string): number {
  if (/最[后後]一|last \w+day/u.test(text)) return -1
  return (
    [/第一|first \w+day/u, /第二|second \w+day/u, /第三|third \w+day/u, /第四|fourth \w+day/u].findIndex(
      (name) => name.test(text),
    ) + 1
  )
}

function dayOfMonth(text: string, part: MonthlyItem['part']): Pattern {
  const [weekdays, ordinal] = [weekdaysIn(text), ordinalIn(text)]
  if (weekdays.length > 0 && ordinal !== 0) {
    const isInWeek = ({ month, day }: Day): boolean =>
      ordinal < 0 ? day + 7 > daysInMonth(month) : Math.ceil(day / 7) === ordinal
    return {
      rule: byDay(weekdays, ordinal),
      startsOn: (day) => isInWeek(day) && weekdays.includes(weekdayOf(day)),
      isExact: true,
    }
  }
  const numeral = new RegExp(`月的?(${DATE_NUMERAL})[日号號]`, 'u').exec(text)?.[1]
  const stated = numeral === undefined ? null : numeralValue(numeral)
  if (stated === 31 || /[月季度期][末底]/u.test(text))
    return { rule: 'BYMONTHDAY=-1', startsOn: ({ month, day }) => day === daysInMonth(month), isExact: true }
  const date = stated ?? PART_DAYS[part ?? 'early'][0]
  return { rule: `BYMONTHDAY=${date}`, startsOn: ({ day }) => day === date, isExact: stated !== null }
}

function isDueMonth(text: string, month: number): boolean {
  if (/[双雙]月/u.test(text)) return month % 2 === 0
  if (/[单單]月/u.test(text)) return month % 2 === 1
  return !/季度?[末底]/u.test(text) || month % 3 === 0
}

function patternOf({ recurrence, task, months, part, fixed }: MonthlyItem): Pattern | null {
  if (recurrence === null || recurrence.times === null) return null
  const { every } = recurrence
  // The frequency's clause may go on to name the day: 每月15日.
  const clause = task.split(/[，,。；;]/u).find((one) => one.includes(recurrence.text))
  const text = fixed.includes('recurrence') ? recurrence.text : (clause ?? recurrence.text)
  if (every === 'day')
    return /至/u.test(text) && weekdaysIn(text).length > 1
      ? weekly(text, 1)
      : { rule: 'FREQ=DAILY', startsOn: () => true, isExact: true }
  if (every === 'week' || every === '2weeks') return weekly(text, every === 'week' ? 1 : 2)
  const interval = MONTH_INTERVALS[every]
  // Named months already say when a rarer task is due, and semesters have no fixed dates.
  if (interval === undefined || (interval > 1 && months.length > 0) || /[学學]期/u.test(recurrence.text))
    return null
  const { rule, startsOn, isExact } = dayOfMonth(text, part)
  return {
    rule: `FREQ=MONTHLY;INTERVAL=${interval};${rule}`,
    startsOn: (day) => startsOn(day) && isDueMonth(text, monthOf(day.month)),
    isExact,
  }
}

/** An item's first occurrence within `span` and its RRULE (RFC 5545 3.3.10); null where no rule fits. */
export function recurrenceOf(
  item: MonthlyItem,
  span: DaySpan,
): { first: Day; rule: string; isExact: boolean } | null {
  const pattern = patternOf(item)
  const first = pattern === null ? null : findDay(span, pattern.startsOn)
  if (pattern === null || first === null) return null
  return {
    first,
    rule: `RRULE:${pattern.rule};UNTIL=${isoDate(span.last).replaceAll('-', '')}`,
    isExact: pattern.isExact,
  }
}

/** The repeats on the days that an item names, which one rule often cannot give. Null if it names none in `span`. */
export function namedRepeats(item: MonthlyItem, { first, last }: DaySpan): DaySpan[] | null {
  const named = namedDays(item)
  const interval = item.recurrence && MONTH_INTERVALS[item.recurrence.every]
  if (named === null || named === 'unread' || !interval || (interval > 1 && item.months.length > 0))
    return null
  const text = item.recurrence?.text ?? ''
  const isDue = (month: number, isFromEnd: boolean): boolean => {
    if (interval === 2)
      return /[单單双雙]月/u.test(text) ? isDueMonth(text, monthOf(month)) : (month - first.month) % 2 === 0
    const ordinal = named.month ?? (isFromEnd ? -1 : 1)
    return month % interval === (ordinal < 0 ? interval + ordinal : ordinal - 1)
  }
  const repeats = new Map<number, DaySpan>()
  for (let { month } = first; month <= last.month; month++)
    for (const one of named.days) {
      const days = isDue(month, one.isFromEnd) ? one.in(month) : null
      const repeat = days && daySpan({ from: month, to: month }, days)
      if (repeat && dayNumber(repeat.last) >= dayNumber(first) && dayNumber(repeat.first) <= dayNumber(last))
        repeats.set(dayNumber(repeat.first), repeat)
    }
  return repeats.size > 0 ? [...repeats].sort(([a], [b]) => a - b).map(([, repeat]) => repeat) : null
}

/** Weeks begin on Monday, as in an RRULE. */
const weekOf = (day: Day): number => Math.floor((dayNumber(day) + 2) / 7)

/**
 * The repeats of `recurrenceOf`, each beginning on the day that its rule gives. Where the text names no day, a repeat
 * lasts until the next one, or to the end of its third of the month.
 */
export function expandRecurrence(item: MonthlyItem, span: DaySpan): DaySpan[] | null {
  const pattern = patternOf(item)
  const start = pattern && findDay(span, pattern.startsOn)
  if (pattern === null || start === null || item.recurrence === null) return null
  const { every } = item.recurrence
  const months = MONTH_INTERVALS[every]
  const isInCycle = (day: Day): boolean =>
    every === '2weeks'
      ? (weekOf(day) - weekOf(start)) % 2 === 0
      : (day.month - start.month) % (months ?? 1) === 0
  const third = months !== undefined && item.part !== null ? PART_DAYS[item.part] : null
  const repeats: DaySpan[] = []
  for (let day = start; dayNumber(day) <= dayNumber(span.last); day = nextDay(day)) {
    if (pattern.startsOn(day) && isInCycle(day)) repeats.push({ first: day, last: day })
    const current = repeats.at(-1)
    if (current !== undefined && !pattern.isExact) current.last = day
  }
  if (pattern.isExact || third === null) return repeats
  return repeats.map(({ first: { month } }) => daySpan({ from: month, to: month }, third))
}
