import type { Part } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import { MONTH, monthOf } from '../values/time/months.ts'
import { type DateOrder, numericDates } from '../values/time/numericDates.ts'
import { FULL_YEAR, twoDigits } from '../values/time/years.ts'

/** English dates. Month names must be capitalised, so that "may" and "march" stay verbs. */

/** A month phrase in a text: 三月份, 7月8月, March to June, with the part of the month. Offsets are UTF-16. */
export type MonthPhrase = Span & { months: number[]; part: Part | null; time: string | null }

const DAY = /(\d{1,2})(?:st|nd|rd|th)?/u
const ANY_DAY = /(?:3[01]|[12]\d|0?[1-9])(?:st|nd|rd|th|\b)(?!%|[:.,]\d|\s?[ap]\.?m\b)/u
/** March, June and September. */
const LIST = /\s?(?:, and|,|\/|&|and|or)\s?/u
const RANGE = /\s?(?:--?|–|—|to|through|until)\s?/u
const WEEKDAY_NAME = /(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs?)?|Fri|Sat(?:ur)?|Sun)(?:day)?\.?,? /u
/** 12, 22nd – 24th, 3 and 4. */
const DAYS = pattern`${ANY_DAY}(?:(?:${RANGE}| (?:and|&) )${WEEKDAY_NAME}?${ANY_DAY})?`
const PART =
  /[Ee]arly|[Mm]id|[Ll]ate|(?:[Tt]he )?[Bb]eginning of|(?:[Tt]he )?[Mm]iddle of|(?:[Tt]he )?[Ee]nd of/u
/** One month, with its days and year: Friday 4th of June 2027, mid-March, June 4–6. */
const ONE_DATE = withFlags(
  'g',
  pattern`
    (?:\b(${PART})[- ])?\b${WEEKDAY_NAME}?(?:(?:the )?(?<![\d.:/£$€])(${DAYS}) (?:of )?)?(${MONTH})
    (?:(?<!\d(?:st|nd|rd|th)? (?:of )?[A-Za-z.]+) (${DAYS})(?! ${MONTH}))?(?:,? ${FULL_YEAR}(?!\d))?`,
)
const JOIN = pattern`^(?:(${RANGE})|${LIST})$`
const BEFORE_A_MONTH = words`in by of during until till before after from to through for and or & since next this every each`
/** Context that makes May a month, since the verb is also capitalised at the start of a sentence. */
const MAY_BEFORE = withFlags('i', pattern`(?:\b${BEFORE_A_MONTH}|early|late|mid|[-–/(|,])\s?$`)
const MAY_AFTER = pattern`^(?:\s{2}|\t|\s*(?:$|[:：;|,.()\d–—-])|${[RANGE, LIST]}${MONTH})`

const partOf = (word: string | undefined): Part | null => {
  if (word === undefined) return null
  return /early|begin/iu.test(word) ? 'early' : /mid/iu.test(word) ? 'mid' : 'late'
}

function namedDates(text: string): MonthPhrase[] {
  return [...text.matchAll(ONE_DATE)].flatMap((match) => {
    const [phrase, partWord, dayBefore, name = '', dayAfter] = match
    const [start, end] = [match.index, match.index + phrase.length]
    const isVerbOrName =
      /^may$/iu.test(phrase) &&
      !MAY_BEFORE.test(text.slice(Math.max(0, start - 8), start)) &&
      !MAY_AFTER.test(text.slice(end, end + 20))
    const time = (dayBefore ?? dayAfter) === undefined ? null : phrase.replace(/^the /u, '')
    return isVerbOrName ? [] : { start, end, months: [monthOf(name)], part: partOf(partWord), time }
  })
}

