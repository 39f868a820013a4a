import { BlockId } from '#shared/plan/ids.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { Baseline, TrackedGoal } from '#shared/record/progress/baseline.ts'
import { formatFigure } from './format.ts'
import { goalResult, isMet } from './goalResult.ts'
import { mergeGroups } from '#shared/record/progress/merges.ts'
import { type GoalProgress, type ProgressRow, reportTotals } from './rows.ts'
import type { RowContext } from './sources.ts'
import type { ProgressState } from '#shared/record/progress/state.ts'
import { themeFinder } from './themes.ts'

const titleOf = ({ title, quote }: TrackedGoal): string => title ?? quote

/** A goal that members added is in no block, so its key stands in for one. */
function addedGoals({ lang }: Baseline, { added }: ProgressState): TrackedGoal[] {
  return [...added].flatMap(([key, { title, section, span, goal }]): TrackedGoal[] => {
    if (goal === undefined) return []
    const { counting, value, unit } = goal
    const quote =
      value === null ? title : `${title}${lang === 'en' ? ': ' : ''}${formatFigure(value, unit, lang)}`
    const place = { key, block: BlockId.parse(key), section, start: 0, source: 'prose' as const }
    const target = { comparator: '=' as const, value, valueMax: null, unit: unit || null, deadline: null }
    return [
      {
        ...place,
        ...target,
        quote,
        metric: title,
        due: span?.last ?? null,
        measure: counting === 'units' ? 'rating' : counting,
        perUnit: counting === 'units',
        owners: [],
        doubt: null,
        fixed: [],
        proposed: true,
        removed: false,
      },
    ]
  })
}

/** The rows of goals, hidden ones included. `reportsOn` finds reports by their goal. */
export function goalRows({ baseline, state, reportsOn, link }: RowContext): ProgressRow[] {
  const themeOf = themeFinder(baseline.sections)
  const listed = [...baseline.goals, ...addedGoals(baseline, state)].filter(
    ({ key, removed, proposed }) => (proposed && !removed) || reportsOn([key]).length > 0,
  )
  return mergeGroups(listed, state.changes).map((parts) => {
    const [head, ...merged] = parts
    const { key, quote, block } = head
    const isAdded = state.added.has(key)
    const change = state.changes.get(key)
    const title = change?.title ?? titleOf(head)
    const reports = reportsOn(parts.map((one) => one.key))
    const planned = head.due === null ? null : { first: head.due, last: head.due }
    const span = change?.span ?? planned
    const counted = { ...head, measure: change?.counting ?? (head.perUnit ? 'units' : head.measure) }
    const goal: GoalProgress = {
      ...counted,
      ...goalResult(counted, reports),
      title,
      due: span?.last ?? null,
      people: head.owners.map(link),
      reports,
    }
    return {
      ...themeOf(head.section),
      ...reportTotals(reports),
      key,
      kind: 'goal',
      title,
      originalTitle: titleOf(head),
      quote,
      block: isAdded ? null : block,
      origin: isAdded ? 'added' : head.removed ? 'removed' : 'scheduled',
      item: null,
      goal,
      owners: goal.people,
      span,
      moves: change?.span ? [{ key, from: planned, to: change.span }] : [],
      hidden: change?.hidden ?? false,
      merged: merged.map((one) => ({
        key: one.key,
        title: titleOf(one),
        quote: one.quote,
        section: one.section,
      })),
      occurrences: [],
      status: goal.verdict === 'unreported' ? 'unreported' : isMet(goal) ? 'done' : 'under-way',
      statusReport: reports.findLast(({ id }) => id === goal.sources.at(-1)) ?? null,
      budget: parts.some(({ budget }) => budget != null) ? sum(parts.map(({ budget }) => budget)) : null,
    }
  })
}
