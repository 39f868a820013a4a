/** Reads schedules in real tables, whose cells are blocks. */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { withFlags } from '../text/patterns.ts'
import { CURRENCY_AFTER, CURRENCY_BEFORE } from '../values/currencies.ts'
import { isSpreadsheetError } from '../phrases/amounts.ts'
import { type Conventions, conventionsOf, spellTimes } from '../phrases/conventions.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { leadingWhen } from '../phrases/when.ts'
import { isEqualByValue } from '../items/readerState.ts'
import { hasStruck } from '../text/struck.ts'
import { type CalendarWeek, calendarWeeks } from './calendarGrid.ts'
import { isFilledCell } from './columnContent.ts'
import { saysPending } from '../items/items.ts'
import {
  cellsOfRow,
  HEADER_SEARCH_ROWS,
  layoutOf,
  type CellsByColumn,
  type TableLayout,
  tablesIn,
  MONEY_UNIT,
} from './tableLayout.ts'
import { mayNameOwner, type RowNames } from './rowOwners.ts'
import { NO_TIME, scheduleRows, type RowTime } from './tableRows.ts'
import { columnRoleOf } from '../phrases/columnNames.ts'

/** What its row and column say about a cell of a schedule. */
export type CellContext = RowTime &
  RowNames & {
    /** The text of the row's amount cell. */
    amount: string | null
    /** Where the row has its time, owner and amount, even if empty or shared. Null unless one cell has it. */
    timeCell: BlockId | null
    ownerCell: BlockId | null
    amountCell: BlockId | null
    /** The unit of a bare number in `amount`. */
    unit: string
    /** Another cell of the row says 待定 or 待批. */
    pending: boolean
    /** The row is a week of a calendar, so 3.8 before a task is its day. */
    isWeek: boolean
    /** The other cells of a row are its `details`. */
    holds: 'tasks' | 'goals' | 'details'
  }
type Contexts = Map<Block, CellContext>

export const NO_TASK: CellContext = {
  ...NO_TIME,
  owner: null,
  possibleOwner: null,
  amount: null,
  timeCell: null,
  ownerCell: null,
  amountCell: null,
  unit: '元',
  pending: false,
  isWeek: false,
  holds: 'details',
}

const FIELDS = Object.keys(NO_TASK) as (keyof CellContext)[]

export const isSameCellContext = (a: CellContext | null, b: CellContext | null): boolean =>
  a === b || (a !== null && b !== null && FIELDS.every((field) => isEqualByValue(a[field], b[field])))

/** The context of every cell in a schedule table. Cells of other tables have no entry. */
export function cellContexts(blocks: readonly Block[], conventions = conventionsOf(blocks)): Contexts {
  const contexts: Contexts = new Map()
  const captions = new Map<Block | undefined, Block>()
  for (const [at, block] of blocks.entries())
    if (block.kind !== 'cell' && blocks[at + 1]?.kind === 'cell') captions.set(blocks[at + 1], block)
  for (const cells of tablesIn(blocks))
    for (const [cell, context] of tableContexts(cells, {
      ...conventions,
      currency: statedUnit(captions.get(cells[0])) ?? conventions.currency,
    }))
      contexts.set(cell, context)
  return contexts
}

/** 单位：万元, in the line before a table or in a row above its header. */
export const statedUnit = (block: Block | undefined): string | undefined =>
  /[单單]位[：:\s]{1,3}(?:人民[币幣])?([万萬千]?元)/u.exec(block?.text ?? '')?.[1]

const CURRENCY = withFlags('i', CURRENCY_BEFORE, CURRENCY_AFTER)

/** Cost (£); in thousands, Cost (£000) or Cost ($k). */
export function currencyInHeader(name: string): string | undefined {
  const currency = CURRENCY.exec(name)?.[0]
  return currency && (/000|\p{Sc}k\b|thousands/iu.test(name) ? `k ${currency}` : currency)
}

/** The unit that a column's header names, or else the rows above it. */
const unitOf = (grid: readonly CellsByColumn[], header: number, column: number): string | undefined =>
  MONEY_UNIT.exec(grid[header]?.get(column)?.text ?? '')?.[0] ??
  currencyInHeader(grid[header]?.get(column)?.text ?? '') ??
  grid.slice(0, header).flatMap(cellsOfRow).map(statedUnit).find(Boolean)

