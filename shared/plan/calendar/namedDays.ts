/** The days that a monthly, quarterly or half-yearly item names: 每月5日、20日, 每季度最后一个工作日. */
import { narrow, numeralValue } from '../numbering/numerals.ts'
import type { Every, MonthlyItem } from '../plan.ts'
import { daysInMonth, type MonthIndex, weekdayOf } from './days.ts'
import { DATE_NUMERAL, PART_DAYS } from './spans.ts'

/** `in` gives its first and last day in a month, or null if the month has none, such as a fifth Friday. */
type NamedDay = { isFromEnd: boolean; in: (month: MonthIndex) => readonly [number, number] | null }
/** `month` counts from the start of the quarter or half-year, or from its end if negative. */
export type NamedDays = { days: NamedDay[]; month: number | null }
type Item = Pick<MonthlyItem, 'recurrence' | 'task' | 'quote' | 'fixed'>

export const MONTH_INTERVALS: Partial<Record<Every, number>> = {
  month: 1,
  '2months': 2,
  quarter: 3,
  'half-year': 6,
}

const WEEKDAYS = '一二三四五六日'
const AND = '(?:以及|[、和及与/&])'
const ORDINAL = `(?:(?:倒数)?第${DATE_NUMERAL}个?|最后一?个?|首个)`
/** 第一、三个, 第一个和最后一个. */
const ORDINALS = `(${ORDINAL}(?:${AND}(?:${ORDINAL}|${DATE_NUMERAL}个?))*)`
const WEEKDAY = `[${WEEKDAYS}天](?![次期场回个])`

const SPELLINGS: readonly [RegExp, string][] = [
  [/\s*\b(?:and|&)\b\s*/gu, '和'],
  [/\b(\d+)(?:st|nd|rd|th)\b(?![\w 和]*day)/gu, '$1日'],
  [/\b(\d)(?:st|nd|rd|th)\b/gu, '第$1个'],
  ...['first', 'second', 'third', 'fourth'].map((name, index): [RegExp, string] => [
    new RegExp(`\\b${name}\\b(?=[\\w 和]*day)`, 'gu'),
    `第${index + 1}个`,
  ]),
  [/\blast\b(?=[\w ]*day)/gu, '最后一个'],
  ...['mon', 'tues', 'wednes', 'thurs', 'fri', 'satur', 'sun'].map((name, index): [RegExp, string] => [
    new RegExp(`\\b${name}days?\\b`, 'gu'),
    `周${WEEKDAYS.charAt(index)}`,
  ]),
  [/\b(?:working |business |work)day\b/gu, '工作日'],
  [/(?<=个 )day\b/gu, '天'],
  [/\bend of(?= (?:each|every))/gu, '末'],
  [/\bthe\b|\s/gu, ''],
  [/星期|[礼禮]拜|週/gu, '周'],
  [/[号號]/gu, '日'],
  [/個/gu, '个'],
  [/後/gu, '后'],
  [/數/gu, '数'],
  [/與/gu, '与'],
  [/於/gu, '于'],
  [/內/gu, '内'],
  // A comma between two days does not end the clause.
  [/(?<=\d日?)[，,](?=\d{1,2}[日、])/gu, '、'],
]
const plain = (text: string): string =>
  SPELLINGS.reduce((now, [from, to]) => now.replace(from, to), narrow(text).toLowerCase())

/** 第二 is 2, 最后 is -1 and 倒数第二 is -2. */
const numbersOf = (list: string): number[] =>
  list.split(new RegExp(AND, 'u')).map((one) => {
    const value = numeralValue(new RegExp(DATE_NUMERAL, 'u').exec(one)?.[0] ?? '一') ?? 0
    return /最后|倒数|末/u.test(one) ? -value : value
  })

export const daysOnWeekdays = (month: MonthIndex, weekdays: readonly number[]): number[] =>
  Array.from({ length: daysInMonth(month) }, (_, index) => index + 1).filter((day) =>
    weekdays.includes(weekdayOf({ month, day })),
  )

const nth = (number: number, weekdays: readonly number[]): NamedDay => ({
  isFromEnd: number < 0,
  in: (month) => {
    const day = daysOnWeekdays(month, weekdays).at(number < 0 ? number : number - 1)
    return day === undefined ? null : [day, day]
  },
})

/** A day that the month lacks is its last. Negative days count from the end. */
const between = (first: number, last: number, isFromEnd = first < 0): NamedDay => ({
  isFromEnd,
  in: (month) => {
    const length = daysInMonth(month)
    const place = (day: number): number => (day < 0 ? length + 1 + day : Math.min(day, length))
    return [place(first), place(last)]
  },
})

/** Public holidays are announced a year at a time, so they are not known here. */
const WORKDAYS = [0, 1, 2, 3, 4]
const isDate = (day: number): boolean => day >= 1 && day <= 31

