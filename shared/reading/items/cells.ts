import type { Block, ColumnRole } from '../../plan/block.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import { amountInCell } from '../phrases/amounts.ts'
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
import { columnOf, EMPTY_CELL, isTotalRow, isTimeAfterTask } from './tables.ts'
import { leadingWhen, type When } from '../phrases/when.ts'
import { typedNumber } from '../../plan/numbering.ts'
import { memoize } from '../../plan/memoize.ts'

/** A schedule in a table of the text: what row and column say of a cell's words. Null for every other cell. */
export type CellContext = When & {
  owner: string | null
  amount: string | null
  /** What a bare number in `amount` counts. */
  unit: string
  /** Another cell of its row says 待定 or 待批. */
  pending: boolean
  /** Other cells of the schedule hold no tasks. */
  isTask: boolean
}

const UNKNOWN: When = { months: [], part: null, recurrence: null }
const NO_TASK: CellContext = {
  ...UNKNOWN,
  owner: null,
  amount: null,
  unit: '元',
  pending: false,
  isTask: false,
}

const FIELDS = Object.keys(NO_TASK) as (keyof CellContext)[]

/** Whether the same stands over two cells. */
export const isSameCellContext = (a: CellContext | null, b: CellContext | null): boolean =>
  a === b || (a !== null && b !== null && FIELDS.every((field) => a[field] === b[field]))

/** What stands over the task cells of all tables. A month's cell may be empty, or merged, in the rows after its first. */
export function cellContexts(blocks: readonly Block[]): Map<Block, CellContext> {
  const over = new Map<Block, CellContext>()
  const captions = new Map<Block | undefined, Block>()
  for (const [at, block] of blocks.entries())
    if (block.kind !== 'cell' && blocks[at + 1]?.kind === 'cell') captions.set(blocks[at + 1], block)
  for (const cells of tablesIn(blocks))
    for (const [cell, what] of overTable(cells, statedUnit(captions.get(cells[0])) ?? '元'))
      over.set(cell, what)
  return over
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

/** 二 | 文体活动 | (empty), above rows numbered 1, 2, 3: it heads them and is no task. */
const isGroupRow = (row: Row, next: Row | undefined): boolean =>
  /^[(（]?[一二三四五六七八九十]+[)）、]?$/u.test(row.get(0)?.text.trim() ?? '') &&
  /^\d/u.test(next?.get(0)?.text.trim() ?? '') &&
  new Set(cellsOfRow(row).filter(({ text }) => text.trim() !== '')).size === 2

const known = new WeakMap<
  Block,
  { cells: readonly Block[]; unit: string; over: ReadonlyMap<Block, CellContext> }
>()

/** What stands over the cells of one table; the same as long as its cells are the same. */
function overTable(cells: readonly Block[], unit: string): ReadonlyMap<Block, CellContext> {
  const [first] = cells
  if (first === undefined) return new Map()
  const before = known.get(first)
  if (
    before?.unit === unit &&
    before.cells.length === cells.length &&
    cells.every((cell, at) => cell === before.cells[at])
  )
    return before.over
  const over = new Map<Block, CellContext>()
  const layout = layoutOf(cells)
  if (isSchedule(layout.columns))
    for (const group of columnGroups(layout.columns)) readRows(layout, group, unit, over)
  else readOwnMonths(layout.grid, over)
  if (![...over.values()].some(({ months }) => months.length > 0)) readMonthColumns(layout.grid, unit, over)
  known.set(first, { cells, unit, over })
  return over
}

/** One task per row, within a range of columns. */
function readRows(
  layout: TableLayout,
  { from, to }: { from: number; to: number },
  tableUnit: string,
  over: Map<Block, CellContext>,
): void {
  const columns = layout.columns.slice(from, to)
  const isWhole = columns.length === layout.columns.length
  const unit = unitOf(layout.grid, layout.header, from + columns.indexOf('amount')) ?? tableUnit
  let when: When | null = null
  for (const [index, row] of layout.grid.entries()) {
    if (index < layout.firstDataRow) continue
    const cells = isWhole ? cellsOfRow(row) : cellsOfRow(row).slice(from, to)
    // Where nothing says that a cell is merged over rows, it is missing in the later ones: these begin further right.
    const shift = isWhole ? Math.max(0, columns.length - row.size) : 0
    const at = (column: ColumnRole): Block | undefined => row.get(from + columns.indexOf(column) - shift)
    const month = shift > 0 && !isTimeAfterTask(columns) ? undefined : at('month')
    const said = month?.text.trim() ?? ''
    // The header, repeated on a new page.
    if (said !== '' && timeOfCell(said) === null && columnOf(said) === 'month') continue
    // What a cell says and nobody understands is no month of the row above.
    if (said !== '' || hasStruck(month)) when = timeOfCell(said) ?? UNKNOWN
    else if (isGroupRow(row, layout.grid[index + 1])) continue
    const task = at('task')
    // A cell merged over columns, such as a month over the whole width, is no task of its own; nor is one of a row above.
    if (task === month || task?.cell?.row !== index || cells.some(({ text }) => isTotalRow(text))) continue
    const lead = columns.includes('owner') ? at('owner') : undefined
    const sum = columns.includes('amount') ? at('amount') : undefined
    // A sum that is merged over rows is that of all of them.
    const amount = sum === undefined || sum === task || (sum.cell?.rows ?? 1) > 1 ? null : sum.text.trim()
    const others = cells.filter((cell) => cell !== task && cell !== month)
    for (const cell of cells) if (cell !== task && !over.has(cell)) over.set(cell, NO_TASK)
    const pending = others.some(({ text }) => isPending(text))
    if (when !== null)
      over.set(task, {
        ...when,
        owner: lead === task ? null : ownerIn(lead),
        amount,
        unit,
        pending,
        isTask: true,
      })
  }
}

const TICK = /^[√✓✔☑●○◎★☆▲△■◆*vy]\uFE0F?$/iu

/** Months as columns: their cells hold tasks, or ticks for the task of the row. */
function readMonthColumns(grid: readonly Row[], tableUnit: string, over: Map<Block, CellContext>): void {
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
      over.set(task, {
        ...NO_TASK,
        months: [...new Set(ticked.flatMap(({ months }) => months))],
        owner: ownerIn(cellFor('owner')),
        amount: cellFor('amount')?.text.trim() ?? null,
        unit,
        isTask: true,
      })
    for (const { column, months } of holdsTasks ? dated : []) {
      const cell = row.get(column)
      if (cell?.cell?.column === column) over.set(cell, { ...NO_TASK, months, isTask: true })
    }
  }
}