const ownerIn = (cell: Block | undefined): string | null =>
  cell && isFilledCell(cell) && !isSpreadsheetError(cell.text.trim()) ? cell.text.trim() : null

/** Keyed by a table's first cell. */
const tableCache = new WeakMap<
  Block,
  { cells: readonly Block[]; conventions: Conventions; contexts: Contexts }
>()

/** The field writer has read an edited cell before the editor has it. */
const readsAlike = (a: Block, b: Block | undefined): boolean =>
  a === b ||
  (a.id === b?.id &&
    a.text === b.text &&
    a.cell === b.cell &&
    [a, b].every((one) => !one.marks && !hasStruck(one)))

function rekeyed(contexts: Contexts, before: readonly Block[], cells: readonly Block[]): Contexts {
  if (cells.every((cell, at) => cell === before[at])) return contexts
  const moved: Contexts = new Map()
  for (const [at, cell] of cells.entries()) {
    const context = contexts.get(before[at] ?? cell)
    if (context !== undefined) moved.set(cell, context)
  }
  return moved
}

/** The contexts of one table, cached until one of its cells changes. */
function tableContexts(cells: readonly Block[], conventions: Conventions): ReadonlyMap<Block, CellContext> {
  const [first] = cells
  if (first === undefined) return new Map()
  const cached = tableCache.get(first)
  if (
    cached?.cells.length === cells.length &&
    isEqualByValue(cached.conventions, conventions) &&
    cells.every((cell, at) => readsAlike(cell, cached.cells[at]))
  )
    return rekeyed(cached.contexts, cached.cells, cells)
  const originals = new Map<Block, Block>()
  const spelled = cells.map((cell) => {
    const text = spellTimes(cell.text, conventions)
    if (text === cell.text) return cell
    const copy = { ...cell, text }
    originals.set(copy, cell)
    return copy
  })
  const contexts = readTable(spelled, conventions.currency)
  for (const [copy, cell] of originals) {
    const context = contexts.get(copy)
    if (context !== undefined && contexts.delete(copy)) contexts.set(cell, context)
  }
  const written = new Map(Array.from(originals, ([copy, { text }]) => [copy.text.trim(), text.trim()]))
  for (const context of written.size > 0 ? contexts.values() : [])
    context.words = written.get(context.words) ?? context.words
  tableCache.set(first, { cells, conventions, contexts })
  return contexts
}

function readTable(cells: readonly Block[], unit: string): Contexts {
  const layout = layoutOf(cells)
  const weeks = cells.some(({ cell }) => cell?.role !== undefined) ? [] : calendarWeeks(layout.grid)
  if (weeks.length > 0) return weekContexts(cells, weeks)
  const contexts = layout.isSchedule ? rowContexts(layout, unit) : scheduleCells(layout.grid)
  if (![...contexts.values()].some(({ months }) => months.length > 0))
    readMonthColumns(layout.grid, unit, contexts)
  return contexts
}

/** A task that is merged over several weeks is due in the months of all of them. */
function weekContexts(cells: readonly Block[], weeks: readonly CalendarWeek[]): Contexts {
  const contexts: Contexts = new Map(cells.map((cell) => [cell, NO_TASK]))
  for (const { months, tasks, owner } of weeks)
    for (const task of tasks) {
      const all = [...new Set([...(contexts.get(task)?.months ?? []), ...months])]
      contexts.set(task, {
        ...NO_TASK,
        months: all,
        owner: ownerIn(owner),
        ownerCell: owner?.id ?? null,
        isWeek: true,
        holds: 'tasks',
      })
    }
  return contexts
}

/** Details share one context, which keeps a long table cheap. Only marked words in them need their row's. */
const contextOf = ({ marks }: Block, row: CellContext, holds: CellContext['holds']): CellContext =>
  holds === 'tasks' ? row : holds === 'details' && marks === undefined ? NO_TASK : { ...row, holds }

