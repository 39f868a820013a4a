/** Reads schedules in real tables, whose cells are blocks. */
import type { Block, ColumnRole } from '../../plan/block.ts'
import { memoize } from '../../plan/memoize.ts'
import { typedNumber } from '../../plan/numbering.ts'
import { amountInCell } from '../phrases/amounts.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import { leadingWhen, type When } from '../phrases/when.ts'
import { hasStruck } from '../struck.ts'
import { isPending, itemOf, type ItemReading, trimTask } from './items.ts'
import { splitAtSpaces, splitTasks } from './schedule.ts'
import {
  cellsOfRow,
  columnGroups,
  HEADER_SEARCH_ROWS,
  isSchedule,
  layoutOf,
  type Row,
  type TableLayout,
  tablesIn,
  timeOfCell,
  UNIT,
} from './tableLayout.ts'
import { columnOf, EMPTY_CELL, isTimeAfterTask, isTotalRow } from './tables.ts'

/** What its row and column say about a cell of a schedule. */
export type CellContext = When & {
  owner: string | null
  amount: string | null
  /** The unit of a bare number in `amount`. */
  unit: string
  /** Another cell of the row says 待定 or 待批. */
  pending: boolean
  /** False for the cells beside a task. */
  isTask: boolean
}
type Contexts = Map<Block, CellContext>

const NO_TIME: When = { months: [], part: null, recurrence: null }
const NO_TASK: CellContext = {
  ...NO_TIME,
  owner: null,
  amount: null,
  unit: '元',
  pending: false,
  isTask: false,
}

const FIELDS = Object.keys(NO_TASK) as (keyof CellContext)[]

export const isSameCellContext = (a: CellContext | null, b: CellContext | null): boolean =>
  a === b || (a !== null && b !== null && FIELDS.every((field) => a[field] === b[field]))

/** The context of every cell in a schedule table. Cells of other tables have no entry. */
export function cellContexts(blocks: readonly Block[]): Contexts {
  const contexts: Contexts = new Map()
  const captions = new Map<Block | undefined, Block>()
  for (const [at, block] of blocks.entries())
    if (block.kind !== 'cell' && blocks[at + 1]?.kind === 'cell') captions.set(blocks[at + 1], block)
  for (const cells of tablesIn(blocks))
    for (const [cell, context] of tableContexts(cells, statedUnit(captions.get(cells[0])) ?? '元'))
      contexts.set(cell, context)
  return contexts
}

/** 单位：万元, in the line before a table or in a row above its header. */
const statedUnit = (block: Block | undefined): string | undefined =>
  /[单單]位[：:\s]{1,3}(?:人民[币幣])?([万萬千]?元)/u.exec(block?.text ?? '')?.[1]

/** The unit that a column's header names, or else the rows above it. */
const unitOf = (grid: readonly Row[], header: number, column: number): string | undefined =>
  UNIT.exec(grid[header]?.get(column)?.text ?? '')?.[0] ??
  grid.slice(0, header).flatMap(cellsOfRow).map(statedUnit).find(Boolean)

const ownerIn = (cell: Block | undefined): string | null =>
  cell === undefined || EMPTY_CELL.test(cell.text.trim()) ? null : cell.text.trim()

/** 二 | 文体活动 | (empty), above rows numbered 1, 2, 3: a subheading, not a task. */
const isGroupRow = (row: Row, next: Row | undefined): boolean =>
  /^[(（]?[一二三四五六七八九十]+[)）、]?$/u.test(row.get(0)?.text.trim() ?? '') &&
  /^\d/u.test(next?.get(0)?.text.trim() ?? '') &&
  new Set(cellsOfRow(row).filter(({ text }) => text.trim() !== '')).size === 2

/** Keyed by a table's first cell. */
const tableCache = new WeakMap<Block, { cells: readonly Block[]; unit: string; contexts: Contexts }>()

/** The contexts of one table, cached until one of its cells changes. */
function tableContexts(cells: readonly Block[], unit: string): ReadonlyMap<Block, CellContext> {
  const [first] = cells
  if (first === undefined) return new Map()
  const cached = tableCache.get(first)
  if (
    cached?.unit === unit &&
    cached.cells.length === cells.length &&
    cells.every((cell, at) => cell === cached.cells[at])
  )
    return cached.contexts
  const contexts: Contexts = new Map()
  const layout = layoutOf(cells)
  if (isSchedule(layout.columns))
    for (const group of columnGroups(layout.columns)) readRows(layout, group, unit, contexts)
  else readScheduleCells(layout.grid, contexts)
  if (![...contexts.values()].some(({ months }) => months.length > 0))
    readMonthColumns(layout.grid, unit, contexts)
  tableCache.set(first, { cells, unit, contexts })
  return contexts
}

