/**
 * The two balance lines make a budget section add up: the sum of the tasks, and the rest of the total budget.
 * They are subtotals in the typed plan.
 */
import { type Amount, ceilingOf, type Plan, type Sum, type TotalSum } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import { currencyKey } from '../values/currencies.ts'
import { balanceLabelOf } from './balanceLabels.ts'
import { budgetedEntries, combinationOf } from './combination.ts'
import { costOf } from './entryCost.ts'

export const BALANCE_KINDS = ['tasks', 'rest'] as const
export type BalanceKind = (typeof BALANCE_KINDS)[number]

/** Null for a line that the plan has no use for. The rest is negative if the plan overspends. */
export type Balance = Record<BalanceKind, Amount | null>

const KINDS = { tasks: 'tasks', annexed: 'tasks', rest: 'rest', over: 'rest' } as const

export function balanceKindOf({ title }: Sum): BalanceKind | undefined {
  const label = balanceLabelOf(title)
  return label && KINDS[label]
}

export const balanceLines = ({ budget }: Plan, kind?: BalanceKind): Sum[] =>
  budget?.subtotals.filter((one) => (kind ? balanceKindOf(one) === kind : balanceKindOf(one))) ?? []

const signOf = ({ title }: Sum): number => (balanceLabelOf(title) === 'over' ? -1 : 1)

export const signedValue = (line: Sum): number => signOf(line) * line.amount.value

const MAY_BE_SPENT: ReadonlySet<string> = new Set(['partial', 'rate', 'unclear'])

/** What the lines should say. Null while the costs may repeat the tasks. Sums in other currencies are in neither line. */
export function balanceOf(plan: Plan): Balance | null {
  const tasks = budgetedEntries(plan)
    .map((entry) => costOf(entry, plan))
    .filter((cost) => typeof cost !== 'string')
  const combination = combinationOf(plan, tasks)
  if (combination === 'undecided') return null
  const stated = plan.budget?.stated?.amount
  const counted = [
    ...(combination === 'added' ? tasks : []),
    ...(plan.costs ?? []).map(({ amount }) => amount),
  ]
  const unit = (stated ?? counted[0])?.unit ?? ''
  const added = (amounts: readonly Amount[]): number =>
    sum(amounts.filter((one) => currencyKey(one.unit) === currencyKey(unit)).map(ceilingOf))
  const exactly = (value: number): Amount => ({ comparator: '=', value, valueMax: null, unit })
  const listsTasks = combination === 'added' && (stated ?? plan.costs) !== undefined
  const rest = stated && sum([ceilingOf(stated), -added(counted)])
  // An undecided sum may be spending, so only an excess is certain.
  const isOpen = plan.budget?.leftOut.some(({ isDecided, reason }) => !isDecided && MAY_BE_SPENT.has(reason))
  return {
    tasks: listsTasks ? exactly(added(tasks)) : null,
    rest: rest === undefined || (isOpen && rest >= 0) ? null : exactly(rest),
  }
}

/** A line for the tasks says that the costs come on top of them. A line that is out of date gets `parts`, as a 合计 does. */
export function withCheckedBalance(plan: Plan, decisions: Decisions): Plan {
  if (!plan.budget || balanceLines(plan).length === 0) return plan
  const budget = { ...plan.budget }
  if (balanceLines(plan, 'tasks').length > 0) budget.costsIncludeEntries ??= false
  const balance = balanceOf({ ...plan, budget })
  const checked = (line: TotalSum): TotalSum => {
    const kind = balanceKindOf(line)
    const wanted = kind && balance?.[kind]
    if (!wanted || decidedRole(line, decisions)) return line
    // A plan that overspends has nothing left to allot.
    const value = Math.max(0, signOf(line) * wanted.value)
    return value === line.amount.value ? line : { ...line, parts: { ...wanted, value } }
  }
  return { ...plan, budget: { ...budget, subtotals: budget.subtotals.map(checked) } }
}
