import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { MONEY_GOAL } from '../values/budgetWords.ts'
import { CURRENCY_AFTER, CURRENCY_BEFORE } from '../values/currencies.ts'
import type { Span } from '../text/clauses.ts'
import { datesIn } from '../phrases/dates.ts'
import { numericDates } from '../values/time/numericDates.ts'
import { ENGLISH_NUMBER, englishValue, partialDoubt, withEnglishScale } from '../values/englishNumbers.ts'
import { englishUnit } from '../values/englishUnits.ts'
import { type Figure, plainFigure } from '../values/figures.ts'
import { isEnglishStartingPoint } from './baselines.ts'
import { isEnglishCondition } from './conditions.ts'

/** Figures of English goals: at least 20 new members, 90% participation, two workshops. */

const TRAILING_CURRENCY = withFlags('i', pattern`^\s?${CURRENCY_AFTER}`)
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
const QUALIFIER = pattern`
  (\b${AT_LEAST}\s+|(?:(?<![-=])[>＞]=?|[≥≧⩾])\s?)|(\b${AT_MOST}\s+|(?:[<＜]=?|[≤≦⩽])\s?)|(\b${ABOUT}\s+|[~≈]\s?)`
const RANGE_END = pattern`
  \s?(?:-|–|—|to|or|(?<=\bbetween [^\n]{1,24})and)\s?(?:${CURRENCY_BEFORE}\s?)?(${ENGLISH_NUMBER})`
const PERCENT = /\s?(%|percent\b|per cent\b)/u
const FIGURE = withFlags(
  'gi',
  pattern`${QUALIFIER}?(?:(${CURRENCY_BEFORE})\s?)?(${ENGLISH_NUMBER})${RANGE_END}?${PERCENT}?`,
)
const OR_MORE = /^(?:\+| (?:or|and) (?:more|over|above|higher|better)\b)/iu
const OR_LESS = /^ (?:or|and) (?:less|fewer|under|below|lower)\b/iu
/** Set aside £2,500, a printer for £300, (£300): planned spending. */
const SPENDING = /\b(?:spend|budget|cost|allocat|set aside)|(?:^|\b(?:for|worth) )$/iu
/** Four newsletters, at £60 an issue; four newsletters (£60 each): the price of the work. */
const PRICED_AT = /(?:^|\bat )(?:[a-z]+ly )?$/u
const PER_UNIT = /^(?: (?:each|per|an?)\b|\/)/u
/** Increase the welfare fund to £2,500. */
const GROWS_TO = /\b(?:increase|grow|bring|build|raise|expand|reduce|cut|lower)(?:s|ed|ing)?\b.*\bto\s$/iu
const COMMITMENT_VERBS = words`
  recruit grow hold host run organi[sz]e train publish issue raise increase reduce cut reach achieve complete
  visit hire sign collect deliver conduct offer add gain build open support help award attract enrol enroll
  maintain keep goal objective secure attend send plant provide launch establish create meet aim
  target ensure buy start answer found form pay give win read write review settle resolve inspect cover renew
  elect donate distribute produce arrange install generate obtain fund retain sponsor`
export const ENGLISH_COMMITMENT = withFlags('i', pattern`\b${[COMMITMENT_VERBS, 'set up']}(?:s|ed|ing)?\b`)
/** Hold one open day. Elsewhere "one" is an article or a pronoun. */
const COUNTS_ONE = withFlags('i', pattern`${ENGLISH_COMMITMENT} $`)
const LABELS = words`article section page room no\. grade week day phase step part item level`
const LABEL_BEFORE = withFlags('i', pattern`\b${[LABELS, words`goal objective figure table term year`]} ?$`)
const ZERO = withFlags(
  'i',
  /\bzero\s+(?:[a-z-]+\s){0,2}[a-z]{3,}s\b/u,
  /\bno\s+(?:[a-z]+\s)?(?:accidents?|complaints?|incidents?|injuries|violations?|errors?)\b/u,
)
/** A feeling cannot be verified: all members to feel welcome. */
const OBLIGATIONS = [words`will must shall`, /to(?! (?:feel|know|see|understand|enjoy))/u]
const PARTICIPATION = [words`is are has have sign attend complete receive join`, 'take part']
const EVERYONE = /\b(?:all|every|each)\s+(?:new |of (?:the|our) )?[a-z]+\s+/u
const ALL = withFlags('i', pattern`${EVERYONE}${[OBLIGATIONS, PARTICIPATION]}\b`)
/** What is offered or asked for is no commitment: all parents are invited to attend. */
const OFFERED = words`
  welcome invite encourage ask urge remind thank allow permit entitle hope like love wish expect advise request
  value appreciate please delight interest`.map((verb) => verb.replace(/e$/u, ''))
