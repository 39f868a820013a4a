/**
 * Lets a stored change follow a task into another table cell. For example, a budget is suggested for the picnic in
 * May's cell, and a colleague moves the picnic to June's cell before the suggestion is accepted.
 */
import { isRenamedKey, leadsTo, renamedKey } from '#shared/plan/decisions/renames.ts'
import type { Verdicts } from '#shared/plan/decisions/verdicts.ts'
import { matchRows, matchRowsWithEvidence, type Row } from '#shared/reading/reader/matchRows.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import { monthCellsOf } from '../schedule/monthRows.ts'
import type { Operation } from '../operations.ts'
import { WorkingCopy } from '../change/workingCopy.ts'
import { writeInMerge } from '../write.ts'
import { isDeleted, isRenamedTo, notedTitle } from './follow.ts'
import { blockIdsOf, isTable } from './revert.ts'
import { lineOf, type PlanRow, rowsIn } from './rows.ts'
import { blockIn, type Version, type Versioner } from './version.ts'

type Stored = Pick<Change, 'cell' | 'from'>

const storedCells = ({ cell, from }: Stored): string[] =>
  cell === null ? from.filter(isTable).flatMap(blockIdsOf) : [cell]

/** The tasks in a change's cells, such as May's, and the `others` in the same table. */
function tasksOf(change: Stored, version: Version): { own: PlanRow[]; others: PlanRow[] } {
  const cells = new Set(storedCells(change))
  const tableOf = (id: string): number | undefined => blockIn(version).get(id)?.cell?.table
  const tables = new Set(Array.from(cells, tableOf).filter((table) => table !== undefined))
  const tasks = rowsIn(version).filter(({ entry, block }) => entry && tables.has(tableOf(block) ?? -1))
  const { own = [], others = [] } = Object.groupBy(tasks, ({ block }) =>
    cells.has(block) ? 'own' : 'others',
  )
  return { own, others }
}

/** The `rows` that the `lost` tasks became: "Picnic" in another cell, or "Barbecue" if a member renamed it to that. */
function becomeOf(lost: readonly Row[], rows: readonly PlanRow[], { verdicts }: Version): PlanRow[] {
  const matches = matchRowsWithEvidence(lost, rows, 'title')
  const renames = Object.keys(verdicts).filter(isRenamedKey)
  const isRenamed = (row: PlanRow): boolean =>
    lost.some(({ cells: { title = '' } }) => leadsTo(renames, title, notedTitle(row)))
  return rows.filter((row) => matches.get(row)?.by === 'title' || isRenamed(row))
}

function tasksInTable(version: Version, cell: string): PlanRow[] {
  const { own, others } = tasksOf({ cell, from: [] }, version)
  return [...own, ...others]
}

/** A cell's address by its task, such as column 3 beside "Picnic". `header` is the first cell, and names the table. */
function rowOf(cell: string, base: Version): NonNullable<Change['tasks']>['row'] {
  const [place, line] = [blockIn(base).get(cell)?.cell, lineOf(base, cell).map(({ id }) => id)]
  const header = base.text.blocks.find((block) => block.cell?.table === place?.table)?.id
  // An owner's cell that spans two rows, or a cell that lists all of May's tasks, belongs to no single task.
  if (!place || !header || place.rows || monthCellsOf(new WorkingCopy(base.text, () => header), place.table))
    return undefined
  const tasks = tasksInTable(base, cell)
  const [task, other] = tasks.filter(({ block }) => line.includes(block))
  const rest = tasks.filter((one) => one !== task)
  if (!task || other || matchRows(rest, [task], 'title').size > 0) return undefined
  return { title: task.cells.title, column: place.column, header }
}

/** Redirects a change to its task's cell today: a new owner for the picnic goes to the row that the picnic moved to. */
export function inTodaysCell(change: Change, today: Version): Change {
  const { cell, tasks: { row } = {} } = change
  if (cell === null || row === undefined) return change
  const [task, other] = becomeOf([{ cells: { title: row.title } }], tasksInTable(today, row.header), today)
  const line = task && !other ? lineOf(today, task.block) : []
  const own = line.find((block) => block.cell?.column === row.column && !block.cell.rows)
  return own ? { ...change, cell: own.id } : change
}

/**
 * Stores in a change which titles in its cells it renames, and which other cells repeat. If May and June both had
 * "Meeting", June's must not later be taken for May's. `followed` maps the rows of `base` to those after the change.
 */
export function withTasks(change: Change, base: Version, followed?: ReadonlyMap<PlanRow, PlanRow>): Change {
  const { own, others } = tasksOf(change, base)
  const row = change.cell === null ? undefined : rowOf(change.cell, base)
  if (own.length === 0 && row === undefined) return change
  const repeated = [...matchRows(others, own, 'title').keys()].map(({ cells }) => cells.title)
  const renamed = own
    .map((task) => ({ from: notedTitle(task), to: notedTitle(followed?.get(task) ?? task) }))
    .filter(({ from, to }) => from !== to)
  return { ...change, tasks: { ...change.tasks, repeated, renamed, ...(row && { row }) } }
}

/**
 * Stores in a change of paragraphs which rows its author renamed or deleted in the task table. The words alone do not
 * show whether "Picnic" became "Barbecue", or was deleted for it. `wanted` is the text after the change.
 */
export function withRenames(
  change: Change,
  base: Version,
  wanted: Version,
  followed: ReadonlyMap<PlanRow, PlanRow>,
): Change {
  if (storedCells(change).length > 0 || change.to.length === 0) return change
  const blocks = new Set(change.from.flatMap(blockIdsOf))
  const renamed = rowsIn(base).flatMap((old) => {
    if (!blocks.has(old.block)) return []
    const row = followed.get(old)
    const isStored = row ? isRenamedTo(old, row) : isDeleted(old, wanted)
    return isStored ? { from: notedTitle(old), to: row ? notedTitle(row) : '' } : []
  })
  return renamed.length > 0 ? { ...change, tasks: { repeated: [], renamed } } : change
}

/** Whether a change stores its cells' tasks, so that a picnic which has left May's cell can be sought in June's. */
export const canFollowTasks = (change: Change): boolean =>
  change.tasks !== undefined && storedCells(change).length > 0

/**
 * Deletes the second copy of each moved task from `known`, which is today's text with the changes' cells as they were.
 * If the picnic has moved from May to June, `known` has it in both, and June's is deleted.
 */
export function withoutMovedTasks(
  changes: readonly Change[],
  known: Version,
  today: Version,
  versioner: Versioner,
): Version {
  const moved = changes.flatMap((change) => {
    const { repeated } = change.tasks ?? {}
    if (repeated === undefined) return []
    const { own, others } = tasksOf(change, known)
    const staying = new Set(matchRows(own, tasksOf(change, today).own, 'title').values())
    const lost = own.filter((row) => !staying.has(row) && !repeated.includes(row.cells.title))
    return becomeOf(lost, others, today)
  })
  if (moved.length === 0) return known
  const deletions = moved.map(({ block, kind, index }): Operation => ({
    type: 'delete',
    entry: { block, kind, index },
  }))
  const { steps } = writeInMerge(known.text, deletions, versioner.newId)
  return versioner.apply(known, { steps, verdicts: {} })
}

/** The changes' renames as verdicts, which tell the row merge that "Barbecue" is the former "Picnic". */
export const renamesOf = (changes: readonly Change[]): Verdicts =>
  Object.fromEntries(
    changes
      .flatMap(({ tasks }) => tasks?.renamed ?? [])
      .map(({ from, to }) => [renamedKey(from, to), 'right']),
  )
