/** Days that do not exist, and weekdays that do not fit their date. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { daysInMonth, monthIndex, weekdayOf } from '#shared/plan/calendar/days.ts'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { printChinese, numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { Period } from '#shared/plan/plan.ts'
import { pattern, withFlags } from '../reader/text.ts'
import { type ProofHit, matchableText, rangeOfMatch, type ProofRule } from './rule.ts'

const NUMBER = '\\d{1,2}|[一二三四五六七八九十]{1,3}'
const WEEKDAYS = '一二三四五六日'
const ENGLISH_MONTH = `(?<name>${ENGLISH_MONTHS.join('|')})`

const DATES = [
  pattern`(?:(?<year>\d{4,6}|2\d\d)\s?年\s?)?(?<![\d一二三四五六七八九十])(?<month>${NUMBER})\s?月\s?
    (?:(?:${NUMBER})\s?[日号]?\s?[-—–~～至到]{1,2}\s?)?(?<day>${NUMBER})\s?[日号](?![楼线馆文])
    (?:\s?[（(，,]?\s?(?:星期|周|礼拜)(?<weekday>[${WEEKDAYS}天])(?![次个期名至到、]))?`,
  pattern`(?<![\w./-])(?<year>20\d{2,3})(?<mark>[-./])(?<month>0?[1-9]|1[0-2])\k<mark>(?<day>\d{1,2})(?![\d月]|[./-]\d)`,
  pattern`\b${ENGLISH_MONTH} (?<day>\d{1,2})(?:st|nd|rd|th)?\b(?![:%.,]?\d)(?:, (?<year>\d{4}))?`,
  pattern`(?<![\d:.,])\b(?<day>\d{1,2})(?:st|nd|rd|th)? ${ENGLISH_MONTH}\b(?: (?<year>\d{4}))?`,
].map((date) => withFlags('g', date))

/** The lunar calendar has other months, and another year has other weekdays. */
const OTHER_CALENDAR = /(?:[农阴旧]历|闰)\S{0,5}$/u
const OTHER_YEAR = /[去明上前次下来]一?年|[xX×]年/u

const datesIn = memoizeWeak((block: Block): RegExpExecArray[] => {
  const text = matchableText(block)
  return DATES.flatMap((date) => [...text.matchAll(date)]).filter(
    ({ index }) => !OTHER_CALENDAR.test(text.slice(Math.max(0, index - 8), index)),
  )
})

/** The year in which the plan's period has this month, if it has it once. */
function yearIn({ from, to }: Period, month: number): number | null {
  if (from === null || to === null) return null
  const first = Number(from.slice(0, 4))
  const years = [first, first + 1].filter((year) => {
    const candidate = `${year}-${String(month).padStart(2, '0')}`
    return from <= candidate && candidate <= to
  })
  return years.length === 1 ? (years[0] ?? null) : null
}

const LEAP_YEAR = 2028

function faultOf(block: Block, match: RegExpExecArray, period: Period): Omit<ProofHit, 'block'> | null {
  const {
    year: writtenYear,
    month: writtenMonth = '',
    name,
    day: writtenDay = '',
    weekday,
  } = match.groups ?? {}
  const month = name ? ENGLISH_MONTHS.findIndex((one) => one === name) + 1 : numeralValue(writtenMonth)
  const day = numeralValue(writtenDay)
  if (month === null || day === null) return null
  const range = rangeOfMatch(match)
  const written = block.text.slice(range.start, range.end)
  const isMistyped = writtenYear !== undefined && writtenYear.length !== 4
  if (isMistyped || month < 1 || month > 12 || day < 1) return { kind: 'no-such-day', ...range }
  const isOtherYear = OTHER_YEAR.test(matchableText(block).slice(Math.max(0, range.start - 10), range.start))
  const year = writtenYear ? Number(writtenYear) : isOtherYear ? null : yearIn(period, month)
  const last = daysInMonth(monthIndex(year ?? LEAP_YEAR, month))
  if (day > last) {
    const at =
      name && !/^[A-Z]/u.test(written) ? 0 : name ? name.length + 1 : match[0].lastIndexOf(writtenDay)
    const right = /\d/u.test(writtenDay) ? String(last) : printChinese(last)
    // Only a day just past the end probably means the month's last.
    const replacement =
      day > 31 ? undefined : written.slice(0, at) + right + written.slice(at + writtenDay.length)
    return { kind: 'no-such-day', ...range, replacement }
  }
  if (weekday === undefined || year === null) return null
  const right = WEEKDAYS.charAt(weekdayOf({ month: monthIndex(year, month), day }))
  if (right === weekday.replace('天', '日')) return null
  return { kind: 'weekday', ...range, replacement: written.slice(0, -1) + right, detail: String(year) }
}

export const days: ProofRule = ({ plan, blocks }) =>
  blocks.flatMap((block) =>
    datesIn(block).flatMap((match) => {
      const fault = faultOf(block, match, plan.period)
      return fault === null ? [] : [{ ...fault, block }]
    }),
  )