/** Gives each cell the time, owner and amount of its row. */
export function rowContexts(layout: TableLayout, tableUnit = '元'): Contexts {
  const contexts: Contexts = new Map()
  const { grid, header, columns } = layout
  const units = columns.map((_, from) => unitOf(grid, header, columns.indexOf('amount', from)))
  const isPossibleOwner = ({ text, cell }: Block): boolean =>
    cell !== undefined &&
    !columns.includes('owner') &&
    mayNameOwner(text, grid[header]?.get(cell.column)?.text ?? '')
  for (const { index, cells, cellsFor, time, from } of scheduleRows(layout)) {
    const times = cellsFor('month')
    // A cell merged across the time column is a subheading.
    const tasks = cellsFor('task').filter((cell) => !times.includes(cell))
    const beside = (role: ColumnRole): Block | undefined =>
      cellsFor(role).find((cell) => !tasks.includes(cell))
    const [owner, amount] = [beside('owner'), beside('amount')]
    const dates = times.length > 1 ? times.filter(isFilledCell) : times
    const { months, part, recurrence, day, words } = time ?? NO_TIME
    const row: CellContext = {
      months,
      part,
      recurrence,
      day,
      words,
      owner: ownerIn(owner),
      possibleOwner: ownerIn(cellsFor('other').find(isPossibleOwner)),
      timeCell: (dates.length === 1 && dates[0]?.id) || null,
      ownerCell: owner?.id ?? null,
      amountCell: amount?.id ?? null,
      // An amount for several rows or columns belongs to none of them alone.
      amount:
        amount === undefined || (amount.cell?.rows ?? 1) > 1 || tasks.filter(isFilledCell).length > 1
          ? null
          : amount.text.trim(),
      unit: units[from] ?? tableUnit,
      pending: cells.some((cell) => !tasks.includes(cell) && !times.includes(cell) && saysPending(cell.text)),
      isWeek: false,
      holds: 'tasks',
    }
    const goals = cellsFor('goal')
    for (const cell of cells) {
      const known = contexts.get(cell)
      const holds = tasks.includes(cell) ? 'tasks' : goals.includes(cell) ? 'goals' : 'details'
      if (known === undefined && (time !== null || holds !== 'tasks'))
        contexts.set(cell, contextOf(cell, row, holds))
      // A task merged over several rows is due in the months of all of them.
      else if (
        known?.holds === 'tasks' &&
        cell.cell?.row !== index &&
        !isEqualByValue(known.months, row.months)
      )
        contexts.set(cell, { ...known, ...NO_TIME, months: [...new Set([...known.months, ...row.months])] })
    }
  }
  return contexts
}

const TICK = /^[√✓✔☑●○◎★☆▲△■◆*vyxｘ•✅☒]\uFE0F?$|^yes$/iu

/** Months as columns: their cells hold tasks, or ticks for the task of the row. */
function readMonthColumns(grid: readonly CellsByColumn[], tableUnit: string, contexts: Contexts): void {
  const header = grid.slice(0, HEADER_SEARCH_ROWS).findIndex(namesMonths)
  const columns = [...(grid[header] ?? [])].map(([column, { text }]) => ({
    column,
    months: monthsOfCell(text),
    role: columnRoleOf(text.replace(MONEY_UNIT, '元')),
  }))
  const unit = unitOf(grid, header, columns.find(({ role }) => role === 'amount')?.column ?? -1) ?? tableUnit
  const dated = columns.filter(({ months }) => months.length > 0)
  const holdsTasks = columns.slice(1).every(({ months }) => months.length > 0)
  for (const row of grid.slice(header + 1)) {
    // 一月 | 二月, and further down 三月 | 四月.
    if (holdsTasks && namesMonths(row)) {
      for (const one of dated) one.months = monthsOfCell(row.get(one.column)?.text ?? '')
      continue
    }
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
        ownerCell: cellFor('owner')?.id ?? null,
        amountCell: cellFor('amount')?.id ?? null,
        unit,
        holds: 'tasks',
      })
    for (const { column, months } of holdsTasks ? dated : []) {
      const cell = row.get(column)
      if (cell?.cell?.column === column) contexts.set(cell, { ...NO_TASK, months, holds: 'tasks' })
    }
  }
}

/** 工作任务 | 任务分解 | 考核要点: cells that are schedules themselves (3月：… / 4月：…). */
function scheduleCells(grid: readonly CellsByColumn[]): Contexts {
  const cells = grid.flatMap(cellsOfRow).filter(({ text }) => leadingWhen(text)?.when.months.length)
  return new Map(cells.map((cell) => [cell, { ...NO_TASK, holds: 'tasks' }]))
}

const namesMonths = (row: CellsByColumn): boolean =>
  new Set(cellsOfRow(row).filter(({ text }) => monthsOfCell(text).length > 0)).size > 1

/** The months of a cell that is only a month heading. */
const monthsOfCell = memoize((text): readonly number[] => {
  const heading = monthHeadingOf(text.trim())
  return heading?.length === text.trim().length ? heading.months : []
})
