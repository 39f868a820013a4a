/** Looks in a table for a text column, dated rows or amounts that gave nothing. A table has at most one gap. */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { calendarWeeks } from '../tables/calendarGrid.ts'
import { namesMonths } from '../tables/cells.ts'
import {
  type Column,
  DAY_AND_MONTH,
  hasText,
  isDate,
  isGuess,
  isGroupOf,
  isPersonalDate,
  meanLength,
  shareOf,
  timeOfCell,
} from '../tables/columnContent.ts'
import { cellsOfRow, columnsOfTable, layoutOf, type TableLayout } from '../tables/tableLayout.ts'
import { type ScheduleRow, scheduleRows } from '../tables/tableRows.ts'
import { isDetailColumn } from '../phrases/columnNames.ts'
import { namesWork } from '../items/workWords.ts'
import {
  type Finding,
  type Found,
  type Gap,
  isOpen,
  type Passage,
  passageOf,
  taskPassages,
  wholeText,
} from './gap.ts'
import { leadingDate } from './looseDates.ts'

/** The cells of a text column are this long on average; names and places are shorter. */
const MIN_TEXT_LENGTH = 8
/** 全年, 待定: times that have no month on purpose, unlike 第5周 or 学期末. */
const NO_MONTH_MEANT = /全|常|长期|長期|平[时時]|定|[随隨适適][时時]|[机機][动動]|通知|year|TB/iu

/** The tasks in these cells that nobody has answered for. */
const openTasks = (cells: readonly Block[], found: Found, months?: readonly number[]): Passage[] =>
  cells.flatMap((cell) =>
    taskPassages(cell, wholeText(cell), months).filter((one) => isOpen(cell, one, found)),
  )

/** Whether the rules found a dated item in a cell. */
const isDated = ({ items }: Found, { id }: Block): boolean =>
  items.get(id)?.some((item) => !isMarked(item) && (item.months.length > 0 || item.recurrence !== null)) ??
  false

/** The columns beside a time column that hold work or long texts, and gave no items. */
function unreadColumns(layout: TableLayout, found: Found): Finding | null {
  if (!layout.isSchedule) return null
  const all = columnsOfTable(layout)
  const tasks = all.filter((_, at) => layout.columns[at] === 'task')
  // Beside a task column, the names of groups, places and participants are not work, and neither are short texts.
  const isUnread = (column: Column, at: number): boolean =>
    layout.columns[at] === 'other' &&
    column.cells.filter((cell) => isDated(found, cell)).length * 2 < column.cells.length &&
    tasks.every(
      (task) =>
        !isDetailColumn(column.name) &&
        !column.cells.some((cell) => task.cells.includes(cell)) &&
        !(all.indexOf(task) > at && isGroupOf(column, task)),
    )
  const unread = all.filter(isUnread)
  const work = unread.filter((column) => shareOf(column, namesWork) >= 0.5)
  const long = unread.filter((column) => meanLength(column) >= MIN_TEXT_LENGTH)
  const asked = work.length > 0 ? work : long.toSorted((a, b) => meanLength(b) - meanLength(a)).slice(0, 1)
  const cells = asked.flatMap((column) => column.cells)
  // Any answer in these columns shows that a member has looked at them.
  if (cells.length === 0 || !cells.every((cell) => isOpen(cell, passageOf(cell, wholeText(cell)), found)))
    return null
  const headers = cellsOfRow(layout.grid[layout.header])
  const roleAt = (at: number): ColumnRole =>
    asked.some((column) => column === all[at]) ? 'task' : (layout.columns[at] ?? 'other')
  return {
    kind: 'column',
    names: asked.map(({ name }) => name).filter((name) => name !== ''),
    roles: [...new Set(headers)].map((cell) => ({ cell: cell.id, role: roleAt(headers.indexOf(cell)) })),
    passages: openTasks(cells, found),
  }
}

const longest = (cells: readonly Block[]): Block[] =>
  cells.toSorted((a, b) => b.text.length - a.text.length).slice(0, 1)

