import type { Comparator } from '#shared/plan/plan.ts'
import { oneOf, pattern, withFlags, words } from '../patterns.ts'
import { CURRENCY_CODES } from '../phrases/amounts.ts'
import type { Figure } from '../phrases/figures.ts'

/** Figures of English goals: at least 20 new members, 90% participation, two workshops. */

const NUMBER_WORDS: Record<string, number> = {
  one: 1,
  two: 2,
  three: 3,
  four: 4,
  five: 5,
  six: 6,
  seven: 7,
  eight: 8,
  nine: 9,
  ten: 10,
  twelve: 12,
}
const NUMBER = oneOf(
  /(?<![\d.,:])\d{1,3}(?:,\d{3})+/u,
  /(?<![\d.,:])\d+(?:\.\d+)?/u,
  pattern`\b${Object.keys(NUMBER_WORDS)}\b`,
)
const CURRENCY_AFTER = withFlags('i', pattern`^\s${[CURRENCY_CODES, 'yuan']}\b`)
const MONEY_GOAL = /\b(?:rais|fundrais|collect|sav|donat|award|pay|giv|earn)(?:e|es|ed|ing|s)?\b/iu
const AT_LEAST = ['at least', 'no fewer than', 'no less than', 'a minimum of', 'more than', 'over', 'above']
const AT_MOST = [
  'at most',
  'no more than',
  'fewer than',
  'less than',
  'a maximum of',
  'up to',
  'under',
  'below',
]
const ABOUT = words`about around approximately some`
const QUALIFIER = pattern`\b(${AT_LEAST})\s+|\b(${AT_MOST})\s+|\b(${ABOUT})\s+`
const CURRENCY = pattern`(?:[£$€¥￥]|\b${CURRENCY_CODES})\s?`
const RANGE_END = pattern`\s?(?:-|–|—|to)\s?(?:[£$€¥￥]\s?)?(${NUMBER})`
const PERCENT = /\s?(%|percent\b|per cent\b)/u
/** The last group holds up to four following words, among which the unit is looked for. */
const FIGURE = withFlags(
  'gi',
  pattern`${QUALIFIER}?(${CURRENCY})?(${NUMBER})${RANGE_END}?${PERCENT}?((?:\s[a-z][a-z-]*){0,4})`,
)
/** Increase the welfare fund to £2,500. */
const GROWS_TO = /\b(?:increase|grow|bring|build)(?:s|ed|ing)?\b.*\bto\s$/iu
const COMMITMENT_VERBS = words`
  recruit grow hold host run organi[sz]e train publish issue raise increase reduce cut reach achieve complete
  visit hire sign collect deliver conduct offer add gain build open support help award attract enrol enroll
  maintain keep goal objective secure attend send plant provide launch establish create meet aim
  target ensure buy start answer found form pay give win read write review settle resolve inspect cover renew
  elect donate distribute`
const COMMITMENT = withFlags('i', pattern`\b${[COMMITMENT_VERBS, 'set up']}(?:s|ed|ing)?\b`)
/** These end the search for a unit. */
const STOP_WORDS = new Set(words`by in of on at and or the before per to with for from`)
const MONTHS = words`Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec`
const LABELS = words`article section page room no\. grade week day phase step part item level`
/** June 30 and Article 2 are not quantities. */
const ORDINAL_BEFORE = withFlags('i', pattern`(?:\b${MONTHS}[a-z]*\.?|\b${LABELS})$`)
const ZERO = withFlags(
  'i',
  /\bzero\s+(?:[a-z-]+\s){0,2}[a-z]{3,}s\b/u,
  /\bno\s+(?:[a-z]+\s)?(?:accidents?|complaints?|incidents?|injuries|violations?|errors?)\b/u,
)
/** A feeling cannot be verified: all members to feel welcome. */
const OBLIGATIONS = [words`will must shall`, /to(?! (?:feel|know|see|understand|enjoy))/u]
const PARTICIPATION = [words`is are has have sign attend complete receive join`, 'take part']
const ALL = withFlags(
  'i',
  pattern`\b(?:all|every|each)\s+(?:new |of (?:the|our) )?[a-z]+s?\s+${[OBLIGATIONS, PARTICIPATION]}\b`,
)

const valueOf = (text: string): number => NUMBER_WORDS[text.toLowerCase()] ?? Number(text.replaceAll(',', ''))

