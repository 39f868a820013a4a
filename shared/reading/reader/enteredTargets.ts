/** A target has a usual form in the task table, unless a member entered it in other words: 至少20人 for 不少于20人. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { decidedBlocks, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { wasEntered } from '#shared/plan/decisions/parts.ts'
import { parseQuantity } from './values/quantity.ts'

/** An unchanged goal stays the same object. The 3场 of 至少举办3场 would misstate its target, and so keeps the usual form. */
const asEntered = memoizeWeak((goal: Goal): Goal => {
  const said = parseQuantity(goal.words?.target ?? '')
  return said?.comparator === goal.comparator && said.value === goal.value
    ? { ...goal, targetEntered: true }
    : goal
})

export function withEnteredTargets(goals: Goal[], decisions: Decisions = {}): Goal[] {
  const judged = decidedBlocks(decisions)
  return goals.map((goal) =>
    judged.has(goal.block) && wasEntered(goal, 'target', decisions) ? asEntered(goal) : goal,
  )
}