/** The month phrases of an English text. A range or a list of dates is one phrase. */
export function englishMonths(text: string, order: DateOrder | null = null): MonthPhrase[] {
  const numeric = /\p{Script=Han}/u.test(text) ? [] : numericDates(text, order)
  const dates = numeric.flatMap(({ start, end, month, spelled }) =>
    spelled === null ? [] : { start, end, months: [month], part: null, time: spelled },
  )
  const found: MonthPhrase[] = []
  for (const date of [...namedDates(text), ...dates].toSorted((a, b) => a.start - b.start)) {
    const last = found.at(-1)
    const join = last && JOIN.exec(text.slice(last.end, date.start))
    if (!last || !join) {
      found.push(date)
      continue
    }
    const isRange =
      join[1] !== undefined || /between $/iu.test(text.slice(Math.max(0, last.start - 8), last.start))
    const between = isRange ? monthsBetween(last.months.at(-1) ?? 0, date.months[0] ?? 0) : []
    last.months = [...new Set([...last.months, ...between, ...date.months])]
    last.time = last.time && date.time && `${last.time}${join[0]}${date.time}`
    last.part = null
    last.end = date.end
  }
  return found
}

/** The months strictly between two months, wrapping around the end of the year. */
export function monthsBetween(from: number, to: number): number[] {
  const count = (to - from + 12) % 12
  return Array.from({ length: Math.max(0, count - 1) }, (_, index) => ((from + index) % 12) + 1)
}

const PERIOD_END = pattern`(?:${ANY_DAY} )?(${MONTH})(?: ${ANY_DAY})?,? (${FULL_YEAR})`
const PERIOD = pattern`(?:${ANY_DAY} )?(${MONTH})(?: ${ANY_DAY})?(?:,? (${FULL_YEAR}))?${RANGE}${PERIOD_END}`
const DATE = pattern`^[^\d]{0,50}?(?:${DAY} (${MONTH})|(${MONTH}) ${DAY}),? (${FULL_YEAR})\.?$`

const MIN_PERIOD_MONTHS = 5

/** A period with both ends given: April 2025 – March 2026. */
export function englishPeriod(text: string): { from: string; to: string; text: string } | null {
  const [whole, first, from, last, to] = PERIOD.exec(text) ?? []
  if (whole === undefined || first === undefined || last === undefined) return null
  // In January to December 2027 the year is that of both ends, which must then span more than one event.
  const length = monthOf(last) - monthOf(first)
  if (from === undefined && (length + 12) % 12 < MIN_PERIOD_MONTHS) return null
  return {
    from: `${from ?? Number(to) - (length < 0 ? 1 : 0)}-${twoDigits(monthOf(first))}`,
    to: `${to}-${twoDigits(monthOf(last))}`,
    text: whole,
  }
}

const SIGNING_VERBS = words`approved adopted agreed ratified signed prepared issued revised updated amended`
/** Approved by the board, Adopted on …: a line about the plan itself. */
export const APPROVAL = withFlags(
  'i',
  pattern`^(?:(?:last|date|(?:this )?plan) )?${SIGNING_VERBS}(?: (?:by|on|at|in|unanimously)\b|\s?:| \d| ${MONTH})`,
)
/** Period: …, Next review: …. */
export const DOCUMENT_LABEL = withFlags(
  'i',
  /^(?:(?:plan(?:ning)? )?period(?: covered)?|version|(?:date (?:of|for) )?(?:(?:next|last) )?review(?:ed| date| due)?)\s?:/u,
  /^(?:next review|(?:this plan (?:is|will) )?(?:to )?be reviewed|(?:[a-z]+ ){0,2}plan (?:from|for the period))\b/u,
)
/** Fair on …, Fair - …, Founded …: the date is an event's. */
const DATES_EVENT =
  /^(?:incorporated|founded|established|chartered|since)\b|^(?!dated?\b)\D+(?:\b(?:on|by|from|until|before)|:| [-–—]) /iu

/** The date of signing that ends a line (28 March 2025), or null. */
export function englishDate(line: string): string | null {
  const [whole, day, month, other, otherDay, year] = DATE.exec(line) ?? []
  if (whole === undefined || (DATES_EVENT.test(line) && !APPROVAL.test(line))) return null
  return `${year}-${twoDigits(monthOf(month ?? other ?? ''))}-${twoDigits(day ?? otherDay ?? '')}`
}
