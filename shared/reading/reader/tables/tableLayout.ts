/** The table model. Tables from every format become cell blocks; this finds their header and column roles. */
import { type Block, CELL_COLUMNS, type ColumnRole } from '#shared/plan/blocks/block.ts'
import {
  type ColumnSample,
  isFilledCell,
  isDate,
  isDateCell,
  rolesOf,
  timeOfCell,
  withSharedNames,
} from './columnContent.ts'
import { columnRoleOf, columnsOf, isColumnName, withoutPadding } from '../phrases/columnNames.ts'

/** A row's cells by column, left to right. A merged cell appears in every position it covers. */
export type CellsByColumn = ReadonlyMap<number, Block>

export type TableLayout = {
  grid: readonly CellsByColumn[]
  /** The row that names the columns or, without one, the first complete row. */
  header: number
  firstDataRow: number
  columns: readonly ColumnRole[]
  /** It has a task column, and a time column or rows that are a month. */
  isSchedule: boolean
}

/** A title, notes and form fields may precede the header. */
export const HEADER_SEARCH_ROWS = 8

/** The cells of each table, in document order. */
export function tablesIn(blocks: readonly Block[]): Block[][] {
  const cells = blocks.filter(({ kind, cell }) => kind === 'cell' && cell !== undefined)
  return [...Map.groupBy(cells, ({ cell }) => cell?.table).values()]
}

function gridOf(cells: readonly Block[]): CellsByColumn[] {
  const height = cells.reduce((most, { cell }) => Math.max(most, (cell?.row ?? 0) + 1), 0)
  const grid = Array.from({ length: height }, () => new Map<number, Block>())
  for (const block of cells) {
    const { row = 0, column = 0, rows = 1, columns = 1 } = block.cell ?? {}
    for (const covered of grid.slice(row, row + rows))
      for (let at = column; at < Math.min(column + columns, CELL_COLUMNS); at++) covered.set(at, block)
  }
  // Only a cell merged from above is added out of order.
  const hasMerges = cells.some(({ cell }) => (cell?.rows ?? 1) > 1)
  return hasMerges ? grid.map((row) => new Map([...row].toSorted(([a], [b]) => a - b))) : grid
}

export const cellsOfRow = (row: CellsByColumn | undefined): Block[] => [...(row?.values() ?? [])]

/** A unit of money, as in 预算（万元） or 单位：千元. */
export const MONEY_UNIT = /[万萬千]?元/u

const nameOf = ({ text }: Block): string => text.replace(MONEY_UNIT, '元')

const namedColumns = (row: CellsByColumn | undefined): readonly ColumnRole[] | null =>
  columnsOf(cellsOfRow(row).map(nameOf))

const filledCells = (row: CellsByColumn | undefined): Set<Block> =>
  new Set(cellsOfRow(row).filter(isFilledCell))

/** 三月份, alone in its row: it dates the rows below. */
export function monthRowCell(row: CellsByColumn): Block | undefined {
  let only: Block | undefined
  for (const cell of row.values()) {
    if (cell === only || !isFilledCell(cell)) continue
    if (only !== undefined) return undefined
    only = cell
  }
  return only !== undefined && isDateCell(only.text) ? only : undefined
}

/** Roles are found from this many rows, so that typing in a long table stays cheap. */
const SAMPLE_ROWS = 40

/** Each column's header and first cells. A cell that is merged across columns says nothing about one of them. */
function columnsOfTable({
  grid,
  header,
  firstDataRow,
}: Omit<TableLayout, 'columns' | 'isSchedule'>): ColumnSample[] {
  const names = cellsOfRow(grid[header])
  const rows = grid.slice(firstDataRow, firstDataRow + SAMPLE_ROWS).filter((row) => !monthRowCell(row))
  const columns = names.map((name, at) => {
    const width = name.cell?.columns ?? 1
    const cells = [...new Set(rows.flatMap((row) => (row.size < names.length ? [] : (row.get(at) ?? []))))]
    return {
      name: firstDataRow > header ? withoutPadding(nameOf(name)) : '',
      cells: cells.filter((one) => isFilledCell(one) && (one.cell?.columns ?? 1) <= width),
    }
  })
  return withSharedNames(columns)
}

