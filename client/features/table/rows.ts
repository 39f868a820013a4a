/** The table as the screen shows it: the plan's groups, and below them its costs and deleted rows. */
import { useMemo, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { type CostRow, costRows } from '#shared/reading/table/costRows.ts'
import { type Grouping, groupRows, type GroupSubject, type TaskGroup } from '#shared/reading/table/groups.ts'
import { type TaskRow, type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import type { RowRef } from '#shared/writing/operations.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { DataColumn } from './cursor.ts'
import { createIdentifier, type Identified, identify } from './rowIdentity.ts'

/** A cost has a `sum` instead of an `entry`. `key` is unique in one reading, and may be another row's in the next. */
export type PlainRow = Omit<TaskRow, 'entry' | 'kind'> &
  RowRef & {
    entry?: BudgetEntry
    sum?: Sum
    /** The only cells that it has. The others are blank and cannot be edited. */
    columns?: readonly DataColumn[]
    /** Only another version of the text has it, so no command gets it. */
    isDeleted?: boolean
  }
/** `id` follows the row's entry from one reading to the next. */
export type ShownRow = PlainRow & { id: string }

/** The groups below the plan's own. Each has its name in `tableWords.groups`. */
export type LowerGroupKind = 'costs' | 'deleted'
type Group<Row> = (GroupSubject | { kind: LowerGroupKind }) &
  Pick<TaskGroup, 'key' | 'sums' | 'shared'> & { rows: readonly Row[] }
type PlainGroup = Group<PlainRow>
export type ShownGroup = Group<ShownRow>

export const taskTableOfState = memoizeWeak(
  ({ plan, blocks }: Pick<TypedPlanState, 'plan' | 'blocks'>): TaskTable =>
    taskTableOf(plan, withoutStruck(blocks)),
)

export const withCosts = (table: TaskTable): (TaskRow | CostRow)[] => [...table.rows, ...costRows(table)]

/** The table's rows by block. In a table of the text, an entry belongs to every cell of its row. */
export const rowsByBlock = memoizeWeak((typed: TypedPlanState) => {
  const lines = new Map(typed.blocks.map(({ id, cell }) => [id, cell ? `${cell.table} ${cell.row}` : id]))
  const byLine = Map.groupBy(withCosts(taskTableOfState(typed)), ({ block }) => lines.get(block))
  return (block: BlockId): readonly (TaskRow | CostRow)[] => byLine.get(lines.get(block)) ?? []
})

const COST_COLUMNS: readonly DataColumn[] = ['title', 'budget']

const costGroup = memoizeWeak((table: TaskTable): PlainGroup => ({
  kind: 'costs',
  key: 'costs',
  sums: sumsByCurrency(table.costs.map(({ amount }) => amount)),
  shared: 0,
  rows: costRows(table).map((row) => ({ ...row, columns: COST_COLUMNS })),
}))

const distinctRows = (groups: readonly PlainGroup[]): PlainRow[] => [
  ...new Set(groups.flatMap(({ rows }) => rows)),
]

export type KnownRows = Identified<PlainRow>

type GroupOptions = {
  grouping: Grouping
  members: readonly string[]
  /** They come last, in a group of their own. */
  deleted: readonly PlainRow[]
  /** The rows of an earlier visit, whose ids the remembered cursor has. */
  earlier: KnownRows | undefined
}

type Groups = {
  /** Includes groups without rows. */
  all: ShownGroup[]
  known: KnownRows
  /** The same rows in a later reading; undefined for one that is gone. */
  follow: (rows: readonly ShownRow[], later: TypedPlanState) => (ShownRow | undefined)[]
}

export function useGroups(
  typed: TypedPlanState,
  { grouping, members, deleted, earlier }: GroupOptions,
): Groups {
  const [identifyNext] = useState(() => createIdentifier<PlainRow>(earlier))
  return useMemo((): Groups => {
    const groupsOf = (state: TypedPlanState): PlainGroup[] => [
      ...groupRows(taskTableOfState(state), grouping, members),
      costGroup(taskTableOfState(state)),
      { kind: 'deleted', key: 'deleted', sums: [], shared: 0, rows: deleted },
    ]
    const plain = groupsOf(typed)
    const known = identifyNext(distinctRows(plain))
    const byKey = new Map(known.rows.map((row) => [row.key, row]))
    return {
      all: plain.map((one) => ({ ...one, rows: one.rows.flatMap(({ key }) => byKey.get(key) ?? []) })),
      known,
      follow: (rows, later) => {
        const now = later === typed ? known : identify(distinctRows(groupsOf(later)), known)
        const byId = new Map(now.rows.map((row) => [row.id, row]))
        return rows.map(({ id }) => byId.get(id))
      },
    }
  }, [typed, grouping, members, deleted, identifyNext])
}
