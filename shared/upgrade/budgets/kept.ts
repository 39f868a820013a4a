/** A year's tables and files show the budgets that it keeps from its release, with today's reading as a note. */
import { type Amount, ceilingOf, type Goal, type MonthlyItem, type Plan } from '#shared/plan/plan.ts'
import { type BudgetEntry, totalBudget } from '#shared/reading/budget/total.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import { isReleased } from './reread.ts'

type KeptItem = Pick<MonthlyItem, 'block' | 'task' | 'months'> & { budget: number | null }

/** `stated` is the total in the text. It is absent for a version that an amendment has replaced. */
export type KeptBudgets = { currency: string; stated?: number | null; items: KeptItem[] }

/** `keptTotal` replaces the total that today's reader finds in the text. */
export type CostedPlan = Plan & { keptTotal?: Amount | null }

const nameOf = ({ block, task, months }: Omit<KeptItem, 'budget'>): string =>
  JSON.stringify([block, task, months])

const exactly = (value: number | null, unit: string): Amount | null =>
  value === null ? null : { comparator: '=', value, valueMax: null, unit }

const isSame = (one: Amount | null, other: Amount | null): boolean =>
  one && other
    ? ceilingOf(one) === ceilingOf(other) && currencyKey(one.unit) === currencyKey(other.unit)
    : one === other

/** `plan` has the budgets that the words of `frozen` give. */
export function withKept(plan: Plan, frozen: Plan, kept: KeptBudgets): CostedPlan {
  const { costs, leftOut } = totalBudget(plan)
  const keep = <T extends BudgetEntry>(entry: T, cost: Amount | null): T => {
    const current = costs.get(entry) ?? null
    return !isReleased(entry) || isSame(cost, current)
      ? entry
      : { ...entry, isReread: false, kept: { cost, current } }
  }
  const budgets = new Map(kept.items.map((item) => [nameOf(item), item.budget]))
  const keepItem = (item: MonthlyItem, at: number): MonthlyItem => {
    const budget = budgets.get(nameOf(item))
    const unit = frozen.monthly[at]?.amount?.unit ?? kept.currency
    // A year has no figure for an amount in another currency.
    const isForeign = budget === null && currencyKey(unit) !== currencyKey(kept.currency)
    return budget === undefined || isForeign ? item : keep(item, exactly(budget, kept.currency))
  }
  // Those years did not track the budgets of goals, but their files had the frozen amounts.
  const keepGoal = (goal: Goal, at: number): Goal =>
    costs.has(goal) || leftOut.has(goal) ? keep(goal, frozen.goals[at]?.amount ?? null) : goal
  return {
    ...plan,
    monthly: plan.monthly.map(keepItem),
    goals: plan.goals.map(keepGoal),
    ...(kept.stated !== undefined && { keptTotal: exactly(kept.stated, kept.currency) }),
  }
}
