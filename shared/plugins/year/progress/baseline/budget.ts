import { type Amount, ceilingOf, type Plan } from '#shared/plan/plan.ts'
import type { BudgetTotal } from '#shared/reading/budget/schema.ts'
import { countLeftOut } from '#shared/reading/budget/words.ts'
import { statedTotal } from '#shared/reading/reader/sums.ts'
import { countUndecided } from '#shared/reading/table/table.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { Line } from './lines.ts'
import { clausesOf, releasedTotal } from './releasedAmounts.ts'

const PLAN_TOTAL =
  /[总總][预預]算|[预預]算[总總][额額]|(?:全年|年度)(?:工[会會])?(?:[经經][费費])?[预預]算|total budget/iu
const SECTION_TOTAL = /[合共总總][计計]|\btotal\b/iu
const INCOME = /收入|income/iu

/** The reading from which budgets are those of `totalBudget`. */
export const WHOLE_VALUES = 8

/** The reading from which an open year keeps the budgets that it was adopted with. */
export const KEPT_BUDGETS = 9

/** Years that 0.5 or earlier adopted keep the total that their release found. */
function releasedStated(lines: readonly Line[], reading: number): Amount | null {
  const totals = (pattern: RegExp, among: readonly Line[]): Amount[] =>
    among
      .flatMap(({ text }) => clausesOf(text))
      .filter((clause) => pattern.test(clause) && !INCOME.test(clause))
      .flatMap((clause) => releasedTotal(clause, clause.search(pattern), reading) ?? [])
  const overall = totals(
    PLAN_TOTAL,
    lines.filter(({ type }) => type !== 'monthlyItem'),
  )
  const inSection = lines.filter(({ section }) => section?.kind === 'budget')
  const found = overall.length > 0 ? overall : totals(SECTION_TOTAL, inSection)
  return new Set(found.map(ceilingOf)).size === 1 ? (found[0] ?? null) : null
}

/** The total budget, if the text states exactly one. A plan that 0.6 or earlier froze has no `budget`. */
export function statedBudget(
  lines: readonly Line[],
  reading: number,
  { budget, period }: Pick<Plan, 'budget' | 'period'>,
): Amount | null {
  if (reading < WHOLE_VALUES) return releasedStated(lines, reading)
  if (budget) return budget.stated?.amount ?? null
  const budgetLines = lines.map(({ text, type, section }) => ({
    text,
    isItem: type === 'monthlyItem',
    isInBudgetSection: section?.kind === 'budget',
  }))
  return statedTotal(budgetLines, period)
}

/**
 * Names the plan's budget if its undecided sums could change it. A stated total depends only on its own costs and on
 * other sums that may be the total. A plan that 0.6 or earlier froze asked its author nothing.
 */
export function undecidedBudget(plan: Plan, total: BudgetTotal): Baseline['undecided'] {
  if (!plan.budget) return undefined
  const { stated, leftOut } = plan.budget
  if (stated === null) {
    const count = countUndecided(plan, total.otherCosts?.combination ?? 'added') + countLeftOut(total)
    return count > 0 ? 'items' : undefined
  }
  const hasRival = leftOut.some(({ reason, isDecided }) => reason === 'overall' && !isDecided)
  return stated.parts || hasRival ? 'text' : undefined
}