const holdsDate = (cell: Block | undefined): boolean =>
  cell !== undefined && (isDate(cell.text) || /^\d\d?\.\d\d?$/u.test(cell.text))

/** Whether a row looks like a header, and the data starts right below it. Form fields above a table do not. */
function opensData(grid: readonly CellsByColumn[], index: number): boolean {
  const [cells, below] = [cellsOfRow(grid[index]), cellsOfRow(grid[index + 1])]
  const areNames = cells.every((one) => isFilledCell(one) && one.cell?.row === index && !timeOfCell(one.text))
  const isKnown = cells.filter(({ text }) => isColumnName(text)).length * 2 >= cells.length
  return areNames && new Set(cells).size > 1 && (below[0]?.text === '1' || (isKnown && below.some(holdsDate)))
}

/** The header: the row that opens the data, or one that names a time and a task, or else the first complete row. */
function headerOf(grid: readonly CellsByColumn[]): { header: number; isNamed: boolean } {
  const top = grid.slice(0, HEADER_SEARCH_ROWS)
  const index = top.findIndex((row) => namedColumns(row) !== null)
  const hasData = (at: number): boolean =>
    top.slice(0, at).filter((row) => cellsOfRow(row).some(holdsDate)).length > 1
  const opening = top.findLastIndex((_, at) => opensData(grid, at) && !hasData(at))
  const textOf = (at: number): string => cellsOfRow(grid[at]).map(nameOf).join()
  if (opening > index && textOf(opening) !== textOf(index)) return { header: opening, isNamed: true }
  const named = namedColumns(grid[index])
  if (named !== null) {
    // In a header of several rows, the lowest one is the most specific.
    const lowest = index + (grid[index]?.get(named.indexOf('month'))?.cell?.rows ?? 1) - 1
    return { header: namedColumns(grid[lowest]) === null ? index : lowest, isNamed: true }
  }
  const widths = top.map((row) => filledCells(row).size)
  return { header: Math.max(0, widths.indexOf(Math.max(...widths))), isNamed: false }
}

/** A row with a date is data, unless its dates head columns of other things (事项 | 4月 | 5月). */
function isDataRow(grid: readonly CellsByColumn[], index: number): boolean {
  const below = grid.slice(index + 1, index + SAMPLE_ROWS)
  const dated = [...(grid[index] ?? [])].filter(([, cell]) => holdsDate(cell))
  return dated.length === 1 || dated.some(([column]) => below.some((row) => holdsDate(row.get(column))))
}

/** Roles that the user chose take precedence over those found in the table. */
export function layoutOf(cells: readonly Block[]): TableLayout {
  const grid = gridOf(cells)
  const chosen = grid.findLastIndex((row, index) =>
    cellsOfRow(row).some(({ cell }) => cell?.role !== undefined && cell.row === index),
  )
  const { header, isNamed } = chosen >= 0 ? { header: chosen, isNamed: false } : headerOf(grid)
  const names = cellsOfRow(grid[header])
  const chosenTime = names.find(({ cell }) => cell?.role === 'month')
  const isData = chosenTime
    ? isDate(chosenTime.text) || timeOfCell(chosenTime.text) !== null
    : !isNamed && isDataRow(grid, header)
  const rows = { grid, header, firstDataRow: isData ? 0 : header + 1 }
  const hasMonthRows = grid
    .slice(rows.firstDataRow, SAMPLE_ROWS)
    .some((row) => row.size > 1 && monthRowCell(row))
  const columns =
    chosen >= 0
      ? names.map((block) => block.cell?.role ?? columnRoleOf(nameOf(block)))
      : foundRoles(columnsOfTable(rows), hasMonthRows)
  return {
    ...rows,
    columns,
    isSchedule: columns.includes('task') && (hasMonthRows || columns.includes('month')),
  }
}

const foundRoles = (columns: readonly ColumnSample[], hasMonthRows: boolean): ColumnRole[] =>
  columnGroups(columns.map(({ name }) => columnRoleOf(name))).flatMap(({ from, to }) =>
    rolesOf(columns.slice(from, to), hasMonthRows),
  )

const isSchedule = (columns: readonly ColumnRole[]): boolean =>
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
