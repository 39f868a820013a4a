import type { Plan } from '#shared/plan/plan.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import type { UpgradeStep } from '../step.ts'
import { type CostedPlan, type KeptBudgets, withKept } from './kept.ts'
import { withCurrentBudgets } from './reread.ts'

/** `plan` starts as the frozen one. */
export type Costing = {
  frozen: { plan: Plan; document: RenderedDocument }
  kept: KeptBudgets | null | undefined
  plan: CostedPlan
}

/** The budgets of an adopted plan's table and files. */
export const BUDGET_UPGRADES: readonly UpgradeStep<Costing>[] = [
  {
    name: 'budgets are read from the frozen words',
    writtenUpTo: '0.5',
    up(costing) {
      const plan = withCurrentBudgets(costing.frozen)
      return plan === costing.plan ? costing : { ...costing, plan }
    },
  },
  {
    name: 'the budgets that the year keeps replace them',
    writtenUpTo: '0.6',
    up: (costing) =>
      costing.kept
        ? { ...costing, plan: withKept(costing.plan, costing.frozen.plan, costing.kept) }
        : costing,
  },
]
