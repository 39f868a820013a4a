/** The one place that decides what is left of a plan's money (RULES R14). */
import { sum } from '#shared/plan/lib/sum.ts'
import { type Amount, ceilingOf, type Plan, type Sum } from '#shared/plan/plan.ts'
import { sumsByCurrency } from '../reader/sums.ts'
import type { Combination } from './schema.ts'
import { countUndecided, totalBudget } from './total.ts'

export type PlanMoney = {
  /** The spending, with one sum for each currency. Each row counts once. */
  totals: Amount[]
  stated: Amount | null
  /** The plan's costs, which are no entries. */
  costs: readonly Sum[]
  income: readonly Sum[]
  combination: Combination
  /** The number of things about money that the author has yet to decide. */
  undecided: number
}

export function moneyOfPlan(plan: Plan, { sums, combination } = totalBudget(plan)): PlanMoney {
  return {
    totals: sums.map(({ total }) => total),
    stated: plan.budget?.stated?.amount ?? null,
    costs: plan.costs ?? [],
    income: plan.income ?? [],
    combination,
    undecided: countUndecided(plan, combination),
  }
}

/** A plan can rely only on the bottom of a range of income. */
export const countedIncome = ({ amount }: Sum): Amount =>
  amount.comparator === 'range' ? { ...amount, comparator: '>=', valueMax: null } : amount

/** One sum for each currency. */
export const totalIncome = ({ income }: Pick<PlanMoney, 'income'>): Amount[] =>
  sumsByCurrency(income.map(countedIncome))

export type FundsLeft = {
  /** What the spending is taken from, and how much that is. */
  of: 'stated' | 'income'
  funds: Amount
  /** `atLeastOver` while it is undecided whether the costs include the entries. */
  state: 'left' | 'over' | 'atLeastOver'
  /** Never negative. */
  amount: Amount
}

/**
 * The stated budget, or else the income, less the spending. Null if they are in several currencies, or if a sum that is
 * still undecided might use up what is left.
 */
export function whatIsLeft(money: PlanMoney): FundsLeft | null {
  const { totals, stated, undecided, costs, combination } = money
  const [funds, ...otherFunds] = stated ? [stated] : totalIncome(money)
  const isOpen = combination === 'undecided'
  const apart = isOpen ? costs.map(({ amount }) => amount) : []
  if (!funds || sumsByCurrency([funds, ...otherFunds, ...totals, ...apart]).length > 1) return null
  // Whatever the answer, the spending is at least the larger of the entries and the costs.
  const least = Math.max(sum(totals.map(ceilingOf)), sum(apart.map(ceilingOf)))
  const left = sum([ceilingOf(funds), -least])
  if (left >= 0 && undecided > 0) return null
  return {
    of: stated ? 'stated' : 'income',
    funds,
    state: left >= 0 ? 'left' : isOpen ? 'atLeastOver' : 'over',
    amount: { comparator: '=', value: Math.abs(left), valueMax: null, unit: funds.unit },
  }
}
