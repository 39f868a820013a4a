import { typedNumber } from '../../plan/numbering.ts'
import type { ColumnRole } from '../../plan/block.ts'
import { joinLines, type Line, TABLE } from '../lines.ts'
import { whenOf } from '../phrases/when.ts'

/**
 * Tables that a copy put a cell a line, the empty ones as empty lines: where the cells stand in their rows is counted.
 */

/** Empty lines above a line. */
const emptyAbove = ({ lead }: Line): number => Math.max(0, lead.split('\n').length - 2)

const FEWEST_TIMED = 3
/** A table of a year has no more lines: a text of many headers is still read in time (RULES R7). */
export const MAX_LINES = 400

/** Whether these cells, by their columns, are a row: with a time, or below the merged one of the row above. */
function isRow(cells: ReadonlyMap<number, Line>, columns: readonly ColumnRole[], isFirst: boolean): boolean {
  const month = columns.indexOf('month')
  const task = cells.get(columns.indexOf('task'))
  const when = cells.get(month)
  if (task === undefined || [...cells.values()].some(({ words }) => words === TABLE)) return false
  if (when !== undefined) return when.words.length <= 20 && whenOf(when.words) !== null
  // 二、要求 behind the table heads a part, and 注：… is a remark.
  const isNoTask = (typedNumber(task.words)?.level ?? 3) < 3 || /^.{1,3}[:：]|。./u.test(task.words)
  return !isFirst && month < columns.indexOf('task') && !isNoTask
}

/** The lines of a row, by their columns, from the place in the table behind the last line's. */
function rowAt(lines: readonly Line[], from: number, place: number, width: number): Map<number, Line> {
  const cells = new Map<number, Line>()
  let next = place
  for (const line of lines.slice(from, from + width)) {
    next += emptyAbove(line)
    if (cells.size > 0 && next % width <= Math.max(...cells.keys())) break
    cells.set(next % width, line)
    next += 1
  }
  return cells
}

/**
 * The rows under a header, each on one line, and where they end; null where no line is empty, or the lines are no rows.
 */
export function gridRows(
  lines: readonly Line[],
  from: number,
  columns: readonly ColumnRole[],
): { rows: Line[]; end: number } | null {
  const month = columns.indexOf('month')
  const rows: Line[] = []
  let [timed, place, at] = [0, 0, from]
  while (at < Math.min(lines.length, from + MAX_LINES)) {
    const cells = rowAt(lines, at, place, columns.length)
    if (!isRow(cells, columns, rows.length === 0)) break
    const row = joinLines([...cells.values()])
    rows.push(cells.has(month) ? row : { ...row, isInRow: true })
    if (cells.has(month)) timed += 1
    at += cells.size
    place = (Math.max(...cells.keys()) + 1) % columns.length
  }
  const isFull = at - from === rows.length * columns.length
  return isFull || timed < FEWEST_TIMED ? null : { rows, end: at }
}
