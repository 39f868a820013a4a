/** The budgets of an adopted plan's tables and files. */
import type { Plan } from '#shared/plan/plan.ts'
import type { CostedPlan } from '#shared/upgrade/budgets/kept.ts'
import { isReleased } from '#shared/upgrade/budgets/reread.ts'
import { BUDGET_UPGRADES, type Costing } from '#shared/upgrade/budgets/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import type { BudgetEntry } from './total.ts'

export type { CostedPlan, KeptBudgets } from '#shared/upgrade/budgets/kept.ts'
export { unsaidFields } from '#shared/upgrade/budgets/reread.ts'

/** A frozen plan for totals and sheets: with the year's `kept` budgets, or else with those that its words give. */
export const withYearBudgets = (frozen: Costing['frozen'], kept: Costing['kept']): CostedPlan =>
  upgrade(BUDGET_UPGRADES, { frozen, kept, plan: frozen.plan }).plan

/** Whether the year may have other budgets for these goals and items than their words give. */
export const mayKeepBudgets = ({ monthly, goals }: Plan): boolean => [...monthly, ...goals].some(isReleased)

/** Whether any goal or item has a figure that its words do not give today. */
export function hasKeptBudgets({ monthly, goals }: Plan): boolean {
  const entries: BudgetEntry[] = [...monthly, ...goals]
  return entries.some(({ kept }) => kept !== undefined)
}
