/** The sums in the sentences of a budget, which also tell of its limits and of where the money comes from. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { LiveBlock } from '../text/struck.ts'
import { plainForm } from '../values/numbers.ts'
import type { Value } from '../values/working.ts'
import { type LineSum, sumsOf, valuesOf } from './lineSums.ts'
import { budgetCostOf, clauseOf, LIMIT, NAMES_INCOME } from './rowSums.ts'

/** For each value, whether its clause or its own words call it a limit or an income. */
function otherMoneyIn(written: string, values: readonly Value[]): boolean[] {
  const text = plainForm(written)
  return values.map((value, at) => {
    const clause = clauseOf(text, value, values[at - 1], values[at + 1])
    return NAMES_INCOME.test(clause) || LIMIT.test(`${clause} ${text.slice(value.start, value.end)}`)
  })
}

export const hasLimitOrIncome = (text: string): boolean => otherMoneyIn(text, valuesOf(text)).includes(true)

/** Any sum that may be something else than a cost is in doubt. */
export const sentenceSums = memoizeWeak((block: LiveBlock): LineSum[] => {
  const values = valuesOf(block.text)
  const isOther = otherMoneyIn(block.text, values)
  const found = sumsOf(block, values)
  for (const [at, one] of found.entries()) {
    const value = values[at]
    if (value === undefined || one.shape !== 'plain' || one.isLabelled) continue
    const cost = isOther[at] ? null : budgetCostOf(block.text, value, values[at - 1], values[at + 1])
    if (cost === null) one.shape = 'unclear'
    if (cost === 'presumed') one.isPresumed = true
  }
  return found
})