const FORMS: readonly [string, (first: string, second: string) => NamedDay[]][] = [
  [
    `${ORDINALS}(?:周的?(?=周))?(周${WEEKDAY}(?:${AND}周?${WEEKDAY})*)`,
    (ordinals, names) =>
      numbersOf(ordinals).flatMap((number) =>
        WEEKDAYS.split('').flatMap((name, day) =>
          names.replace('天', '日').includes(name) ? nth(number, [day]) : [],
        ),
      ),
  ],
  [`${ORDINALS}工作日`, (ordinals) => numbersOf(ordinals).map((number) => nth(number, WORKDAYS))],
  [`(${DATE_NUMERAL})个工作日[内前]`, (count) => numbersOf(count).map((number) => nth(number, WORKDAYS))],
  [
    `${ORDINALS}周(?!末)`,
    (ordinals) =>
      numbersOf(ordinals).map((week) =>
        week < 0 ? between(7 * week, 7 * week + 6) : between(7 * week - 6, 7 * week),
      ),
  ],
  [`${ORDINALS}[天日]`, (ordinals) => numbersOf(ordinals).map((day) => between(day, day))],
  [
    `(${DATE_NUMERAL})日?[-—–~～至到]+(${DATE_NUMERAL})日`,
    (from, to) => {
      const [first = 0, last = 0] = numbersOf(`${from}、${to}`)
      return isDate(first) && isDate(last) && first <= last ? [between(first, last)] : []
    },
  ],
  [
    `(${DATE_NUMERAL}(?:${AND}${DATE_NUMERAL})*)日(?![游遊])`,
    (list) => (numbersOf(list).every(isDate) ? numbersOf(list).map((day) => between(day, day)) : []),
  ],
  ['(?:月|季度?)?[底末](?![位尾])', () => [between(-1, -1)]],
  ['上旬|(?:月|季度?)?初(?![步中级級审審一二三四五六七八九十])', () => [between(...PART_DAYS.early)]],
  ['中旬|月中', () => [between(...PART_DAYS.mid)]],
  ['下旬', () => [between(...PART_DAYS.late, true)]],
]
const ENTRIES = FORMS.map(([form, read]) => ({
  form: new RegExp(`^(?:${AND}(?:每月)?)?(?:${form})`, 'u'),
  read,
}))

const INTERVAL = /^.*?(?:月|季度?|半年度?|学期|學期|周)(?:[一1两兩二2三3]次)?(?:的|固定|定期|定)*[于在]?/u
const MONTH_OF_PERIOD = new RegExp(`^(首|末|${ORDINAL})月的?`, 'u')
/** Where the days may appear if not straight after the frequency: 每月召开例会（5日、20日）, on the 5th of each month. */
const LATER = /[（(于]|定在|(?:on|by|at)(?=[\d第最末])/u
const DAY_WORDS = new RegExp(
  `^(?:${AND}|[-—–~～至到])?(?:[农農阴陰][历曆]|初[一二三四五六七八九十]|逢|[单單双雙][日周]|倒数|最后|首个|(?:第|[前后])${DATE_NUMERAL}[个周天日]|\\d+(?:日(?![游遊])|[-—–~～至、]\\d+日))`,
  'u',
)
const SEVERAL_TIMES = /^[^\d一每]{0,8}?([2-4两兩二三四])[次期场場回]/u

function daysAt(text: string): { days: NamedDay[]; rest: string } {
  for (const { form, read } of ENTRIES) {
    const [whole, first = '', second = ''] = form.exec(text) ?? []
    const days = whole === undefined ? [] : read(first, second)
    if (whole === undefined || days.length === 0) continue
    const more = daysAt(text.slice(whole.length))
    return { days: [...days, ...more.days], rest: more.rest }
  }
  return { days: [], rest: text }
}

function readClause(
  clause: string,
  every: Every,
  frequency: string,
  daysLead: boolean,
): NamedDays | 'unread' | null {
  // The days of "first and third Tuesday of the month" come first.
  const after = clause.slice(clause.indexOf(frequency)).replace(daysLead ? '' : INTERVAL, '')
  const interval = MONTH_INTERVALS[every]
  if (interval === undefined) return every === 'week' && /^(?:最后|第.个)/u.test(after) ? 'unread' : null
  // Terms have no fixed dates.
  if (/[学學]期/u.test(frequency))
    return /^(?:[学學]?期)?末/u.test(after) || DAY_WORDS.test(after) ? 'unread' : null
  const [selector = '', ordinal] = (interval > 2 && MONTH_OF_PERIOD.exec(after)) || []
  const month = ordinal === undefined ? null : (numbersOf(ordinal)[0] ?? null)
  const next = daysAt(after.slice(selector.length))
  const later = next.days.length > 0 ? undefined : clause.split(LATER).slice(1).map(daysAt)
  const { days, rest } = later?.find((one) => one.days.length > 0) ?? next
  if (DAY_WORDS.test(rest) || Math.abs(month ?? 0) > interval) return 'unread'
  if (days.length > 0) return { days, month }
  if (month !== null) return { days: [between(1, 31)], month }
  return every === 'month' && SEVERAL_TIMES.test(after) ? 'unread' : null
}

/** Null if the item names no days, and `unread` if it names some, or a number of them, that no calendar rule gives. */
export function namedDays({ recurrence, task, quote, fixed }: Item): NamedDays | 'unread' | null {
  if (recurrence === null) return null
  const frequency = plain(recurrence.text)
  // The task may have lost a clause that gave only the days.
  const clauses = plain(fixed.includes('recurrence') ? '' : `${task}。${quote}`).split(/[，,。；;|]/u)
  const found = [...clauses.filter((one) => one.includes(frequency)), frequency].map((clause) =>
    readClause(
      clause,
      recurrence.every,
      frequency,
      recurrence.times !== undefined && frequency.startsWith('第'),
    ),
  )
  return found.find((one) => one !== null) ?? null
}

/** How often an item is due in each of its intervals. */
export function timesPerInterval(item: Item): number {
  if (item.recurrence?.times) return item.recurrence.times
  const named = namedDays(item)
  return named === null || named === 'unread' ? 1 : named.days.length
}
