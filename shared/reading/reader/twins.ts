/**
 * A twin is a goal that only counts the object of a task: the 一间 of 年底前建好一间休息室. It gives no row. Earlier
 * releases listed it beside its item, so it stays where a member dropped that item or gave the goal a value.
 */
import { tailsIn } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { decidedRole, isRejectable, verdictKey, type Verdicts } from '#shared/plan/decisions/verdicts.ts'
import { overlap, quoteSpan } from './fields/spans.ts'
import { startsWithSeason } from './items/seasonalItems.ts'

/** `end` is where the block's next entry starts, so a label or a sum before it is about the twin. */
export type Twin = { goal: Goal; item: MonthlyItem; end: number; hasOwnLabel: boolean }

type Entries = { goals: readonly Goal[]; monthly: readonly MonthlyItem[] }

/** The offsets of the labels that can only be a goal's: 本目标经费, or a plain 经费 in one bracket with 本事项经费. */
export const goalLabelsIn = (text: string): number[] =>
  tailsIn(text).flatMap(({ fields }) => {
    const hasItemBudget = fields.some(({ name, scope }) => name === 'budget' && scope?.kind === 'monthlyItem')
    return fields
      .filter(({ name, scope }) => (scope ? scope.kind === 'goal' : name === 'budget' && hasItemBudget))
      .map(({ start }) => start)
  })

/** The goals of a block that are not among `targets`, which are its goals without twins. */
export function twinsAmong(
  { goals, monthly }: Entries,
  targets: readonly Goal[],
  labels: readonly number[],
): Twin[] {
  const targetStarts = new Set(targets.map(({ start }) => start))
  return goals.flatMap((goal) => {
    if (targetStarts.has(goal.start)) return []
    const words = quoteSpan(goal)
    const item = monthly.find((one) => overlap(quoteSpan(one), words))
    const end = Math.min(...[...goals, ...monthly].flatMap(({ start }) => (start >= words.end ? start : [])))
    return item ? { goal, item, end, hasOwnLabel: labels.some((at) => goal.start < at && at < end) } : []
  })
}

/** Dropping a sentence's only row also decides its sum. So a decided sum shows that the member saw no twin. */
function hasDecidedSum({ item, end }: Twin, { costs = [], budget }: Plan, verdicts: Verdicts): boolean {
  return [
    ...costs,
    ...(budget?.leftOut ?? []),
    ...(budget?.subtotals ?? []),
    ...(budget?.stated ? [budget.stated] : []),
  ].some(
    (sum) =>
      sum.block === item.block &&
      item.start <= sum.start &&
      sum.start < end &&
      decidedRole(sum, verdicts) !== undefined,
  )
}

/** Whether a twin has a row. `plan` is read without any twin, and `former` are its `formerRejections`. */
export function isKeptTwin(twin: Twin, plan: Plan, verdicts: Verdicts, former: Verdicts): boolean {
  const { goal, item, hasOwnLabel } = twin
  if (hasOwnLabel || verdicts[verdictKey(goal)] === 'right') return true
  if (!isRejectable(item)) return false
  // Only 0.8 listed the twin of a season's item, and it stored its verdicts under other words.
  if (startsWithSeason(item.quote)) return former[verdictKey(item)] === 'wrong'
  return verdicts[verdictKey(item)] === 'wrong' && !hasDecidedSum(twin, plan, verdicts)
}