/** One task per row, within a range of columns. An empty or merged month cell repeats the month above. */
function readRows(
  layout: TableLayout,
  { from, to }: { from: number; to: number },
  tableUnit: string,
  contexts: Contexts,
): void {
  const columns = layout.columns.slice(from, to)
  const isFullWidth = columns.length === layout.columns.length
  const unit = unitOf(layout.grid, layout.header, from + columns.indexOf('amount')) ?? tableUnit
  let when: When | null = null
  for (const [index, row] of layout.grid.entries()) {
    if (index < layout.firstDataRow) continue
    const cells = isFullWidth ? cellsOfRow(row) : cellsOfRow(row).slice(from, to)
    // If the source did not record a merge, the rows below it lack their first cells.
    const missing = isFullWidth ? Math.max(0, columns.length - row.size) : 0
    const cellFor = (column: ColumnRole): Block | undefined =>
      row.get(from + columns.indexOf(column) - missing)
    const month = missing > 0 && !isTimeAfterTask(columns) ? undefined : cellFor('month')
    const time = month?.text.trim() ?? ''
    // The header, repeated on a new page.
    if (time !== '' && timeOfCell(time) === null && columnOf(time) === 'month') continue
    // An unreadable time must not inherit the month above.
    if (time !== '' || hasStruck(month)) when = timeOfCell(time) ?? NO_TIME
    else if (isGroupRow(row, layout.grid[index + 1])) continue
    const task = cellFor('task')
    // Skip a month merged across the row, a task merged from a row above, and a total.
    if (task === month || task?.cell?.row !== index || cells.some(({ text }) => isTotalRow(text))) continue
    const ownerCell = columns.includes('owner') ? cellFor('owner') : undefined
    const amountCell = columns.includes('amount') ? cellFor('amount') : undefined
    // An amount merged over several rows belongs to none of them alone.
    const amount =
      amountCell === undefined || amountCell === task || (amountCell.cell?.rows ?? 1) > 1
        ? null
        : amountCell.text.trim()
    for (const cell of cells) if (cell !== task && !contexts.has(cell)) contexts.set(cell, NO_TASK)
    const pending = cells.some((cell) => cell !== task && cell !== month && isPending(cell.text))
    const owner = ownerCell === task ? null : ownerIn(ownerCell)
    if (when !== null) contexts.set(task, { ...when, owner, amount, unit, pending, isTask: true })
  }
}

const TICK = /^[√✓✔☑●○◎★☆▲△■◆*vy]\uFE0F?$/iu

/** Months as columns: their cells hold tasks, or ticks for the task of the row. */
function readMonthColumns(grid: readonly Row[], tableUnit: string, contexts: Contexts): void {
  const header = grid
    .slice(0, HEADER_SEARCH_ROWS)
    .findIndex((row) => new Set(cellsOfRow(row).filter(({ text }) => monthsOfCell(text).length > 0)).size > 1)
  const columns = [...(grid[header] ?? [])].map(([column, { text }]) => ({
    column,
    months: monthsOfCell(text),
    role: columnOf(text.replace(UNIT, '元')),
  }))
  const unit = unitOf(grid, header, columns.find(({ role }) => role === 'amount')?.column ?? -1) ?? tableUnit
  const dated = columns.filter(({ months }) => months.length > 0)
  const holdsTasks = columns.slice(1).every(({ months }) => months.length > 0)
  for (const row of grid.slice(header + 1)) {
    const cellFor = (wanted: ColumnRole): Block | undefined =>
      row.get(columns.find(({ role }) => role === wanted)?.column ?? -1)
    const ticked = dated.filter(({ column }) => TICK.test(row.get(column)?.text.trim() ?? ''))
    const task = cellFor('task') ?? row.get((dated[0]?.column ?? 0) - 1)
    if (ticked.length > 0 && task !== undefined)
      contexts.set(task, {
        ...NO_TASK,
        months: [...new Set(ticked.flatMap(({ months }) => months))],
        owner: ownerIn(cellFor('owner')),
        amount: cellFor('amount')?.text.trim() ?? null,
        unit,
        isTask: true,
      })
    for (const { column, months } of holdsTasks ? dated : []) {
      const cell = row.get(column)
      if (cell?.cell?.column === column) contexts.set(cell, { ...NO_TASK, months, isTask: true })
    }
  }
}

/** 工作任务 | 任务分解 | 考核要点: cells that are schedules themselves (3月：… / 4月：…). */
function readScheduleCells(grid: readonly Row[], contexts: Contexts): void {
  for (const cell of grid.flatMap((row) => [...row.values()]))
    if (!contexts.has(cell) && (leadingWhen(cell.text)?.when.months.length ?? 0) > 0)
      contexts.set(cell, { ...NO_TASK, isTask: true })
}

/** The months of a cell that is only a month heading. */
const monthsOfCell = memoize((text): readonly number[] => {
  const heading = monthHeadingOf(text.trim())
  return heading?.length === text.trim().length ? heading.months : []
})

function tasksOnLine(line: string): string[] {
  if (line.trim() === '') return []
  return typedNumber(line) === null ? splitAtSpaces(line).flatMap(splitTasks) : splitTasks(line)
}

/** The tasks in a cell. Each has the time of its row, or of the last month heading within the cell. */
export function itemsInCell(
  cellText: string,
  { months, part, recurrence, owner, amount, unit, pending, isTask }: CellContext,
): ItemReading[] {
  if (!isTask) return []
  const items: ItemReading[] = []
  let when: When = { months, part, recurrence }
  let lineStart = 0
  for (const line of cellText.split('\n')) {
    const heading = leadingWhen(line)
    if (heading !== null) ({ when } = heading)
    const rest = line.slice(heading?.length ?? 0)
    let offset = lineStart + line.length - rest.length
    for (const task of tasksOnLine(rest)) {
      const skip = typedNumber(task.trimStart())?.text.length ?? 0
      const text = task.trimStart().slice(skip)
      const start = offset + (task.length - task.trimStart().length) + skip
      offset += task.length
      if (trimTask(text).length < 2) continue
      const item = itemOf(text.trimEnd(), { months: when.months, part: when.part, columns: [] })
      items.push({
        ...item,
        recurrence: item.recurrence ?? when.recurrence,
        pending: item.pending || pending,
        ...(owner === null || item.owner !== null ? {} : { owner, owners: [owner] }),
        start,
        end: start + text.trimEnd().length,
      })
    }
    lineStart += line.length + 1
  }
  // The row's amount can be assigned only if the cell has one task.
  const [only] = items
  if (items.length === 1 && only !== undefined && only.amount === null && amount !== null)
    return [{ ...only, amount: amountInCell(amount, unit) }]
  return items
}
