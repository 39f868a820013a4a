/** Which entries have a budget of their own, and how the plan's costs stand to those. */
import { type Amount, ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { quoteSpan, type Reading } from '../fields/spans.ts'
import { currencyKey } from '../values/currencies.ts'
import { costsNothing } from '../values/open.ts'
import { overlapping } from '../text/spanSearch.ts'
import { sumsByCurrency } from './add.ts'
import { isSameBudget } from './entryCost.ts'
import { isTotalLine } from './stated.ts'

function hasBudget({ amount, words, fixed }: Reading): boolean {
  const written = fixed.includes('amount') ? '' : (words?.budget ?? '')
  return Boolean(amount) || (written !== '' && !costsNothing(written))
}

/** The items, then the goals. Of entries that share a budget only the first is listed. One whose year has `kept` a figure always is. */
export function budgetedEntries({ monthly, goals, review, period }: Plan): Reading[] {
  const reviewed = new Set(review)
  const entries = [...monthly, ...goals]
  const byBlock = Map.groupBy(entries, ({ block }) => block)
  const listed = new Set<Reading>()
  return entries.filter((entry: Reading & { kept?: object }) => {
    if (reviewed.has(entry.block)) return false
    const inBlock = byBlock.get(entry.block) ?? []
    const others = entry.amount ? overlapping(inBlock, quoteSpan(entry)) : inBlock
    const hasNoCost =
      !hasBudget(entry) ||
      others.some((one) => isSameBudget(entry, one) && listed.has(one)) ||
      isTotalLine(entry, period)
    if (hasNoCost && !entry.kept) return false
    listed.add(entry)
    return true
  })
}

/** Whether the costs are large enough, in each currency, to include the budgets of the entries. */
export function covers(costs: readonly Amount[], entries: readonly Amount[]): boolean {
  const limits = new Map(sumsByCurrency(costs).map((total) => [currencyKey(total.unit), ceilingOf(total)]))
  return sumsByCurrency(entries).every(
    (total) => ceilingOf(total) <= (limits.get(currencyKey(total.unit)) ?? 0),
  )
}

export function combinationOf(
  { costs = [], budget }: Plan,
  entries: readonly Amount[],
): 'added' | 'included' | 'undecided' {
  if (costs.length === 0 || entries.length === 0 || budget?.costsIncludeEntries === false) return 'added'
  // Entries that have outgrown the costs would otherwise overspend unseen.
  const amounts = costs.map(({ amount }) => amount)
  return budget?.costsIncludeEntries && covers(amounts, entries) ? 'included' : 'undecided'
}