const OFFER = withFlags('i', pattern`\b${OFFERED}(?:e|e?s|ed|ing)?\b`)
const DONE_FOR = words`[a-z-]{2,20}ed given paid sent seen told taught met kept`
/** What can be checked for each of them: will attend, be trained, have a mentor. */
const DEED = pattern`${[COMMITMENT_VERBS, words`receive join take undergo get pass submit`, pattern`be ${DONE_FOR}`, pattern`have ${[DONE_FOR, words`an? one at`]}`]}\b`
const ALL_COMMITTED = withFlags(
  'i',
  // Every class will have a representative
  pattern`${EVERYONE}${[words`will must shall`, '(?:is|are) to']} ${DEED}`,
  // All stewards to attend; we aim for all stewards to attend
  pattern`(?:^|\b(?:for|want|get|require) )${EVERYONE}to ${DEED}`,
  // All stewards complete the training
  pattern`${EVERYONE}(?:complete|sign)\b`,
  // Ensure that all volunteers are trained
  pattern`\b${[words`ensur(?:e|ing) aims? goals? targets?`, 'make sure']}\b.{0,40}${ALL}`,
  // All volunteers are trained by June
  pattern`${ALL}.{0,80}\b(?:by|before) (?:the end|${ENGLISH_MONTHS})\b`,
)

