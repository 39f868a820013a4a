/** The table model. Tables from every format become cell blocks; this finds their header and column roles. */
import { type Block, CELL_COLUMNS, type ColumnRole } from '../../plan/block.ts'
import { memoize } from '../../plan/memoize.ts'
import { whenOf } from '../phrases/when.ts'
import { columnOf, columnsOf } from './tables.ts'

/** A row's cells by column, left to right. A merged cell appears in every position it covers. */
export type Row = ReadonlyMap<number, Block>

export type TableLayout = {
  grid: readonly Row[]
  /** The row that names the columns or, without one, the first complete row. */
  header: number
  firstDataRow: number
  columns: readonly ColumnRole[]
}

/** A title and a few notes may precede the header. */
export const HEADER_SEARCH_ROWS = 6

/** Memoized, because a table is read again on every keystroke in it. */
export const timeOfCell = memoize(whenOf)

/** The cells of each table, in document order. */
export function tablesIn(blocks: readonly Block[]): Block[][] {
  const cells = blocks.filter(({ kind, cell }) => kind === 'cell' && cell !== undefined)
  return [...Map.groupBy(cells, ({ cell }) => cell?.table).values()]
}

function gridOf(cells: readonly Block[]): Row[] {
  const height = cells.reduce((most, { cell }) => Math.max(most, (cell?.row ?? 0) + 1), 0)
  const grid = Array.from({ length: height }, () => new Map<number, Block>())
  for (const block of cells) {
    const { row = 0, column = 0, rows = 1, columns = 1 } = block.cell ?? {}
    for (const covered of grid.slice(row, row + rows))
      for (let at = column; at < Math.min(column + columns, CELL_COLUMNS); at++) covered.set(at, block)
  }
  return grid.map((row) => new Map([...row].toSorted(([a], [b]) => a - b)))
}

export const cellsOfRow = (row: Row | undefined): Block[] => [...(row?.values() ?? [])]

/** A unit of money, as in 预算（万元） or 单位：千元. */
export const UNIT = /[万萬千]?元/u

const nameOf = ({ text }: Block): string => text.replace(UNIT, '元')

const namedColumns = (row: Row | undefined): readonly ColumnRole[] | null =>
  columnsOf(cellsOfRow(row).map(nameOf))

/** Roles that the user chose take precedence over the header's wording. */
export function layoutOf(cells: readonly Block[]): TableLayout {
  const grid = gridOf(cells)
  const chosen = grid.findLastIndex((row, index) =>
    cellsOfRow(row).some(({ cell }) => cell?.role !== undefined && cell.row === index),
  )
  if (chosen >= 0) {
    const columns = cellsOfRow(grid[chosen]).map((block) => block.cell?.role ?? columnOf(nameOf(block)))
    const isData = timeOfCell(grid[chosen]?.get(columns.indexOf('month'))?.text ?? '') !== null
    return { grid, header: chosen, firstDataRow: isData ? 0 : chosen + 1, columns }
  }
  const top = grid.slice(0, HEADER_SEARCH_ROWS)
  for (const [index, row] of top.entries()) {
    const named = namedColumns(row)
    if (named === null) continue
    // In a header of several rows, the lowest one is the most specific.
    const lowest = index + (row.get(named.indexOf('month'))?.cell?.rows ?? 1) - 1
    const lower = namedColumns(grid[lowest])
    const header = lower === null ? index : lowest
    return { grid, header, firstDataRow: header + 1, columns: lower ?? named }
  }
  const widths = top.map((row) => new Set(cellsOfRow(row).filter(({ text }) => text !== '')).size)
  const header = Math.max(0, widths.indexOf(Math.max(...widths)))
  const columns = cellsOfRow(grid[header]).map((block) => columnOf(nameOf(block)))
  return { grid, header, firstDataRow: header + 1, columns }
}

export const isSchedule = (columns: readonly ColumnRole[]): boolean =>
  columns.includes('month') && columns.includes('task')

/** Splits schedules printed side by side (月份, 内容, 月份, 内容) into ranges of columns. */
export function columnGroups(columns: readonly ColumnRole[]): { from: number; to: number }[] {
  const first = columns.find((column) => column !== 'other')
  const starts = [0]
  for (const [at, column] of columns.entries())
    if (column === first && isSchedule(columns.slice(starts.at(-1), at)) && isSchedule(columns.slice(at)))
      starts.push(at)
  return starts.map((from, index) => ({ from, to: starts[index + 1] ?? columns.length }))
}

/** Stores a column's role in the header cells. The role moves there, unless several columns already share it. */
export function withColumnRole(
  blocks: readonly Block[],
  { grid, header, columns: old }: TableLayout,
  column: number,
  chosen: ColumnRole,
): Block[] {
  const isUnique = old.indexOf(chosen) === old.lastIndexOf(chosen)
  const columns = old.map((role, at) =>
    at === column ? chosen : role === chosen && isUnique ? 'other' : role,
  )
  const cells = cellsOfRow(grid[header])
  return blocks.map((block) => {
    const role = columns[cells.indexOf(block)]
    return role === undefined || block.cell === undefined
      ? block
      : { ...block, cell: { ...block.cell, role } }
  })
}
