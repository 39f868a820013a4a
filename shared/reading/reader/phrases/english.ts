import type { Every, Part } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../patterns.ts'
import { FULL_YEAR, twoDigits } from './years.ts'

/** English months and frequencies. Month names must be capitalised, so that "may" and "march" stay verbs. */

const NAMES = words`
  Jan(?:uary)? Feb(?:ruary)? Mar(?:ch)? Apr(?:il)? May June? July? Aug(?:ust)? Sept?(?:ember)? Oct(?:ober)?
  Nov(?:ember)? Dec(?:ember)?`
/** June or JUNE. */
const MONTH = pattern`${[NAMES, NAMES.map((name) => name.toUpperCase())]}(?![A-Za-z])\.?`
const DAY = /(\d{1,2})(?:st|nd|rd|th)?/u
/** March, June and September. */
const LIST = /\s?(?:, and|,|\/|&|and)\s?/u
const RANGE = /\s?(?:-|–|—|to|through)\s?/u
const PART =
  /[Ee]arly|[Mm]id|[Ll]ate|(?:[Tt]he )?[Bb]eginning of|(?:[Tt]he )?[Mm]iddle of|(?:[Tt]he )?[Ee]nd of/u
/** What follows the first month in "November 2025 – March" or "March, June and September". */
const MORE_MONTHS = pattern`
  (?:,? ${FULL_YEAR}(?=${RANGE}[A-Z]))?(${[RANGE, LIST]})(${MONTH})((?:${LIST}${MONTH})*)`
const PHRASE = withFlags(
  'g',
  pattern`
    (?:\b(${PART})[- ])?\b(?:${DAY} (?:of )?)?(${MONTH})${MORE_MONTHS}?
    (?: ${DAY}(?!\d))?(?:,? ${FULL_YEAR}(?!\d))?`,
)
const EACH_MONTH = withFlags('g', MONTH)
const MONTH_PATTERNS = NAMES.map((name) => withFlags('i', `^${name}(?![A-Za-z])`))
const BEFORE_A_MONTH = words`in by of during until till before from to for and since next this`
/** Context that makes May a month, since the verb is also capitalised at the start of a sentence. */
const MAY_BEFORE = withFlags('i', pattern`(?:\b${BEFORE_A_MONTH}|early|late|mid|[-–/(|,])\s?$`)
const MAY_AFTER = /^(?:\s{2}|\s*(?:$|[:：|,.)\d–-]|\d{4}))/u

const monthOf = (name: string): number => MONTH_PATTERNS.findIndex((month) => month.test(name)) + 1

const partOf = (word: string | undefined): Part | null => {
  if (word === undefined) return null
  return /early|begin/iu.test(word) ? 'early' : /mid/iu.test(word) ? 'mid' : 'late'
}

/** The month phrases of an English text, each with its day if it has one. */
export function englishMonths(
  text: string,
): { start: number; end: number; months: number[]; part: Part | null; time: string | null }[] {
  const found = []
  for (const match of text.matchAll(PHRASE)) {
    const [phrase, partWord, dayBefore, first = '', join, second, others = '', dayAfter] = match
    const start = match.index
    const end = start + phrase.length
    if (
      /^may$/iu.test(first) &&
      partWord === undefined &&
      second === undefined &&
      !MAY_BEFORE.test(text.slice(Math.max(0, start - 8), start)) &&
      !MAY_AFTER.test(text.slice(end)) &&
      !/\d/u.test(phrase)
    )
      continue
    const from = monthOf(first)
    const to = second === undefined ? from : monthOf(second)
    const months = [from]
    if (to !== from && join !== undefined) {
      if (/[-–—]|to|through/u.test(join))
        for (let next = (from % 12) + 1; next !== to; next = (next % 12) + 1) months.push(next)
      months.push(to)
    }
    for (const [other] of others.matchAll(EACH_MONTH)) {
      const month = monthOf(other)
      if (!months.includes(month)) months.push(month)
    }
    found.push({
      start,
      end,
      months,
      part: partOf(partWord),
      time: (dayBefore ?? dayAfter) === undefined ? null : phrase,
    })
  }
  return found
}

const MONTH_AND_YEAR = pattern`(${MONTH}),? (${FULL_YEAR})`
const PERIOD = pattern`${MONTH_AND_YEAR}\s?(?:-|–|—|to|through|until)\s?${MONTH_AND_YEAR}`
const DATE = pattern`^[^\d]{0,40}?(?:${DAY} (${MONTH})|(${MONTH}) ${DAY}),? (${FULL_YEAR})$`

/** A period with both ends given: April 2025 – March 2026. */
export function englishPeriod(text: string): { from: string; to: string; text: string } | null {
  const [whole, first, from, last, to] = PERIOD.exec(text) ?? []
  if (whole === undefined || first === undefined || last === undefined) return null
  return {
    from: `${from}-${twoDigits(monthOf(first))}`,
    to: `${to}-${twoDigits(monthOf(last))}`,
    text: whole,
  }
}

/** The date that ends a line (28 March 2025), or null. A founding date does not count. */
export function englishDate(line: string): string | null {
  const [whole, day, month, other, otherDay, year] = DATE.exec(line) ?? []
  if (whole === undefined || /^(?:incorporated|founded|established|chartered|since)\b/iu.test(line))
    return null
  return `${year}-${twoDigits(monthOf(month ?? other ?? ''))}-${twoDigits(day ?? otherDay ?? '')}`
}

const WEEKDAY = /(?:mon|tues|wednes|thurs|fri|satur|sun)day/u
const FORTNIGHTLY = [
  /every (?:two|2|other|second) weeks?/u,
  pattern`every (?:other|second) ${WEEKDAY}`,
  /bi-?weekly|fortnightly|(?:once )?a fortnight/u,
]
const FREQUENCIES: readonly [Every, RegExp][] = [
  ['2months', /\b(?:every (?:two|2|other) months?|bi-?monthly)\b/iu],
  ['2weeks', withFlags('i', pattern`\b${FORTNIGHTLY}\b`)],
  ['quarter', /\b(?:quarterly|(?:every|each|per|once a) quarter)\b/iu],
  [
    'half-year',
    /\b(?:semi-?annual(?:ly)?|every six months|(?:every|each|once a|per) (?:semester|term|half-year))\b/iu,
  ],
  ['month', /\b(?:monthly|(?:every|each|per|once a) month)\b/iu],
  ['week', withFlags('i', pattern`\b(?:weekly|(?:every|each|per|once a) week|(?:every|each) ${WEEKDAY})\b`)],
  ['day', /\b(?:daily|(?:every|each) day)\b/iu],
  ['year', /\b(?:annually|yearly|(?:every|each|per|once a) year)\b/iu],
]

/** The recurrence in an English text. */
export function englishRecurrence(text: string): { every: Every; text: string } | null {
  if (!/[a-z]{3}/iu.test(text)) return null
  for (const [every, wording] of FREQUENCIES) {
    const match = wording.exec(text)
    if (match !== null) return { every, text: match[0] }
  }
  return null
}
