/** Adds and removes the rows of a schedule that is a table. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { type CellContext, NO_TASK } from '#shared/reading/reader/entries.ts'
import { rewriteCell } from '../entries/editEntry.ts'
import { monthsInWords, UNDECIDED } from '../fields/fieldWords.ts'
import { monthsLike } from '../fields/monthsLike.ts'
import { rankOf } from './schedule.ts'
import { cellBlocksOfTable, cellsInRows, mergedAmong } from '../change/tableCells.ts'
import type { ReadText, WorkingCopy } from '../change/workingCopy.ts'

type Cell = NonNullable<Block['cell']>
/** A cell for tasks, even if it is empty, with what its row says. */
export type TaskCell = { block: Block; cell: Cell; row: CellContext }

export const taskCellsOf = ({ text }: ReadText, table: number | undefined): TaskCell[] =>
  text.blocks.flatMap((block) => {
    const row = block.cell?.table === table ? text.cells.get(block) : undefined
    return block.cell && row?.holds === 'tasks' ? { block, cell: block.cell, row } : []
  })

/** The same for the text as it is now, in the rows from `first` to `last`, without reading it again. */
export function taskCellsNow(
  copy: WorkingCopy,
  table: number | undefined,
  first = 0,
  last = Infinity,
): TaskCell[] {
  const [rowOf, columns, tasks] = [copy.rowsNow(), copy.taskColumns(), [] as TaskCell[]]
  for (const block of cellsInRows(cellBlocksOfTable(copy.blocks, table), first, last)) {
    const row = columns.has(block.cell.column) ? rowOf(block.id) : undefined
    if (row?.holds === 'tasks') tasks.push({ block, cell: block.cell, row })
  }
  return tasks
}

export const endRow = ({ row, rows = 1 }: Cell): number => row + rows

/** A new row's time, written like that of the first row that names a plain month. */
function timeLike(copy: WorkingCopy, rows: readonly TaskCell[], months: readonly number[]): string {
  const { lang } = copy.first.plan
  // An empty time cell would repeat the time above it.
  if (months.length === 0) return UNDECIDED[lang]
  const model = rows.find(({ row }) => monthsLike(row.words, months))
  return (model && monthsLike(model.row.words, months)) ?? monthsInWords(months, null, lang)
}

const covers = (cell: Cell, column: number): boolean =>
  cell.column <= column && column < cell.column + (cell.columns ?? 1)

/** The last row of these months, or else of earlier ones. */
export function rowAbove(
  { first: { plan } }: WorkingCopy,
  tasks: readonly TaskCell[],
  [month]: readonly number[],
): TaskCell | undefined {
  return (
    tasks.findLast(({ row }) => month !== undefined && row.months[0] === month) ??
    tasks.findLast(({ row }) => rankOf(plan, row.months[0]) <= rankOf(plan, month))
  )
}

/** Adds a row to the table of the cell `like`, and returns its cells. Merged cells grow if it lies in them, or `joins` them. */
export function insertRow(
  copy: WorkingCopy,
  like: Block,
  row: number,
  cellAt: (column: number) => { id: BlockId; text: string },
  joins?: Cell,
): Block[] {
  const { table = 0 } = like.cell ?? {}
  const all = cellBlocksOfTable(copy.blocks, table)
  const spanning = mergedAmong(all).filter(
    ({ cell }) => cell.row < row && (row < endRow(cell) || cell === joins),
  )
  const width = all.reduce((most, { cell }) => Math.max(most, cell.column + (cell.columns ?? 1)), 0)
  const cells = Array.from({ length: width }, (_, column): Block[] =>
    spanning.some(({ cell }) => covers(cell, column))
      ? []
      : [{ ...cellAt(column), kind: 'cell', cell: { table, header: false, row, column } }],
  ).flat()
  for (const { id, cell } of spanning)
    copy.apply({ type: 'set', block: id, attributes: { rows: (cell.rows ?? 1) + 1 } })
  copy.apply({ type: 'insertRow', block: like.id, row, cells })
  return cells
}

/** Adds a row in its month's place, and returns its cells. The one for tasks has this id and text. */
export function addRow(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  months: readonly number[],
  task: { id: BlockId; text: string },
): Block[] {
  const above = rowAbove(copy, tasks, months)
  const like = above ?? tasks[0]
  if (like === undefined) return []
  const { timeCell, ownerCell, amountCell } = like.row
  const [time, owner, amount] = [timeCell, ownerCell, amountCell].map((id) =>
    id ? copy.block(id)?.cell : undefined,
  )
  // A month's cell that is merged over its rows takes in another of that month, and no other.
  const joinsMonth = time !== undefined && like.row.months.join() === months.join()
  const row = above ? Math.max(endRow(like.cell), time && !joinsMonth ? endRow(time) : 0) : like.cell.row
  const words = timeLike(copy, [like, ...tasks], months)
  const cellAt = (column: number): typeof task =>
    column === like.cell.column ? task : { id: copy.newId(), text: column === time?.column ? words : '' }
  const joins = joinsMonth && time.rows && like.row.day === null && like.row.part === null ? time : undefined
  const cells = insertRow(copy, like.block, row, cellAt, joins)
  const idAt = (other: Cell | undefined): BlockId | null =>
    cells.find(({ cell }) => cell?.column === other?.column)?.id ?? null
  copy.noteRow(task.id, {
    ...NO_TASK,
    holds: 'tasks',
    months,
    words: idAt(time) ? words : like.row.words,
    unit: like.row.unit,
    timeCell: idAt(time) ?? timeCell,
    ownerCell: idAt(owner),
    amountCell: idAt(amount),
  })
  return cells
}

/** Removes the row of a cell. The only row of a table is emptied instead. */
export function deleteRow(copy: WorkingCopy, id: BlockId): void {
  const { table, row = 0 } = copy.block(id)?.cell ?? {}
  const all = cellBlocksOfTable(copy.blocks, table)
  if (all.every(({ cell }) => cell.row === row)) {
    for (const one of all) rewriteCell(copy, one.id, '')
    return
  }
  for (const { id: block, cell } of mergedAmong(all))
    if (cell.row < row && endRow(cell) > row)
      copy.apply({ type: 'set', block, attributes: { rows: (cell.rows ?? 1) - 1 } })
  copy.apply({ type: 'removeRow', block: id, row })
}

/** The cell of the row above a task's, if that row only names a month and heads no other task. */
export function ownSubheading(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  { cell, row }: TaskCell,
): BlockId | undefined {
  const above = cellsInRows(cellBlocksOfTable(copy.blocks, cell.table), cell.row - 1)
  const [only, other] = above.filter(({ text }) => text.trim() !== '')
  const isHeading = only !== undefined && other === undefined && only.text.trim() === row.words
  const headsNext = tasks.some(
    (one) => one.cell.row === cell.row + 1 && one.row.months.join() === row.months.join(),
  )
  return isHeading && !headsNext && endRow(only.cell) === cell.row ? only.id : undefined
}

/** Removes a task's row, with a subheading that would be left empty. A row that repeats its time gets that time. */
export function removeRow(copy: WorkingCopy, tasks: readonly TaskCell[], task: TaskCell): void {
  const { block, cell, row } = task
  const next = tasks.find((one) => one.cell.row > cell.row)?.row.timeCell
  const heading = ownSubheading(copy, tasks, task)
  if (next && row.timeCell && copy.block(next)?.text === '' && copy.block(row.timeCell)?.text !== '')
    rewriteCell(copy, next, row.words)
  deleteRow(copy, block.id)
  if (heading !== undefined) deleteRow(copy, heading)
}