/** The figures of an English clause that are goals. In a goals section no verb of commitment is needed. */
export function englishFigures(clause: string, inGoals = false): Figure[] {
  const found: Figure[] = timesAYear(clause)
  if (!inGoals && !COMMITMENT.test(clause) && !BOUNDED.test(clause)) return found
  for (const match of clause.matchAll(FIGURE)) {
    const [whole, least, most, about, currencyBefore, first = '', second, percent, after = ''] = match
    const value = valueOf(first)
    const isYear = second === undefined && /^(?:19|20)\d\d$/u.test(first)
    if (
      isYear ||
      /^(?:st|nd|rd|th|:\d)/iu.test(clause.slice(match.index + whole.length)) ||
      /\bevery\s*$/iu.test(clause.slice(0, match.index)) ||
      ORDINAL_BEFORE.test(clause.slice(Math.max(0, match.index - 12), match.index).trimEnd())
    )
      continue
    const currency = currencyBefore ?? CURRENCY_AFTER.exec(after)?.[0]
    // "Within 30 days" is a deadline; "within 3,000 yuan" is a bound.
    const isWithin = /\bwithin\s*$/iu.test(clause.slice(0, match.index))
    if (isWithin && currency === undefined) continue
    const unit = percent !== undefined ? '%' : (currency?.trim() ?? unitIn(after))
    // From 410 to 480: the second number is the target.
    const isFromTo = second !== undefined && /\bfrom\s$/iu.test(clause.slice(0, match.index))
    const isBound = isWithin || most !== undefined || least !== undefined
    // An unbounded "one" is an article.
    if (value === 1 && !isBound) continue
    const grows = GROWS_TO.test(clause.slice(0, match.index))
    if (unit === null && percent === undefined && !isFromTo && !isBound && !grows) continue
    const comparator: Comparator =
      isWithin || most !== undefined
        ? '<='
        : second !== undefined && !isFromTo
          ? 'range'
          : least !== undefined
            ? '>='
            : about !== undefined
              ? 'about'
              : '='
    // Set aside £2,500: planned spending is not a goal.
    if (currency !== undefined && !isBound && !MONEY_GOAL.test(clause) && !grows) continue
    const end =
      match.index + whole.length - after.length + (currencyBefore === undefined ? (currency?.length ?? 0) : 0)
    found.push({
      start: match.index,
      end,
      comparator,
      value: isFromTo ? valueOf(second) : value,
      valueMax: second === undefined || isFromTo ? null : valueOf(second),
      unit,
      unitAt: -1,
      written: first,
      doubt: null,
    })
  }
  return found
}

const BOUNDED =
  /\b(?:at least|(?:no )?fewer than|no less than|at most|no more than|a minimum of|a maximum of)\b/iu
const TIMES_A_YEAR = withFlags('gi', pattern`\b(?:(twice)|(${NUMBER}) times) (?:a|per|each|every) year\b`)

/** Meet twice a year. */
function timesAYear(clause: string): Figure[] {
  return [...clause.matchAll(TIMES_A_YEAR)].map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
    comparator: '=',
    value: match[2] === undefined ? 2 : valueOf(match[2]),
    valueMax: null,
    unit: 'times',
    unitAt: -1,
    written: match[2] ?? match[1] ?? '',
    doubt: null,
  }))
}

const isPlural = (word: string): boolean => /[a-z]{2}s$/iu.test(word) || word === 'people' || word === 'staff'
/** Words that end in s but are not plural nouns: members this year, classes across grades. */
const NOT_PLURALS = words`
  this its his has was does less always besides afterwards (?:to|out|in|up|down|back)wards? plus minus versus
  across perhaps sometimes towards unless`
const NOT_A_PLURAL = withFlags('i', pattern`^${NOT_PLURALS}$`)

/** The first plural after a figure, or the second of two in a row: skills contests. */
function unitIn(after: string): string | null {
  const following = after.split(/\s+/u).filter((word) => word !== '')
  for (const [index, word] of following.entries()) {
    if (STOP_WORDS.has(word)) return null
    const next = following[index + 1]
    if (isPlural(word)) return next !== undefined && isPlural(next) && !NOT_A_PLURAL.test(next) ? next : word
  }
  return null
}

export const isEnglishZero = (clause: string): boolean => ZERO.test(clause)
export const isEnglishAll = (clause: string): boolean => ALL.test(clause)
