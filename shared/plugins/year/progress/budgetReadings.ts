/** A year's budget, and its two readings if one that is kept from 0.5 or earlier reads differently today. */
import type { PlanId } from '#shared/plan/ids.ts'
import { ceilingOf } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import { countLeftOut } from '#shared/reading/budget/words.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'
import { WHOLE_VALUES } from './baseline/budget.ts'
import { withFigures } from './baseline/keptBudgets.ts'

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

/** The baseline with the figures that the chair chose. */
export const asChosen = (baseline: Baseline, { isReread }: ProgressState): Baseline =>
  baseline.reread && isReread ? withFigures(baseline, baseline.reread) : baseline

type Reading = { planned: number | null; currency: string; isStated: boolean; leftOut: number }

export type BudgetReadings = {
  kept: Reading
  reread: Reading
  /** The items whose budgets differ. */
  items: { key: string; title: string; kept: number | null; reread: number | null }[]
}

/** Null if the choice between the two would change no figure. */
export function budgetReadings(baseline: Baseline, state: ProgressState): BudgetReadings | null {
  if (baseline.reread === undefined) return null
  const current = withFigures(baseline, baseline.reread)
  const readingOf = (one: Baseline): Reading => ({
    planned: plannedOf(one, state),
    currency: one.currency,
    isStated: one.budget !== null,
    leftOut: leftOutOf(one, state),
  })
  const [kept, reread] = [readingOf(baseline), readingOf(current)]
  const items = baseline.items.flatMap(({ key, title, task, budget, removed }, at) => {
    const other = current.items[at]?.budget ?? null
    return removed || other === budget ? [] : { key, title: title ?? task, kept: budget, reread: other }
  })
  return kept.planned === reread.planned && items.length === 0 ? null : { kept, reread, items }
}

/** What the files of one adopted version must show instead of today's reading. Null if that reading is the year's. */
export function keptBudgetsOf(baseline: Baseline, state: ProgressState, plan: PlanId): KeptBudgets | null {
  const isKept = baseline.reread ? !state.isReread : baseline.reading < WHOLE_VALUES
  if (!isKept) return null
  return {
    currency: baseline.currency,
    ...(baseline.current === plan && { stated: baseline.budget }),
    items: baseline.items.map(({ block, task, months, budget }) => ({ block, task, months, budget })),
  }
}
