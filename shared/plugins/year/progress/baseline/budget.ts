import { type Amount, ceilingOf, type Plan } from '#shared/plan/plan.ts'
import type { BudgetTotal } from '#shared/reading/budget/schema.ts'
import { type BudgetEntry, countUndecided, totalBudget } from '#shared/reading/budget/total.ts'
import { countLeftOut } from '#shared/reading/budget/words.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'

/**
 * Names the plan's budget if its undecided sums could change it. A stated total depends only on its own costs and on
 * other sums that may be the total.
 */
function undecidedBudget(plan: Plan, total: BudgetTotal): Baseline['undecided'] {
  if (!plan.budget) return undefined
  const { stated, leftOut } = plan.budget
  if (stated === null) {
    const count = countUndecided(plan, total.otherCosts?.combination ?? 'added') + countLeftOut(total)
    return count > 0 ? 'items' : undefined
  }
  const hasRival = leftOut.some(({ reason, isDecided }) => reason === 'overall' && !isDecided)
  return stated.parts || hasRival ? 'text' : undefined
}

type YearBudget = {
  figures: Pick<Baseline, 'currency' | 'budget' | 'total' | 'undecided'>
  /** In the year's currency. */
  budgetOf: (entry: BudgetEntry | undefined) => number | null
}

/** `first` is the amount that decides the year's currency. */
export function budgetsOf(
  plan: Plan,
  stated: Amount | null = plan.budget?.stated?.amount ?? null,
  first: Amount | null | undefined = stated ?? plan.monthly.find(({ amount }) => amount)?.amount,
): YearBudget {
  const { costs, sums, notes, otherCosts } = totalBudget(plan)
  const total = { sums, notes, ...(otherCosts && { otherCosts }) }
  const undecided = undecidedBudget(plan, total)
  const currency = (first ?? sums[0]?.total)?.unit ?? (plan.lang === 'en' ? 'yuan' : '元')
  return {
    figures: { currency, budget: stated && ceilingOf(stated), total, ...(undecided && { undecided }) },
    budgetOf(entry) {
      const cost = entry && costs.get(entry)
      return cost && currencyKey(cost.unit) === currencyKey(currency) ? ceilingOf(cost) : null
    },
  }
}
