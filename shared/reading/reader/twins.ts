/**
 * A twin is a goal that only counts the object of a task: the 一间 of 年底前建好一间休息室. It gives no row,
 * unless a member has kept it or given it a value.
 */
import { tailsIn } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { rowState } from '#shared/plan/decisions/parts.ts'
import { overlap, quoteSpan } from './fields/spans.ts'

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

export const isKeptTwin = ({ goal, hasOwnLabel }: Twin, decisions: Decisions | undefined): boolean =>
  hasOwnLabel || rowState(goal, decisions) === 'kept'
