/** Moves the rows of a table: beside another row, or to the place of a new month. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { parseField } from '#shared/reading/reader/entries.ts'
import { rewriteCell, rotateWords } from '../entries/editEntry.ts'
import { entriesInText, type Entry } from '../fields/entry.ts'
import type { Rewrite } from '../fields/rewrite.ts'
import { hasUnreadTime } from '../fields/row.ts'
import type { Reorder } from '../operations.ts'
import { goesByMonth } from './schedule.ts'
import { serialColumn } from './serials.ts'
import {
  addRow,
  deleteRow,
  endRow,
  ownSubheading,
  removeRow,
  rowAbove,
  type TaskCell,
  taskCellsNow,
} from './tableRows.ts'
import { cellBlocksOfTable, type CellBlock, cellsInRows, mergedAmong } from '../change/tableCells.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'

type Place = Reorder['place']

const mergedIn = (copy: WorkingCopy, table: number): readonly CellBlock[] =>
  mergedAmong(cellBlocksOfTable(copy.blocks, table))

const hasEmptyTime = (copy: WorkingCopy, { row }: TaskCell): boolean =>
  row.timeCell !== null && row.words !== '' && copy.block(row.timeCell)?.text === ''

/** An empty time cell repeats the one above, so these rows state their time unless the row above has the same. */
function restateTimes(copy: WorkingCopy, table: number, ids: readonly (BlockId | undefined)[]): void {
  const tasks = taskCellsNow(copy, table)
  for (const [at, { block, cell, row }] of tasks.entries()) {
    if (!ids.includes(block.id) || row.timeCell === null) continue
    const above = tasks[at - 1]
    const isRepeat = above?.cell.row === cell.row - 1 && above.row.words === row.words
    rewriteCell(copy, row.timeCell, isRepeat ? '' : row.words)
  }
}

/** The task of a row, of the row after it, and of the row that it is to stand before. */
function tasksAround(tasks: readonly TaskCell[], own: number, place: Place, other: number): TaskCell[] {
  const rows = [own, own + 1, other, ...(place === 'after' ? [other + 1] : [])]
  return tasks.filter(({ cell }) => rows.includes(cell.row))
}

/** Rows that share merged cells cannot move, so the words of their other cells do. */
function rotateRows(copy: WorkingCopy, table: number, from: number, to: number): boolean {
  const all = cellBlocksOfTable(copy.blocks, table)
  const [first, last] = [Math.min(from, to), Math.max(from, to)]
  const touched = all.filter(({ cell }) => cell.row <= last && endRow(cell) > first)
  const rows = taskCellsNow(copy, table, first, last).map(({ row }) => row)
  const times = new Set(
    rows.every(({ words }) => words === rows[0]?.words) ? rows.map(({ timeCell }) => timeCell) : [],
  )
  const own = touched.filter(({ id, cell }) => !times.has(id) && (cell.row > first || endRow(cell) <= last))
  const columns = Map.groupBy(own, ({ cell }) => cell.column)
  if ([...columns.values()].some(({ length }) => length !== last - first + 1)) return false
  columns.delete(serialColumn(all) ?? -1)
  for (const cells of columns.values())
    rotateWords(
      copy,
      cells.map(({ id, text }) => ({ block: id, start: 0, end: text.length })),
      from - first,
      to - first,
    )
  return true
}

/** Puts a cell's row beside another's of the same time. False if the table cannot hold that order. */
export function moveRowBeside(copy: WorkingCopy, own: Block, place: Place, other: Block): boolean {
  if (!own.cell || own.cell.table !== other.cell?.table || own.cell.row === other.cell.row) return false
  const { table, row: from } = own.cell
  const before = place === 'before' ? other.cell.row : endRow(other.cell)
  const to = before > from ? before - 1 : before
  if (to === from) return true
  const isBetween = (start: number, end: number): boolean =>
    start <= Math.max(from, to) && end > Math.min(from, to)
  if (mergedIn(copy, table).some(({ cell }) => isBetween(cell.row, endRow(cell))))
    return rotateRows(copy, table, from, to)
  const tasks = taskCellsNow(copy, table)
  const passed = tasks.filter(({ cell }) => isBetween(cell.row, cell.row + 1))
  // A row without a time cell of its own takes its time from its place.
  if (passed.some(({ row }) => row.timeCell === null) && new Set(passed.map(({ row }) => row.words)).size > 1)
    return false
  const around = tasksAround(tasks, from, place, other.cell.row)
  const hasRepeats = around.some((task) => hasEmptyTime(copy, task))
  copy.apply({ type: 'moveBeside', block: own.id, place, other: other.id })
  if (hasRepeats)
    restateTimes(
      copy,
      table,
      around.map(({ block }) => block.id),
    )
  return true
}

