/** Tables copied as one cell per line, with a blank line for each empty cell, so counting gives the column. */
import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { joinLines, type SourceLine, TABLE } from '../text/lines.ts'
import { whenOf } from '../phrases/when.ts'

/** A table's rows, each as one line, and the index of the line after the table. */
export type JoinedTable = { rows: SourceLine[]; end: number }

const MIN_DATED_ROWS = 3
/** Enough for a year's table. The limit keeps reading linear in a text of many headers (RULES R7). */
export const MAX_TABLE_LINES = 400

const blankLinesAbove = ({ lead }: SourceLine): number => Math.max(0, lead.split('\n').length - 2)

/** A row has a task, and either a time or a month cell merged with the row above. */
function isRow(
  cells: ReadonlyMap<number, SourceLine>,
  columns: readonly ColumnRole[],
  isFirst: boolean,
): boolean {
  const month = columns.indexOf('month')
  const task = cells.get(columns.indexOf('task'))
  const time = cells.get(month)
  if (task === undefined || [...cells.values()].some(({ text }) => text === TABLE)) return false
  if (time !== undefined) return time.text.length <= 20 && whenOf(time.text) !== null
  // 二、要求 or 注：… follows the table.
  const isAfterTable = (typedNumber(task.text)?.level ?? 3) < 3 || /^.{1,3}[:：]|。./u.test(task.text)
  return !isFirst && month < columns.indexOf('task') && !isAfterTable
}

/** The cells of the row that starts at line `from`, by column. `firstColumn` follows the previous cell's. */
function rowAt(
  lines: readonly SourceLine[],
  from: number,
  firstColumn: number,
  width: number,
): Map<number, SourceLine> {
  const cells = new Map<number, SourceLine>()
  let column = firstColumn
  for (const line of lines.slice(from, from + width)) {
    column += blankLinesAbove(line)
    if (cells.size > 0 && column % width <= Math.max(...cells.keys())) break
    cells.set(column % width, line)
    column += 1
  }
  return cells
}

/** The table that starts at line `from`; null if the lines are not rows, or no cell is empty. */
export function gridRows(
  lines: readonly SourceLine[],
  from: number,
  columns: readonly ColumnRole[],
): JoinedTable | null {
  const month = columns.indexOf('month')
  const rows: SourceLine[] = []
  let [datedRows, column, at] = [0, 0, from]
  while (at < Math.min(lines.length, from + MAX_TABLE_LINES)) {
    const cells = rowAt(lines, at, column, columns.length)
    if (!isRow(cells, columns, rows.length === 0)) break
    const row = joinLines([...cells.values()])
    rows.push(cells.has(month) ? row : { ...row, sharesMonth: true })
    if (cells.has(month)) datedRows += 1
    at += cells.size
    column = (Math.max(...cells.keys()) + 1) % columns.length
  }
  const hasNoEmptyCell = at - from === rows.length * columns.length
  return hasNoEmptyCell || datedRows < MIN_DATED_ROWS ? null : { rows, end: at }
}
