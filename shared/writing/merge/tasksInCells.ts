/**
 * Lets a stored change follow a task into another table cell. For example, a budget is suggested for the picnic in
 * May's cell, and a colleague moves the picnic to June's cell before the suggestion is accepted.
 */
import { allAbout, type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { renameDecision, renamedTo, titleHash } from '#shared/plan/decisions/renames.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import {
  bareTitle,
  matchRows,
  matchRowsWithEvidence,
  type MatchableRow,
} from '#shared/reading/reader/matchRows.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { monthCellsOf } from '../schedule/monthRows.ts'
import type { Operation } from '../operations.ts'
import { WorkingCopy } from '../change/workingCopy.ts'
import { writeInMerge } from '../write.ts'
import { isNotedAsDeleted, isRenamedTo, notedTitle } from './follow.ts'
import { blockIdsOf, isTable } from './revert.ts'
import { type RowPairs, versionLineOf, type VersionedRow, rowsIn, rowsOfBlock } from './rows.ts'
import { blocksByIdIn, type Version, type Versioner } from './version.ts'

type Stored = Pick<StoredChange, 'cell' | 'from'>

const storedCells = ({ cell, from }: Stored): string[] =>
  cell === null ? from.filter(isTable).flatMap(blockIdsOf) : [cell]

const tableOf = (version: Version, id: string): number | undefined =>
  blocksByIdIn(version).get(id)?.cell?.table

const tasksIn = memoizeWeak((version: Version) =>
  rowsIn(version).filter(({ entry, block }) => entry && tableOf(version, block) !== undefined),
)
const tasksByTitle = memoizeWeak((version: Version) => Map.groupBy(tasksIn(version), bareTitle))

/** The tasks in a change's cells, such as May's. */
function ownTasks(change: Stored, version: Version): VersionedRow[] {
  const cells = new Set(storedCells(change))
  return tasksIn(version).filter(({ block }) => cells.has(block))
}

/** Those of `tasks` that are in the other cells of a change's tables. */
function otherTasks(change: Stored, version: Version, tasks = tasksIn(version)): VersionedRow[] {
  const cells = new Set(storedCells(change))
  const tables = new Set(Array.from(cells, (id) => tableOf(version, id)))
  return tasks.filter(({ block }) => !cells.has(block) && tables.has(tableOf(version, block)))
}

/** The tasks that have one of the titles of `tasks`, these included. */
const namesakesOf = (tasks: readonly VersionedRow[], version: Version): VersionedRow[] =>
  [...new Set(tasks.map(bareTitle))].flatMap((title) => tasksByTitle(version).get(title) ?? [])

/** The `rows` that the `lost` tasks became: "Picnic" in another cell, or "Barbecue" if a member renamed it to that. */
function becomeOf(
  lost: readonly MatchableRow[],
  rows: readonly VersionedRow[],
  { decisions }: Version,
): VersionedRow[] {
  const matches = matchRowsWithEvidence(lost, rows, 'title')
  const renames = allAbout('rename', decisions)
  const isRenamed = (row: VersionedRow): boolean =>
    lost.some(({ cells: { title = '' } }) => renamedTo(renames, title).has(titleHash(notedTitle(row))))
  return rows.filter((row) => matches.get(row)?.by === 'title' || isRenamed(row))
}

const tasksInTable = (version: Version, cell: string): VersionedRow[] =>
  [ownTasks, otherTasks].flatMap((find) => find({ cell, from: [] }, version))

/** The first cell of each table that has a row for each task, and none for each month. */
const headersIn = memoizeWeak(({ text }: Version) => {
  const firsts = text.blocks.filter(({ cell }, at) => cell && cell.table !== text.blocks[at - 1]?.cell?.table)
  const byTask = firsts.filter(({ id, cell }) => !monthCellsOf(new WorkingCopy(text, () => id), cell?.table))
  return new Map(byTask.map(({ id, cell }) => [cell?.table, id]))
})

