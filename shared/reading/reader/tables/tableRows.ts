/**
 * Finds the cells and the time of each row of a schedule table.
 * A time cell may have a name beside its date (三月（妇女月）), but an open end or a second step (3月起, 3月筹备，暑假完成) makes it
 * words.
 */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { thirdIn } from '../phrases/thirds.ts'
import { daysInCell, type When } from '../phrases/when.ts'
import { hasStruck } from '../text/struck.ts'
import { DAY_AND_MONTH, isFilledCell, timeOfCell, WEEK_COLUMN } from './columnContent.ts'
import {
  cellsOfRow,
  columnGroups,
  monthRowCell,
  type CellsByColumn,
  type TableLayout,
} from './tableLayout.ts'
import { columnRoleOf, EMPTY_CELL, isTimeAfterTask, isTotalRow } from '../phrases/columnNames.ts'

/** `day` is the day or days, if the row names them, and `words` the text of its time cells. */
export type RowTime = When & { day: string | null; words: string }
export const NO_TIME: RowTime = { months: [], part: null, recurrence: null, day: null, words: '' }

type ScheduleRow = {
  index: number
  cells: readonly Block[]
  /** The row's cells in the columns that have a role, each once. */
  cellsFor: (role: ColumnRole) => Block[]
  /** Null above the table's first time. */
  time: RowTime | null
  /** The index of the schedule's first column. */
  from: number
}

const rowTimeOf = memoize((text): RowTime | null => {
  const when = timeOfCell(text)
  return when && { ...when, day: when.months.length > 0 ? daysInCell(text) : null, words: text.trim() }
})

/** 8日, 8—10日: days whose month is in another column. */
const BARE_DAYS = /^\d{1,2}[日号]?(?:\s?[-—–~～至]\s?\d{1,2})?[日号]$/u

/** 月份 | 周次 | 日期: a later time cell counts if it is more exact, or if the earlier ones give no month. */
function narrowed(time: RowTime | null, text: string): RowTime | null {
  const own = rowTimeOf(text)
  if (time === null || time.months.length === 0) return own?.months.length ? own : (time ?? own)
  const part = thirdIn(text)
  if (part !== null) return { ...time, part }
  if (BARE_DAYS.test(text) && time.months.length === 1) return { ...time, day: `${time.months[0]}月${text}` }
  // A bare number beside a month is a week or a day.
  const isInside = !/^\d+$/u.test(text) && own?.months.some((month) => time.months.includes(month))
  return own !== null && isInside && time.day === null && own.months.length <= time.months.length + 1
    ? own
    : time
}

/** 二 | 文体活动 | (empty), above rows numbered 1, 2, 3: a subheading, not a task. */
const isGroupRow = (row: CellsByColumn, next: CellsByColumn | undefined): boolean =>
  /^[(（]?[一二三四五六七八九十]+[)）、]?$/u.test(row.get(0)?.text.trim() ?? '') &&
  /^\d/u.test(next?.get(0)?.text.trim() ?? '') &&
  new Set(cellsOfRow(row).filter(isFilledCell)).size === 2

/**
 * How many leading cells a row lacks. A source that does not record merges leaves the rows below one short, or
 * fills them up at the end, so that their task is in the time column.
 */
function missingCells(cells: readonly Block[], columns: readonly ColumnRole[]): number {
  if (cells.length < columns.length) return columns.length - cells.length
  const [month, task] = [columns.indexOf('month'), columns.indexOf('task')]
  const [first, last] = [cells[0], cells.at(-1)]
  if (month < 0 || month > task || first === undefined || last === undefined || isFilledCell(last)) return 0
  const isTaskFirst =
    (first.cell?.columns ?? 1) === 1 &&
    timeOfCell(first.text) === null &&
    columnRoleOf(first.text) !== 'month' &&
    timeOfCell(cells[month]?.text ?? '') === null &&
    first.text.length > Math.max(MAX_TIME_NAME, cells[task]?.text.length ?? 0)
  return isTaskFirst ? task : 0
}

/** 开始时间 | 结束时间 */
const END_COLUMN = /^(?:[结結]束|[终終]止|end\b)/iu

/** A time that the reader does not know (开学典礼后) is at most this long. */
const MAX_TIME_NAME = 5

