/** Finds a total in the text that is not the plan's. Such a text cannot go to a vote (RULES V5). */
import { sum as add } from '#shared/plan/lib/sum.ts'
import { type Amount, ceilingOf, type Sum } from '#shared/plan/plan.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { balanceKindOf } from '#shared/reading/reader/sums.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import { isTotalOfLines, type PlacedSum, sumsOfPlan } from '#shared/writing/costs/sums.ts'

/** The 合计 that stands for all spending. Beside a stated budget, that is the only one in the section of all the costs. */
export function grandTotalOf(reading: PlanReading): PlacedSum | undefined {
  const all = sumsOfPlan(reading)
  const costs = all.filter(({ role }) => role === 'cost')
  if (costs.length === 0) return undefined
  const totals = all.filter(isTotalOfLines)
  const stated = totals.find(({ role }) => role === 'stated')
  if (stated) return stated
  const [only, other] = totals.filter(({ shape, line }) => shape === 'total' && line.topic === 'budget')
  if (!only || other || only.line.isNested) return undefined
  // A line for the tasks below it shows that it is a subtotal.
  const isContinued = all.slice(all.indexOf(only)).some(({ sum }) => balanceKindOf(sum) === 'tasks')
  return !isContinued && costs.every(({ line }) => line.scope === only.line.scope) ? only : undefined
}

export type TwoTotals = {
  inText: Sum
  total: Amount
  /** The other setting of the costs' switch would give the text's total. */
  isBySwitch: boolean
}

/** 预算总计5万元，其中体检2万元 and 合计约5万元 state a limit, which the costs need not reach. */
function addsUpList(reading: PlanReading, total: PlacedSum): boolean {
  const all = sumsOfPlan(reading)
  return (
    total.sum.amount.comparator === '=' &&
    all.slice(0, all.indexOf(total)).some(({ role }) => role === 'cost')
  )
}

/** Without an annex, a total that is merely miscalculated is the paper's only one, and is asked about (wrongTotal.ts). */
export function twoTotalsOf(reading: PlanReading): TwoTotals | null {
  const { plan, front } = reading
  const line = front.summary || !plan.costs ? undefined : grandTotalOf(reading)
  if (line === undefined) return null
  const inText = line.sum
  const isAlike = ({ unit }: Amount): boolean => currencyKey(unit) === currencyKey(inText.amount.unit)
  const { sums, costs: ofTasks, combination } = totalBudget(plan)
  const total = sums.map((one) => one.total).find(isAlike)
  const written = ceilingOf(inText.amount)
  if (!total || combination === 'undecided' || ceilingOf(total) === written) return null
  const tasks = add([...ofTasks.values()].filter(isAlike).map(ceilingOf))
  const isBySwitch = written === add([ceilingOf(total), combination === 'added' ? -tasks : tasks])
  const hasAnnex = front.fields === 'annex' && plan.goals.length + plan.monthly.length > 0
  return isBySwitch || (hasAnnex && addsUpList(reading, line)) ? { inText, total, isBySwitch } : null
}
