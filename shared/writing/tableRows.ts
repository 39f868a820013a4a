/** Adds and removes the rows of a schedule that is a table. */
import type { Block } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { CellContext } from '#shared/reading/reader/items/cells.ts'
import { rewriteCell } from './editEntry.ts'
import { monthsInWords, UNDECIDED } from './fields/fieldWords.ts'
import { monthsLike } from './fields/monthsLike.ts'
import { rankOf } from './schedule.ts'
import type { ReadText, WorkingCopy } from './workingCopy.ts'

type Cell = NonNullable<Block['cell']>
/** A cell for tasks, even if it is empty, with what its row says. */
export type TaskCell = { block: Block; cell: Cell; row: CellContext }

export const taskCellsOf = ({ text }: ReadText, table: number | undefined): TaskCell[] =>
  text.blocks.flatMap((block) => {
    const row = block.cell?.table === table ? text.cells.get(block) : undefined
    return block.cell && row?.holds === 'tasks' ? { block, cell: block.cell, row } : []
  })

export const cellsOf = (blocks: readonly Block[], table: number | undefined): (Block & { cell: Cell })[] =>
  blocks.filter(
    (block): block is Block & { cell: Cell } => block.cell !== undefined && block.cell.table === table,
  )

const endRow = ({ row, rows = 1 }: Cell): number => row + rows

/** A new row's time, written like that of the first row that names a plain month. */
function timeLike(copy: WorkingCopy, rows: readonly TaskCell[], months: readonly number[]): string {
  const { lang } = copy.first.plan
  // An empty time cell would repeat the time above it.
  if (months.length === 0) return UNDECIDED[lang]
  return (
    rows.map(({ row }) => monthsLike(row.words, months)).find(Boolean) ?? monthsInWords(months, null, lang)
  )
}

const covers = (cell: Cell, column: number): boolean =>
  cell.column <= column && column < cell.column + (cell.columns ?? 1)

/** Adds a row in its month's place, with the columns of its neighbour. Its cell for tasks has this id and text. */
export function addRow(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  months: readonly number[],
  task: { id: BlockId; text: string },
): void {
  const { plan } = copy.first
  const above =
    tasks.findLast(({ row }) => months.length > 0 && row.months[0] === months[0]) ??
    tasks.findLast(({ row }) => rankOf(plan, row.months[0]) <= rankOf(plan, months[0]))
  const like = above ?? tasks[0]
  if (like === undefined) return
  const { table } = like.cell
  const all = cellsOf(copy.blocks, table)
  const time = all.find(({ id }) => id === like.row.timeCell)?.cell
  // A month's cell that is merged over its rows takes in another of that month, and no other.
  const joinsMonth = time !== undefined && like.row.months.join() === months.join()
  const row = above ? Math.max(endRow(like.cell), time && !joinsMonth ? endRow(time) : 0) : like.cell.row
  const spanning = all.filter(({ cell }) => cell.row < row && row < endRow(cell))
  const width = all.reduce((most, { cell }) => Math.max(most, cell.column + (cell.columns ?? 1)), 0)
  const cells = Array.from({ length: width }, (_, column): Block[] => {
    if (spanning.some(({ cell }) => covers(cell, column))) return []
    const words = column === time?.column ? timeLike(copy, [like, ...tasks], months) : ''
    const own = column === like.cell.column ? task : { id: copy.newId(), text: words }
    return [{ ...own, kind: 'cell', cell: { table, header: false, row, column } }]
  }).flat()
  for (const { id, cell } of spanning)
    copy.apply({ type: 'set', block: id, attributes: { rows: (cell.rows ?? 1) + 1 } })
  copy.apply({ type: 'insertRow', block: like.block.id, row, cells })
}

/** Removes a task's row. If a cell of it is merged with the rows below, the row stays, and its other cells are emptied. */
export function removeRow(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  { block, cell, row }: TaskCell,
): void {
  const all = cellsOf(copy.blocks, cell.table)
  const own = all.filter((one) => one.cell.row === cell.row)
  const next = tasks.find((one) => one.cell.row > cell.row)?.row.timeCell
  const repeatsTime = next && copy.block(next)?.text === ''
  if (own.some((one) => endRow(one.cell) > cell.row + 1) || own.length === all.length) {
    for (const one of own) if (!one.cell.rows && one.id !== row.timeCell) rewriteCell(copy, one.id, '')
    return
  }
  if (repeatsTime && own.some(({ id, text }) => id === row.timeCell && text !== ''))
    rewriteCell(copy, next, row.words)
  for (const { id, cell: above } of all)
    if (above.row < cell.row && endRow(above) > cell.row)
      copy.apply({ type: 'set', block: id, attributes: { rows: (above.rows ?? 1) - 1 } })
  copy.apply({ type: 'removeRow', block: block.id, row: cell.row })
}