/** Every 3 months, 2026/27, Q4, COVID-19. */
const NO_QUANTITY_BEFORE = /(?:\bevery\s*|\d[/-]|[a-z]-?)$/iu
/** 3rd, 7:30, 7pm, a two-day course. */
const NO_QUANTITY_AFTER = /^(?:st|nd|rd|th|:\d|\s?[ap]\.?m\b|-(?!odd)[a-z]| o['’]clock)/iu
/** 2.1.3, and the 2.1 of "2.1 Run the sale": a line's outline number. */
const OUTLINE_NUMBER = /\d{1,3}(?:\.\d{1,3}){2,6}|^\d{1,2}\.\d{1,2}(?=\.? [A-Z][a-z])/gu
/** A figure is judged by this much of the text on either side. */
const CONTEXT = 120

/** The figures of an English clause that are goals. In a goals section no verb of commitment is needed. */
export function englishFigures(clause: string, inGoals = false): Figure[] {
  const found: Figure[] = timesAYear(clause)
  if (!inGoals && !ENGLISH_COMMITMENT.test(clause) && !BOUNDED.test(clause)) return found
  const outline = Array.from(clause.matchAll(OUTLINE_NUMBER), ({ 0: number, index: start }) => ({
    start,
    end: start + number.length,
  }))
  const taken: Span[] = [...found, ...outline, ...datesIn(clause), ...numericDates(clause)]
  let previousEnd = 0
  for (const match of clause.matchAll(FIGURE)) {
    const [whole, least, most, about, currencyBefore, first = '', second, percent] = match
    const [start, end] = [match.index, match.index + whole.length]
    const [before, after] = [
      clause.slice(Math.max(0, start - CONTEXT), start),
      clause.slice(end, end + CONTEXT),
    ]
    const currencyAfter = currencyBefore === undefined ? TRAILING_CURRENCY.exec(after)?.[0] : undefined
    const currency = currencyBefore ?? currencyAfter?.trim()
    const isYear = currency === undefined && /^(?:19|20)\d\d$/u.test(first) && !/^ [a-z]+s\b/u.test(after)
    const isInPartial = found.at(-1)?.doubt != null && /\b(?:in|of|point) $/u.test(before)
    if (
      isYear ||
      isInPartial ||
      NO_QUANTITY_AFTER.test(after) ||
      (whole.startsWith(first) && NO_QUANTITY_BEFORE.test(before)) ||
      (whole.startsWith(first) && percent === undefined && LABEL_BEFORE.test(before)) ||
      taken.some((span) => span.start < end && end <= span.end)
    )
      continue
    // "Within 30 days" is a deadline; "within 3,000 yuan" is a bound.
    const isWithin = /\bwithin\s*$/iu.test(before)
    if (isWithin && currency === undefined) continue
    // From 410 to 480: the second number is the target.
    const isFromTo = second !== undefined && /\bfrom\s$/iu.test(before)
    const highest = second === undefined ? null : englishValue(second)
    const value = isFromTo && highest !== null ? highest : withEnglishScale(englishValue(first), second ?? '')
    const suffix = (OR_MORE.exec(after) ?? OR_LESS.exec(after))?.[0] ?? ''
    const isAtMost = isWithin || most !== undefined || OR_LESS.test(after)
    const isAtLeast = least !== undefined || OR_MORE.test(after)
    const isBound = isAtMost || isAtLeast
    const since = clause.slice(previousEnd, start)
    const followsGoal = found.at(-1)?.end === previousEnd
    previousEnd = end + (currencyAfter ?? suffix).length
    if (isEnglishCondition(since, whole, after, isBound, followsGoal)) continue
    if (!isFromTo && isEnglishStartingPoint(before, after)) continue
    const isOne = value === 1 && highest === null && percent === undefined && currency === undefined
    const unit = percent === undefined ? (currency ?? englishUnit(after.slice(suffix.length), isOne)) : '%'
    const doubt = percent === undefined && !currencyAfter ? partialDoubt(second ?? first, after) : null
    if (isOne && !isBound && doubt === null && !COUNTS_ONE.test(before)) continue
    const grows = GROWS_TO.test(before)
    if (unit === null && doubt === null && !isFromTo && !isBound && !grows) continue
    const isPrice = PRICED_AT.test(before) && (PER_UNIT.test(after) || before.startsWith('at '))
    const isMoneyGoal = MONEY_GOAL.test(clause) || (inGoals && !SPENDING.test(before) && !isPrice)
    if (currency !== undefined && !isBound && !isMoneyGoal && !grows) continue
    const valueMax = isFromTo ? null : highest
    found.push({
      start,
      end: previousEnd,
      comparator: isAtMost ? '<=' : valueMax !== null ? 'range' : isAtLeast ? '>=' : about ? 'about' : '=',
      value,
      valueMax,
      unit,
      unitAt: -1,
      written: first,
      doubt,
    })
  }
  return found
}

const BOUNDED =
  /\b(?:at least|(?:no )?fewer than|no less than|at most|no more than|a minimum of|a maximum of)\b|(?<![-=])[<>≤≥]=?\s?\p{Sc}?\d/iu
const TIMES_A_YEAR = withFlags(
  'gi',
  pattern`\b(?:(twice)|(${ENGLISH_NUMBER}) times) (?:a|per|each|every) year\b`,
)

/** Meet twice a year. */
function timesAYear(clause: string): Figure[] {
  return [...clause.matchAll(TIMES_A_YEAR)].map(({ 0: whole, 1: twice = '', 2: number, index: start }) => {
    const value = number === undefined ? 2 : englishValue(number)
    return { ...plainFigure({ start, end: start + whole.length }, value, number ?? twice), unit: 'times' }
  })
}

export const isEnglishZero = (clause: string): boolean => ZERO.test(clause)

/** Outside a goals section, a statement about everyone may be a courtesy or a description, so it needs a commitment. */
export const isEnglishAll = (clause: string, inGoals: boolean): boolean =>
  inGoals ? ALL.test(clause) : ALL_COMMITTED.test(clause) && !OFFER.test(clause)