/** Whether each row has one cell for tasks, and the dated rows go by month. */
function isInMonthOrder({ first: { plan } }: WorkingCopy, tasks: readonly TaskCell[]): boolean {
  return (
    goesByMonth(
      plan,
      tasks.map(({ row }) => row.months[0]),
    ) && tasks.every(({ cell }, at) => cell.row !== tasks[at - 1]?.cell.row)
  )
}

/** The move of a row whose month is a merged cell: its words go to a new row. Returns the item there. */
function copyToMonth(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  own: TaskCell,
  months: readonly number[],
): BlockId {
  const id = copy.newId()
  const cells = cellBlocksOfTable(copy.blocks, own.cell.table)
  const [old, serial] = [cellsInRows(cells, own.cell.row), serialColumn(cells)]
  for (const added of addRow(copy, tasks, months, { id, text: '' })) {
    const source = old.find(({ cell }) => cell.column === added.cell?.column && cell.column !== serial)
    if (source?.text && source.id !== own.row.timeCell)
      copy.apply({ type: 'copy', block: added.id, at: 0, source: source.id, from: 0, to: source.text.length })
  }
  // Removing a row concerns the next task too, which the new row may have moved down.
  const last = (tasks[tasks.indexOf(own) + 1]?.cell.row ?? Infinity) + 1
  const now = taskCellsNow(copy, own.cell.table, own.cell.row, last)
  const left = now.find(({ block }) => block.id === own.block.id)
  if (left) removeRow(copy, now, left)
  return id
}

/**
 * Calls `write`, which sets an item's time to `due`, and takes the item's row to that month's place. The row stays
 * if it has other tasks, or if the table does not go by month.
 */
export function withRowInPlace(
  copy: WorkingCopy,
  entry: Entry,
  due: string | undefined,
  write: (entry: Entry) => Rewrite,
): Rewrite {
  const { block, context, kind } = entry
  const months =
    due && context.cell && kind === 'monthlyItem' && parseField(kind, 'due', due, context)?.months
  if (!months || !block.cell || months.length === 0 || months[0] === context.cell?.months[0])
    return write(entry)
  const { table } = block.cell
  const tasks = taskCellsNow(copy, table)
  const own = tasks.find((one) => one.block.id === block.id)
  const isAlone = entriesInText(entry).filter(({ reading }) => 'task' in reading).length === 1
  if (!own || !isAlone || !isInMonthOrder(copy, tasks)) return write(entry)
  // The author put "By Easter" where she wants it, and a table that is half such times shows no order.
  const unread = tasks.filter(({ row }) => hasUnreadTime(row))
  if (unread.includes(own) || 2 * unread.length >= tasks.length) return write(entry)
  const itemIn = (id: BlockId): Entry =>
    copy.entryInExcerpt(id, entry) ?? copy.entryNow(id, kind, entry.index) ?? entry

  const others = tasks.filter((one) => one !== own)
  const above = rowAbove(copy, others, months)
  const [place, other] = above ? (['after', above] as const) : (['before', others[0]] as const)
  const merged = mergedIn(copy, table).filter(({ cell }) =>
    [own, other].some((one) => one && cell.row <= one.cell.row && one.cell.row < endRow(cell)),
  )
  if (other === undefined || merged.some(({ id }) => tasks.every(({ row }) => row.timeCell !== id)))
    return write(entry)
  if (merged.length > 0) return write(itemIn(copyToMonth(copy, tasks, own, months)))
  const move = (): void => {
    if (other.cell.row !== own.cell.row + (place === 'after' ? -1 : 1))
      copy.apply({ type: 'moveBeside', block: block.id, place, other: other.block.id })
  }
  if (own.row.timeCell === null) {
    // The row takes its month from a subheading, so it can only join the rows of that month.
    const heading = ownSubheading(copy, tasks, own)
    if (other.row.timeCell !== null || other.row.months.join() !== months.join()) return write(entry)
    move()
    if (heading !== undefined) deleteRow(copy, heading)
    copy.noteRow(block.id, { ...own.row, months, words: other.row.words })
    return write(itemIn(block.id))
  }

  const next = tasks[tasks.indexOf(own) + 1]
  const repeats = next !== undefined && hasEmptyTime(copy, next)
  const hasRepeats = repeats || [own, other].some((task) => hasEmptyTime(copy, task))
  if (repeats && next.row.timeCell) rewriteCell(copy, next.row.timeCell, next.row.words)
  const result = write(repeats ? itemIn(block.id) : entry)
  if (result.entry.context.cell?.months[0] === months[0]) move()
  if (hasRepeats) restateTimes(copy, table, [block.id, repeats ? next.block.id : undefined])
  return result
}
