import type { PlanId } from '#shared/plan/ids.ts'
import { ceilingOf } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import { countLeftOut } from '#shared/reading/budget/words.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'

/** The sum of the rows and the costs. Null if the plan was adopted without saying whether one includes the other. */
function allotted({ items, goals, total, currency }: Baseline): number | null {
  if (total?.otherCosts) {
    const own = total.sums.find((one) => currencyKey(one.total.unit) === currencyKey(currency))
    return own && total.otherCosts.combination !== 'undecided' ? ceilingOf(own.total) : null
  }
  const shares = [...items, ...goals].flatMap((row) => (row.removed ? [] : (row.budget ?? [])))
  return shares.length > 0 ? sum(shares) : null
}

/** The year's budget: the chair's figure, else the total in the text, else the sum of the rows and the costs. */
export const plannedOf = (baseline: Baseline, state: ProgressState): number | null =>
  state.budget ?? baseline.budget ?? allotted(baseline)

/** How many budgets and other currencies the year's budget lacks, if it is a sum of the rows. */
export const leftOutOf = ({ budget, total }: Baseline, state: ProgressState): number =>
  (state.budget ?? budget) === null && total ? countLeftOut(total) + total.sums.slice(1).length : 0

export type Spending = { planned: number | null; spent: number; leftOut?: number; isUndecided?: true }

/** What is left of the year's budget; negative if it is overspent. Null while that budget is unknown or undecided (RULES R14). */
export const remainderOf = ({ planned, spent, isUndecided }: Spending): number | null =>
  planned === null || isUndecided ? null : sum([planned, -spent])

/** What the files of one adopted version must show instead of today's reading. Null if that reading is the year's. */
export function keptBudgetsOf(baseline: Baseline, plan: PlanId): KeptBudgets | null {
  if (!baseline.kept) return null
  return {
    currency: baseline.currency,
    ...(baseline.current === plan && { stated: baseline.budget }),
    items: baseline.items.map(({ block, task, months, budget }) => ({ block, task, months, budget })),
  }
}
