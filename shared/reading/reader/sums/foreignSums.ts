/** A bare figure takes the plan's currency. That is wrong if its words name one that the reader does not know: KSh 5,000. */
import type { Sum } from '#shared/plan/plan.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { ANY_PREFIX, ANY_SUFFIX } from '../values/currencies.ts'
import { plainForm } from '../values/numbers.ts'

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