/** A cell's address by its task, such as column 3 beside "Picnic". `header` is the first cell, and names the table. */
function rowOf(cell: string, base: Version): NonNullable<StoredChange['tasks']>['row'] {
  const place = blocksByIdIn(base).get(cell)?.cell
  const header = place && headersIn(base).get(place.table)
  // An owner's cell that spans two rows, or a cell that lists all of May's tasks, belongs to no single task.
  if (!place || !header || place.rows) return undefined
  const [task, other] = versionLineOf(base, cell).flatMap(({ id }) =>
    rowsOfBlock(base, id).filter(({ entry }) => entry),
  )
  if (!task || other) return undefined
  const rest = otherTasks({ cell: task.block, from: [] }, base, namesakesOf([task], base))
  if (matchRows(rest, [task], 'title').size > 0) return undefined
  return { title: task.cells.title, column: place.column, header }
}

/** Redirects a change to its task's cell today: a new owner for the picnic goes to the row that the picnic moved to. */
export function inTodaysCell(change: StoredChange, today: Version): StoredChange {
  const { cell, tasks: { row } = {} } = change
  if (cell === null || row === undefined) return change
  const [task, other] = becomeOf([{ cells: { title: row.title } }], tasksInTable(today, row.header), today)
  const line = task && !other ? versionLineOf(today, task.block) : []
  const own = line.find((block) => block.cell?.column === row.column && !block.cell.rows)
  return own ? { ...change, cell: own.id } : change
}

/**
 * Stores in a change which titles in its cells it renames, and which other cells repeat. If May and June both had
 * "Meeting", June's must not later be taken for May's. `followed` maps the rows of `base` to those after the change.
 */
export function withTasks(change: StoredChange, base: Version, followed?: RowPairs): StoredChange {
  const own = ownTasks(change, base)
  const row = change.cell === null ? undefined : rowOf(change.cell, base)
  if (own.length === 0 && row === undefined) return change
  const others = otherTasks(change, base, namesakesOf(own, base))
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
  change: StoredChange,
  base: Version,
  wanted: Version,
  followed: RowPairs,
): StoredChange {
  if (storedCells(change).length > 0 || change.to.length === 0) return change
  const blocks = new Set(change.from.flatMap(blockIdsOf))
  const renamed = rowsIn(base)
    .filter(({ block }) => blocks.has(block))
    .flatMap((old) => {
      const row = followed.get(old)
      const isStored = row ? isRenamedTo(old, row) : isNotedAsDeleted(old, wanted)
      return isStored ? { from: notedTitle(old), to: row ? notedTitle(row) : '' } : []
    })
  return renamed.length > 0 ? { ...change, tasks: { repeated: [], renamed } } : change
}

/** Whether a change stores its cells' tasks, so that a picnic which has left May's cell can be sought in June's. */
export const canFollowTasks = (change: StoredChange): boolean =>
  change.tasks !== undefined && storedCells(change).length > 0

/**
 * Deletes the second copy of each moved task from `known`, which is today's text with the changes' cells as they were.
 * If the picnic has moved from May to June, `known` has it in both, and June's is deleted.
 */
export function withoutMovedTasks(
  changes: readonly StoredChange[],
  known: Version,
  today: Version,
  versioner: Versioner,
): Version {
  const moved = changes.flatMap((change) => {
    const { repeated } = change.tasks ?? {}
    if (repeated === undefined) return []
    const [own, others] = [ownTasks(change, known), otherTasks(change, known)]
    const staying = new Set(matchRows(own, ownTasks(change, today), 'title').values())
    const lost = own.filter((row) => !staying.has(row) && !repeated.includes(row.cells.title))
    return becomeOf(lost, others, today)
  })
  if (moved.length === 0) return known
  const deletions = moved.map(({ block, kind, index }): Operation => ({
    type: 'delete',
    entry: { block, kind, index },
  }))
  const { steps } = writeInMerge(known.text, deletions, versioner.newId)
  return versioner.apply(known, { steps, decisions: {} })
}

/** The changes' renames as decisions, which tell the row merge that "Barbecue" is the former "Picnic". */
export const renamesOf = (changes: readonly StoredChange[]): Decisions =>
  decisionsOf(
    changes.flatMap(({ tasks }) => tasks?.renamed ?? []).map(({ from, to }) => renameDecision(from, to)),
  )