/** 工作任务 | 任务分解 | 考核要点: cells that are schedules themselves (3月：… / 4月：…). */
function readOwnMonths(grid: readonly Row[], over: Map<Block, CellContext>): void {
  for (const cell of grid.flatMap((row) => [...row.values()]))
    if (!over.has(cell) && (leadingWhen(cell.text)?.when.months.length ?? 0) > 0)
      over.set(cell, { ...NO_TASK, isTask: true })
}

/** The months that a cell names and nothing else. */
const monthsOfCell = memoize((text): readonly number[] => {
  const heading = monthHeadingOf(text.trim())
  return heading?.length === text.trim().length ? heading.months : []
})

/** The tasks of a schedule's cell, each with its months: those of its row, or those that stand over it in the cell. */
export function itemsInCell(
  text: string,
  { months, part, recurrence, owner, amount, unit, pending, isTask }: CellContext,
): ItemReading[] {
  if (!isTask) return []
  const items: ItemReading[] = []
  let when: When = { months, part, recurrence }
  let from = 0
  for (const whole of text.split('\n')) {
    const own = leadingWhen(whole)
    if (own !== null) ({ when } = own)
    const line = whole.slice(own?.length ?? 0)
    let at = from + whole.length - line.length
    for (const task of line.trim() === ''
      ? []
      : typedNumber(line) === null
        ? splitAtSpaces(line).flatMap(splitTasks)
        : splitTasks(line)) {
      const number = typedNumber(task.trimStart())?.text.length ?? 0
      const words = task.trimStart().slice(number)
      const start = at + (task.length - task.trimStart().length) + number
      at += task.length
      if (trimTask(words).length < 2) continue
      const item = itemOf(words.trimEnd(), { months: when.months, part: when.part, columns: [] })
      items.push({
        ...item,
        recurrence: item.recurrence ?? when.recurrence,
        pending: item.pending || pending,
        ...(owner === null || item.owner !== null ? {} : { owner, owners: [owner] }),
        start,
        end: start + words.trimEnd().length,
      })
    }
    from += whole.length + 1
  }
  // A row's sum is that of its task; of several, nobody knows of which.
  const [only] = items
  if (items.length === 1 && only !== undefined && only.amount === null && amount !== null)
    return [{ ...only, amount: amountInCell(amount, unit) }]
  return items
}
