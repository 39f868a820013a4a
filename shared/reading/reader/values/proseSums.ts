/** Finds the sums of money in prose, and says whether each is a total, a plain sum, a rate or a difference. */
import { allMatches } from '#shared/plan/lib/matches.ts'
import { memoizeRecent } from '#shared/plan/lib/memoize.ts'
import type { Amount } from '#shared/plan/plan.ts'
import type { Span } from '../text/clauses.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { BUDGET_NOUNS, NAMES_BUDGET, TOTAL } from './budgetWords.ts'
import { HAS_CURRENCY, inWordsOf, PREFIX, SUFFIX } from './currencies.ts'
import { comparatorOf } from './figures.ts'
import {
  BOUND_AFTER,
  BOUND_BEFORE,
  NUMERAL,
  plainForm,
  NUMBER_RANGE_JOINER,
  RATE_AFTER,
  RATE_BEFORE,
  ratesIn,
} from './numbers.ts'
import { CENTS, productOf, TIMES } from './price.ts'

/** The quantity that a price is multiplied by: 40人, 20 tickets. */
const COUNT = pattern`(?:(?<![\d.])\d{1,6}(?:,\d{3}|\.\d\d?)?|[一二两三四五六七八九十百]{1,5})(?:个?(?:人次|小时|分会|[人名位户家班组队次期场天晚周月年份个件本册套台辆桌间张箱盒])| (?!x\b)[a-z]{0,20}(?:s|people|children|staff)\b)?`
/** These words after a range's second number show that it is no sum: £40 - 3 March, £40 to 50 families. */
const NO_SUM =
  /[,.]?\d|st|nd|rd|th|[月日]| (?:[a-z]{3,20}s\b|jan|feb|mar|apr|may|ju[nl]|aug|sep|oct|nov|dec)/u
/** 经费1万5, budget 300: the figure ends its clause, so it counts nothing else. 2027 is a year. */
const BARE_BUDGET = pattern`
  (?<=${NAMES_BUDGET}(?:[为需]|[共预]计?)?)${BOUND_BEFORE}?(?!20[2-4][1-9](?!\d))(?=\d\d|[\d.一两二三四五六七八九十]{1,4}[百千万wk])
  ${NUMERAL}(?:${NUMBER_RANGE_JOINER}${NUMERAL})?${BOUND_AFTER}?(?=$|[，。;)\n]|[,.](?!\d))`
/** A price in prose, with its quantities. It must name its currency, unless it is called a budget. */
const IN_PROSE = withFlags(
  'gi',
  pattern`
    (?:${COUNT}${TIMES}){0,4}${RATE_BEFORE}{0,4}${BOUND_BEFORE}?(?:between )?
    (?:${PREFIX}${NUMERAL}(?:${SUFFIX}?${NUMBER_RANGE_JOINER}${PREFIX}?${NUMERAL}(?!${NO_SUM}))?${SUFFIX}?|
    ${NUMERAL}(?:${SUFFIX}?${NUMBER_RANGE_JOINER}${NUMERAL})?${SUFFIX})
    ${CENTS}?${BOUND_AFTER}?${RATE_AFTER}{0,4}${BOUND_AFTER}?(?:${TIMES}${COUNT}){0,4}`,
  BARE_BUDGET,
)
/** A sum is judged by this much of its clause. */
const CONTEXT = 40
const ENDS_IN_TOTAL = withFlags('i', pattern`${TOTAL}${BUDGET_NOUNS}?$`)
const DIFFERENCE =
  /(?:增加|减少|[增核调压削][减增长]|节[约省]|提高|降低|[另追]加|比.{1,6}[多少])了?$|\b(?:extra|additional|by) $/iu
const EARLIER_RATES = withFlags('gi', RATE_BEFORE, / per [a-z]+/u)
/** A price for each of what was counted: 10名学生各1000元; 40人，标准200元. */
const PRICED =
  /[\d两二三四五六七八九十]([人名位户个家份])[^\d。;]{0,8}(?:各[^\d，,项类种]{0,2}|标准为?|单价)$/u

export type ProseSum = Span & { amount: Amount; role: 'total' | 'sum' | 'rate' | 'difference' }

/** Every sum in prose. Its bound and rate may stand earlier in its clause: 每人最多补助200元. */
export const sumsInProse = memoizeRecent((written): readonly ProseSum[] => {
  const text = plainForm(written)
  if (!HAS_CURRENCY.test(text) && !NAMES_BUDGET.test(text)) return []
  return allMatches(text, IN_PROSE).flatMap(({ 0: found, index: start }): ProseSum[] => {
    const amount = productOf(found, '')
    if (amount === null) return []
    const end = start + found.length
    const [before, after] = [text.slice(Math.max(0, start - CONTEXT), start), text.slice(end, end + CONTEXT)]
    const clause = before.split(/[，,。;(\n]|全年/u).at(-1) ?? ''
    const isTotal = ENDS_IN_TOTAL.test(clause) || /^ (?:in total|total|in all)\b/iu.test(after)
    const isWorkedOut = TIMES.test(found) || (isTotal && HAS_CURRENCY.test(clause))
    const per =
      amount.per ??
      (isWorkedOut ? undefined : PRICED.exec(before)?.[1]) ??
      (isWorkedOut ? '' : ratesIn(clause.match(EARLIER_RATES)?.join('') ?? '').join('/'))
    const bound = comparatorOf(clause, null, false, false)
    if (amount.comparator === '=' && (bound === '<=' || bound === '>=')) amount.comparator = bound
    const isDifference = DIFFERENCE.test(clause) || /^ (?:less|more|extra)\b/iu.test(after)
    const role = isDifference ? 'difference' : per ? 'rate' : isTotal ? 'total' : 'sum'
    const near = written.slice(start - before.length, end + CONTEXT)
    return [{ start, end, role, amount: inWordsOf(near, per ? { ...amount, per } : amount) }]
  })
})

/** The sums in prose that can be its budget: its stated totals, or else its plain sums, or else its rates. */
export function moneyIn(text: string): ProseSum[] {
  const sums = Map.groupBy(sumsInProse(text), ({ role }) => role)
  return sums.get('total') ?? sums.get('sum') ?? sums.get('rate') ?? []
}
