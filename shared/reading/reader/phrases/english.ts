import { pattern, withFlags, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import { ENGLISH_MONTH, monthOfName } from '../values/time/months.ts'
import { type DateOrder, numericDates } from '../values/time/numericDates.ts'
import { FULL_YEAR, twoDigits, yearMonth } from '../values/time/years.ts'

/** English dates. Month names must be capitalised, so that "may" and "march" stay verbs. */

/** Where a date stands, with the `words` that the grammar reads. `time` has its days, as an item gives them. */
export type DateWords = Span & { words: string; time: string | null }

const DAY = /(\d{1,2})(?:st|nd|rd|th)?/u
const ANY_DAY = /(?:3[01]|[12]\d|0?[1-9])(?:st|nd|rd|th|\b)(?!%|[:.,]\d|\s?[ap]\.?m\b)/u
/** March, June and September. */
const LIST = /\s?(?:, and|,|\/|&|and|or)\s?/u
const RANGE = /\s?(?:--?|–|—|to|TO|through|thru|until)\s?/u
const WEEKDAY_NAME = /(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs?)?|Fri|Sat(?:ur)?|Sun)(?:day)?\.?,? /u
/** 12, 22nd – 24th, 3 and 4. */
const DAYS = pattern`${ANY_DAY}(?:(?:${RANGE}| (?:and|&) )${WEEKDAY_NAME}?${ANY_DAY})?`
const PART =
  /[Ee]arly|[Mm]id|[Ll]ate|(?:[Tt]he )?[Bb]eginning of|(?:[Tt]he )?[Mm]iddle of|(?:[Tt]he )?[Ee]nd of/u
/** One month, with its days and year: Friday 4th of June 2027, mid-March, June 4–6. */
const ONE_DATE = withFlags(
  'g',
  pattern`
    (?:\b${PART}[- ])?\b${WEEKDAY_NAME}?(?:(?:the )?(?<![\d.:/£$€])(${DAYS}) (?:of )?)?${ENGLISH_MONTH}
    (?:(?<!\d(?:st|nd|rd|th)? (?:of )?[A-Za-z.]+) (${DAYS})(?! ${ENGLISH_MONTH}))?(?:,? ${FULL_YEAR}(?!\d))?`,
)
const JOIN = pattern`^${[RANGE, LIST]}$`
const BEFORE_A_MONTH = words`in by of during until till before after from to through for and or & since next this every each`
/** Context that makes May a month, since the verb is also capitalised at the start of a sentence. */
const MAY_BEFORE = withFlags('i', pattern`(?:\b${BEFORE_A_MONTH}|early|late|mid|[-–/(|,])\s?$`)
const MAY_AFTER = pattern`^(?:\s{2}|\t|\s*(?:$|[:：;|,.()\d–—-])|${[RANGE, LIST]}${ENGLISH_MONTH})`

/** November's dinner: the month is a part of the task's name. */
export const POSSESSIVE = /^['’]s\b/iu

function namedDates(text: string): DateWords[] {
  return [...text.matchAll(ONE_DATE)].flatMap((match) => {
    const [phrase, dayBefore, dayAfter] = match
    const [start, end] = [match.index, match.index + phrase.length]
    const isVerbOrName =
      /^may$/iu.test(phrase) &&
      !MAY_BEFORE.test(text.slice(Math.max(0, start - 8), start)) &&
      !MAY_AFTER.test(text.slice(end, end + 20))
    const time = (dayBefore ?? dayAfter) === undefined ? null : phrase.replace(/^the /u, '')
    return isVerbOrName ? [] : { start, end, words: phrase, time }
  })
}

/** The dates of an English text. A range or a list counts as one. */
export function englishDates(text: string, order: DateOrder | null = null): DateWords[] {
  const numeric = /\p{Script=Han}/u.test(text) ? [] : numericDates(text, order)
  const dates = numeric.flatMap(({ start, end, spelled }) =>
    spelled === null ? [] : { start, end, words: spelled, time: spelled },
  )
  const found: DateWords[] = []
  for (const date of [...namedDates(text), ...dates].toSorted((a, b) => a.start - b.start)) {
    const last = found.at(-1)
    const join = last && JOIN.exec(text.slice(last.end, date.start))
    if (!last || !join) {
      found.push(date)
      continue
    }
    const isBetween = /between $/iu.test(text.slice(Math.max(0, last.start - 8), last.start))
    last.words += `${isBetween ? ' to ' : join[0]}${date.words}`
    last.time = last.time && date.time && `${last.time}${join[0]}${date.time}`
    last.end = date.end
  }
  return found
}

const PERIOD_END = pattern`(?:${ANY_DAY} )?(${ENGLISH_MONTH})(?: ${ANY_DAY})?,? (${FULL_YEAR})`
const PERIOD = pattern`(?:${ANY_DAY} )?(${ENGLISH_MONTH})(?: ${ANY_DAY})?(?:,? (${FULL_YEAR}))?${RANGE}${PERIOD_END}`
const DATE = pattern`^[^\d]{0,50}?(?:${DAY} (${ENGLISH_MONTH})|(${ENGLISH_MONTH}) ${DAY}),? (${FULL_YEAR})\.?$`

const MIN_PERIOD_MONTHS = 5

/** A period with both ends given: April 2025 – March 2026. */
export function englishPeriod(text: string): { from: string; to: string; text: string } | null {
  const [whole, first, from, last, to = ''] = PERIOD.exec(text) ?? []
  if (whole === undefined || first === undefined || last === undefined) return null
  // In January to December 2027 the year is that of both ends, which must then span more than one event.
  const length = monthOfName(last) - monthOfName(first)
  if (from === undefined && (length + 12) % 12 < MIN_PERIOD_MONTHS) return null
  const firstYear = from ?? Number(to) - (length < 0 ? 1 : 0)
  return { from: yearMonth(firstYear, monthOfName(first)), to: yearMonth(to, monthOfName(last)), text: whole }
}

const SIGNING_VERBS = words`approved adopted agreed ratified signed prepared issued revised updated amended`
/** Approved by the board, Adopted on …: a line about the plan itself. */
export const APPROVAL = withFlags(
  'i',
  pattern`^(?:(?:last|date|(?:this )?plan) )?${SIGNING_VERBS}(?: (?:by|on|at|in|unanimously)\b|\s?:| \d| ${ENGLISH_MONTH})`,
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
  return `${year}-${twoDigits(monthOfName(month ?? other ?? ''))}-${twoDigits(day ?? otherDay ?? '')}`
}