/**
 * An empty or merged time cell repeats the time above. But below Fair | 5 June, a row with its own sum and no date is
 * undated spending. Headers, totals and subheadings are left out.
 */
function rowsOfGroup(layout: TableLayout, from: number, to: number): ScheduleRow[] {
  const rows: ScheduleRow[] = []
  const { grid, firstDataRow } = layout
  const columns = layout.columns.slice(from, to)
  const isFullWidth = columns.length === layout.columns.length
  const lastTimeName = grid[layout.header]?.get(from + columns.lastIndexOf('month'))?.text ?? ''
  const isRange = columns.indexOf('month') < columns.lastIndexOf('month') && END_COLUMN.test(lastTimeName)
  const indexes = Map.groupBy(columns.keys(), (at) => columns[at])
  // Beside 25/04, 04/05 may be in May.
  const timeTexts = grid.map((row) => row.get(from + columns.indexOf('month'))?.text ?? '')
  const isDayFirst = timeTexts.some((text) => Number(DAY_AND_MONTH.exec(text)?.[1]) > 12)
  const undated = WEEK_COLUMN.test(lastTimeName)
    ? /^[\d一二三四五六七八九十、—–~～-]+$/u
    : isDayFirst
      ? /^\d+\/\d+$/u
      : null
  let time: RowTime | null = null
  let monthRowTime: RowTime | null = null
  let lastMonth: number | undefined
  for (const [index, row] of grid.entries()) {
    if (index < firstDataRow) continue
    const cells = isFullWidth ? cellsOfRow(row) : cellsOfRow(row).slice(from, to)
    const monthRow = isFullWidth ? monthRowCell(row) : undefined
    if (monthRow !== undefined) {
      time = monthRowTime = rowTimeOf(monthRow.text)
      lastMonth = time?.months.at(-1)
      continue
    }
    const missing = isFullWidth ? missingCells(cells, columns) : 0
    const cellsFor = (role: ColumnRole): Block[] => {
      const own: Block[] = []
      for (const at of indexes.get(role) ?? []) {
        const cell = cells[at - missing]
        if (cell !== undefined && !own.includes(cell)) own.push(cell)
      }
      return own
    }
    const isShort = missing > 0 && !isTimeAfterTask(columns)
    const times = cellsFor('month').filter(({ text }) => !isShort || timeOfCell(text) !== null)
    const texts = times.map(({ text }) => text.trim())
    // The header, repeated on a new page.
    if (texts.some((text) => timeOfCell(text) === null && columnRoleOf(text) === 'month')) continue
    const isEmpty = texts.every((text) => text === '') && !times.some(hasStruck)
    if (texts.length === 1 && undated?.test(texts.join())) time = NO_TIME
    else if (!isEmpty) {
      const own =
        (isRange && rowTimeOf(texts.filter((text) => !EMPTY_CELL.test(text)).join('至'))) ||
        texts.reduce(narrowed, null)
      // 8日 needs the month above. Any other unreadable time must not inherit it.
      const needsMonth = own === null && texts.some((text) => BARE_DAYS.test(text) || thirdIn(text) !== null)
      time = (needsMonth ? [`${lastMonth ?? ''}月`, ...texts].reduce(narrowed, null) : own) ?? NO_TIME
      time = { ...time, words: texts.filter((text) => !EMPTY_CELL.test(text)).join(isRange ? ' – ' : ' ') }
      if (own !== null) lastMonth = own.months.at(-1)
    } else if (isGroupRow(row, grid[index + 1])) continue
    else if (
      time?.day &&
      isTimeAfterTask(columns) &&
      cellsFor('amount').some(({ text }) => /\d/u.test(text)) &&
      cellsFor('task').some(({ cell }) => cell?.row === index)
    )
      time = monthRowTime ?? NO_TIME
    if (!cells.some(({ text }) => isTotalRow(text))) rows.push({ index, cells, cellsFor, time, from })
  }
  return rows
}

/** The rows of a schedule, or of several side by side. */
export const scheduleRows = (layout: TableLayout): ScheduleRow[] =>
  columnGroups(layout.columns).flatMap(({ from, to }) => rowsOfGroup(layout, from, to))
