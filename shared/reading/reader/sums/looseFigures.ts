/** The figures that may be money because nothing else accounts for them: 材料800左右, 7k, KSh 5,000. */
import { fieldsIn } from '#shared/plan/fields.ts'
import { allMatches } from '#shared/plan/matches.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { overlap } from '../fields/spans.ts'
import { markerLength } from '../items/proseTask.ts'
import { ENDS_IN_BUDGET } from '../phrases/amounts.ts'
import type { Span } from '../text/clauses.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import type { LiveBlock } from '../text/struck.ts'
import { ANY_PREFIX, ANY_SUFFIX } from '../values/currencies.ts'
import { figuresIn } from '../values/figures.ts'
import { parseMoney } from '../values/money.ts'
import { BOUND_AFTER, BOUND_BEFORE, NUMERAL, plainForm, RANGE, RATE_AFTER } from '../values/numbers.ts'
import { type Found, sumAt } from './found.ts'
import { lineSums } from './lineSums.ts'

const FIGURE = withFlags(
  'gi',
  pattern`
    ${BOUND_BEFORE}?(\b${ANY_PREFIX})?(${NUMERAL})(?:${RANGE}${NUMERAL})?(${ANY_SUFFIX}(?![a-z]))?
    ${BOUND_AFTER}?(?:${RATE_AFTER})?`,
)
/** Spares most lines the search. 千万 and 百 alone are figures of speech. */
const HAS_FIGURE = /\d(?:\d|[kw]| ?[百千万])|[一两二三四五六七八九十][百千万]|hundred|thousand/iu
/** A smaller figure may be a day of the month. */
const MIN_VALUE = 32
/** A year, a month such as 2027.03, or a telephone number. */
const NO_AMOUNT = /^20[1-4]\d(?:\.\d\d?)?$|^\d{7,}(?<!000)$/u
/** The figure is a part of a time, a date, a code or a name: 19:45, #120, “1500”. */
const JOINED_BEFORE = /(?:\d[:/.-]|[#第“"《]|(?<![a-z])[a-wyz])$/iu
const JOINED_AFTER = /^(?:[:.-]\d| ?[%‰°℃”"》]|-?(?!x\d)[a-z])/iu
/** An English figure counts the word after it, unless that starts another phrase or is a verb. */
const COUNTED_NOUN =
  /^ (?!(?:[a-z]{1,2}|for|from|and|all|plus|towards?|total|will|[a-z]+ould|[a-z]+ed(?! [a-z]+s\b))\b)[a-z]/u
/** KSh, UGX, kr, ₦: a code, an abbreviation without a vowel, or a sign. The grammar knows only the common currencies. */
const CURRENCY_LIKE = /\b[A-Z]{2}[A-Za-z]{1,2}|\b(?:(?![aeiouxyAEIOUXY])\p{Script=Latin}){2,4}|\p{Sc}/u
const CURRENCY_LIKE_BEFORE = pattern`${CURRENCY_LIKE}\.? ?$|\b[A-Z]$`
const CURRENCY_LIKE_AFTER = pattern`^ ?${CURRENCY_LIKE}(?![A-Za-z])`
const KNOWN_CURRENCY = withFlags('i', ANY_PREFIX, ANY_SUFFIX)
/** A figure is judged by this much text on each side. */
const CONTEXT = 24
/** A block with more is no line of a plan. The limit keeps the search linear. */
const MAX_FIGURES = 200

/** 200人, 300 members. Chinese may also go straight on with a verb, so only a classifier counts: 花2000买书. */
function isCount(numeral: string, after: string): boolean {
  if (COUNTED_NOUN.test(after) || JOINED_AFTER.test(after)) return true
  // After a space, 200 人 is a count, but 3000 张伟 has an owner.
  if (!/^(?:\p{Script=Han}| \p{Script=Han}(?!\p{Script=Han}))/u.test(after)) return false
  return !/\d\d0$|\d[千万]$/u.test(numeral) || Boolean(figuresIn(numeral + after.trim())[0]?.unit)
}

/** KSh 5,000, "costs 950 shillings", or a clause that is only "5,000 shillings". */
const mayNameCurrency = (before: string, numeral: string, after: string): boolean =>
  (COUNTED_NOUN.test(after) && !NO_AMOUNT.test(numeral) && ENDS_IN_BUDGET.test(before)) ||
  (/,|00$/u.test(numeral) &&
    (CURRENCY_LIKE_BEFORE.test(before) ||
      (/[,;:(–—-] ?$/u.test(before) && /^ [a-z]+(?:$|[,;.)])/u.test(after))))

/** Whether a bare figure was given the plan's currency, though the words beside it in `text` may name another. */
export function mayBeForeign(text: string, { start, quote, amount }: Sum): boolean {
  if (amount.unit === '' || KNOWN_CURRENCY.test(plainForm(quote))) return false
  const before = plainForm(text.slice(Math.max(0, start - CONTEXT), start))
  const after = plainForm(text.slice(start + quote.length).slice(0, CONTEXT))
  return (
    CURRENCY_LIKE_BEFORE.test(before) ||
    CURRENCY_LIKE_AFTER.test(after) ||
    COUNTED_NOUN.test(after.toLowerCase())
  )
}

/** The spans that the reader has another use for. An owner's field may run on into a price. */
function readSpans(block: LiveBlock): Span[] {
  const fields = fieldsIn(block.text).filter(({ name }) => name === 'budget' || name === 'target')
  return [
    { start: 0, end: markerLength(block.text) },
    ...fields.map(({ from, to }) => ({ start: from, end: to })),
  ]
}

export const looseFigures = memoizeWeak((block: LiveBlock): Pick<Found, 'sum' | 'end'>[] => {
  const text = plainForm(block.text)
  if (!HAS_FIGURE.test(text) && !/\d [a-z]/u.test(text)) return []
  const read = readSpans(block)
  const sums = lineSums(block).map(({ sum: { start }, end }) => ({ start, end }))
  return allMatches(text, FIGURE)
    .slice(0, MAX_FIGURES)
    .flatMap(({ 0: words, 1: prefix, 2: numeral = '', 3: suffix, index: start }) => {
      const end = start + words.length
      const [before, after] = [
        text.slice(Math.max(0, start - CONTEXT), start),
        text.slice(end, end + CONTEXT),
      ]
      const hasCurrency = Boolean(prefix ?? suffix) || mayNameCurrency(before, numeral, after)
      if (!hasCurrency && (NO_AMOUNT.test(numeral) || JOINED_BEFORE.test(before) || isCount(numeral, after)))
        return []
      // Rs. 2.5 lakh: a word after a sum may be a scale that the grammar does not know.
      const mayBeScaled = prefix !== undefined && COUNTED_NOUN.test(after)
      const amount = mayBeScaled || HAS_FIGURE.test(words) ? parseMoney(words) : null
      if (amount === null || (amount.value < MIN_VALUE && !hasCurrency)) return []
      const title = before.split(/[，,。;(]/u).at(-1) ?? ''
      const found = sumAt(block, { start, end }, title.trim(), amount)
      const isRead =
        read.some((span) => overlap(span, { start, end })) ||
        sums.some((span) => overlap(span, { start: found.sum.start, end: found.end }))
      return isRead ? [] : found
    })
})