/** The tasks of a schedule's row if they got no month, or else the work in a dated row that has no task. */
function unreadInRow({ cells, cellsFor, time }: ScheduleRow, found: Found): Passage[] {
  const times = cellsFor('month')
  if (cells.some((cell) => isDated(found, cell))) return []
  if (times.some(({ text }) => timeOfCell(text) !== null && NO_MONTH_MEANT.test(text))) return []
  const [months = []] = [time?.months, ...times.map(({ text }) => leadingDate(text)?.months)].filter(
    (one) => one?.length,
  )
  const tasks = cellsFor('task').filter((cell) => hasText(cell) && !times.includes(cell))
  const others = cells.filter((cell) => !times.includes(cell) && months.length > 0 && namesWork(cell.text))
  const date = DAY_AND_MONTH.exec(times[0]?.text ?? '')
    ?.slice(1)
    .map(Number)
  const passages = openTasks(tasks.length > 0 ? tasks : longest(others), found, date ? [] : months)
  return date ? passages.map((one) => ({ ...one, date })) : passages
}

/** Unreadable, or shared by several tasks: either way the amount is missing from the budget. */
function unreadAmounts({ cellsFor }: ScheduleRow, found: Found): Passage[] {
  const tasks = cellsFor('task')
  const own = tasks.flatMap(({ id }) => found.items.get(id) ?? [])
  if (own.length === 0 || own.some(({ amount }) => amount !== null)) return []
  return cellsFor('amount')
    .filter((cell) => !tasks.includes(cell) && /[1-9１-９百千万萬]/u.test(cell.text))
    .flatMap((cell) => [passageOf(cell, wholeText(cell))].filter((one) => isOpen(cell, one, found)))
}

/** Asks about the columns if the tasks' column is a guess, or if rows with dates gave no items. */
function doubtfulColumns(layout: TableLayout, cells: readonly Block[], found: Found): Finding | null {
  const readRows = new Set(cells.filter(({ id }) => found.items.has(id)).map(({ cell }) => cell?.row))
  // Months that head columns date the rows below them.
  if (readRows.size > 0 && !layout.isSchedule)
    for (const [at, row] of layout.grid.entries()) if (namesMonths(row)) readRows.add(at)
  // Several task columns were each named after a field of work.
  const hasOneTask = layout.columns.filter((role) => role === 'task').length === 1
  const doubted = columnsOfTable(layout).flatMap((column, at) => {
    if (layout.isSchedule && readRows.size > 0)
      return hasOneTask && layout.columns[at] === 'task' && isGuess(column) ? column.cells : []
    return isPersonalDate(column.name)
      ? []
      : column.cells.filter(({ text, cell }) => isDate(text) && !readRows.has(cell?.row))
  })
  const passages = doubted.map((cell) => passageOf(cell, wholeText(cell)))
  const isAnswered = cells.some((cell) => !isOpen(cell, passageOf(cell, wholeText(cell)), found))
  return passages.length === 0 || isAnswered ? null : { kind: 'column', names: [], roles: [], passages }
}

function findingOf(layout: TableLayout, cells: readonly Block[], found: Found): Finding | null {
  const isChosen = cellsOfRow(layout.grid[layout.header]).some(({ cell }) => cell?.role !== undefined)
  const weeks = isChosen ? [] : calendarWeeks(layout.grid)
  const undated = weeks.flatMap(({ tasks }) => tasks.filter((cell) => !isDated(found, cell)))
  if (weeks.length > 0) return { kind: 'lines', passages: openTasks(undated, found) }
  const column = isChosen ? null : (unreadColumns(layout, found) ?? doubtfulColumns(layout, cells, found))
  if (column !== null || !layout.isSchedule) return column
  const rows = scheduleRows(layout)
  const unread = rows.flatMap((row) => unreadInRow(row, found))
  return unread.length > 0
    ? { kind: 'lines', passages: unread }
    : { kind: 'unread', passages: rows.flatMap((row) => unreadAmounts(row, found)) }
}

/** A table as text: one line for each row. */
const textOf = (cells: readonly Block[]): string =>
  [...Map.groupBy(cells, ({ cell }) => cell?.row).values()]
    .map((row) => row.map(({ text }) => text).join('\t'))
    .join('\n')

export function tableGap(cells: readonly Block[], found: Found): Gap[] {
  const finding = findingOf(layoutOf(cells), cells, found)
  // A cell merged over several rows is found once for each.
  const passages = [...new Map(finding?.passages.map((one) => [`${one.block} ${one.start}`, one])).values()]
  const [first] = passages
  return finding === null || first === undefined
    ? []
    : [{ ...finding, passages, block: first.block, quote: textOf(cells) }]
}
