/** The table as the screen shows it: the plan's groups, and below them the measures that a plugin will track. */
import { useEffect, useMemo, useState } from 'react'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Entry } from '#shared/reading/budget/total.ts'
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import { type Grouping, groupRows, type GroupSubject, type TaskGroup } from '#shared/reading/table/groups.ts'
import { type TaskRow, type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { PLUGINS } from '../../plugins/index.ts'
import type { ClientPlugin } from '../../plugins/types.ts'

/** A measure has a `span` instead of an `entry`. */
export type ShownRow = Omit<TaskRow, 'entry'> & EntryRef & { entry?: Entry }
export type ShownGroup = (GroupSubject | { kind: 'measures' }) &
  Pick<TaskGroup, 'key' | 'sums' | 'shared'> & { rows: readonly ShownRow[] }

type MeasureFinder = Awaited<ReturnType<NonNullable<ClientPlugin['measures']>>>

const loadMeasures = PLUGINS.find(({ measures }) => measures)?.measures

export const tableOf = memoizeWeak(({ plan, blocks }: TypedPlanState): TaskTable =>
  taskTableOf(plan, withoutStruck(blocks)),
)

const measureRows = memoizeWeak((measures: ReturnType<MeasureFinder>): ShownRow[] =>
  measures.map(({ block, start, end, title }, at) => ({
    // Not by its offset, which an edit of an earlier measure changes.
    key: `${block} measure ${measures.slice(at).findLastIndex((one) => one.block === block)}`,
    block,
    kind: 'monthlyItem',
    index: 0,
    span: { start, end },
    cells: { title, target: '', time: '', frequency: '', owners: '', budget: '' },
    months: [],
    cost: null,
    leftOut: null,
    section: null,
  })),
)

/** Null until it has loaded, and without the plugin. */
function useMeasureFinder(isNeeded: boolean): MeasureFinder | null {
  const [find, setFind] = useState<MeasureFinder | null>(null)
  useEffect(() => {
    if (!isNeeded) return
    loadMeasures?.().then(
      (loaded) => setFind(() => loaded),
      (cause: unknown) => console.warn('measures:', cause),
    )
  }, [isNeeded])
  return isNeeded ? find : null
}

/** Includes groups without rows. Only those who can edit see the measures. */
export function useGroups(
  typed: TypedPlanState,
  grouping: Grouping,
  members: readonly string[],
  editable: boolean,
): ShownGroup[] {
  const find = useMeasureFinder(editable)
  return useMemo(
    () => [
      ...groupRows(tableOf(typed), grouping, members),
      { kind: 'measures', key: 'measures', sums: [], shared: 0, rows: find ? measureRows(find(typed)) : [] },
    ],
    [typed, grouping, members, find],
  )
}
