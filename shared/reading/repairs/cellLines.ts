import type { ColumnRole } from '../../plan/block.ts'
import { joinLines, type Line, TABLE } from '../lines.ts'
import { gridRows, MAX_LINES } from './gridRows.ts'
import { ownerRows } from './ownerRows.ts'
import { columnsOf, isColumnName } from '../items/tables.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import { whenOf } from '../phrases/when.ts'

/** Tables that a copy took apart, a cell on each line: the cells of a row are put on one line again. */

const FEWEST_ROWS = 3
const MAX_COLUMNS = 7

/** A cell's words without the bars around it. */
const bare = (line: string): string => {
  const words = line.trim()
  const start = /^[|｜]/u.test(words) ? 1 : 0
  return words.slice(start, /[|｜]$/u.test(words) ? -1 : undefined).trim()
}

/** How many lines from one on are the cells of a schedule's header; 0 where there is none. */
function headerAt(lines: readonly Line[], from: number): number {
  let width = 0
  while (width < MAX_COLUMNS && isColumnName(bare(lines[from + width]?.words ?? ''))) width += 1
  const names = lines.slice(from, from + width).map(({ words }) => bare(words))
  return width >= 2 && columnsOf(names) !== null ? width : 0
}

/** 月份 工作项目 承办人: the columns that a header on one line names. */
const columnsOnLine = (words: string): readonly ColumnRole[] | null => {
  const names = words.split(/\s+/u)
  return names.length > 1 && names.every(isColumnName) ? columnsOf(names) : null
}

const EMPTY = '[—–－-]+|/|无|無'
/** What a cell holds under these names, where it is no task. */
const HOLDS: Partial<Record<ColumnRole, RegExp>> = {
  owner: new RegExp(`^(?:[\\p{Script=Han}、（）()\\s]{2,16}|${EMPTY})$`, 'u'),
  amount: new RegExp(`^(?:[\\d,.]+\\s?[万萬]?元?|${EMPTY})$`, 'u'),
}

/** Whether these are cells of these columns, as far as such a column's can be told. */
const areCells = (cells: readonly Line[], columns: readonly ColumnRole[]): boolean =>
  cells.length === columns.length &&
  cells.every(
    (cell, at) =>
      cell.words !== TABLE &&
      !isMonth(cell) &&
      HOLDS[columns[at] ?? 'other']?.test(bare(cell.words)) !== false,
  )

/** 3月 | 春游 | 女工部 | 2000, 家访 | 德育处 | 500: rows of which some have no month of their own; none where the lines are no such rows. */
function mergedRows(
  lines: readonly Line[],
  from: number,
  columns: readonly ColumnRole[],
  isTimed: (at: number) => boolean,
): [number, number][] {
  const [month, ...others] = columns
  const rows: [number, number][] = []
  if (month !== 'month' || !others.some((column) => column in HOLDS)) return rows
  for (let at = from; at < from + MAX_LINES;) {
    const own = isTimed(at) ? 1 : 0
    const end = at + own + others.length
    if ((own === 0 && at === from) || !areCells(lines.slice(at + own, end), others)) {
      // A month whose row is another one: these are no rows of this kind.
      return own === 1 ? [] : rows
    }
    rows.push([at, end])
    at = end
  }
  return rows
}

/** The rows under a header, as places of their first and behind their last line; empty where the lines are no rows. */
function rowsUnder(lines: readonly Line[], from: number, columns: readonly ColumnRole[]): [number, number][] {
  const month = columns.indexOf('month')
  const isRow = (at: number): boolean => {
    const cells = lines.slice(at, at + columns.length)
    const when = bare(cells[month]?.words ?? '')
    // A table of the document is no cell.
    const isWhole = cells.length === columns.length && cells.every(({ words }) => words !== TABLE)
    return isWhole && when.length <= 20 && whenOf(when) !== null
  }
  const rows: [number, number][] = []
  for (let at = from; isRow(at); at += columns.length) rows.push([at, at + columns.length])
  const merged = mergedRows(lines, from, columns, isRow)
  const longer = merged.length > rows.length ? merged : rows
  return longer.length >= FEWEST_ROWS ? longer : []
}

/** 序号 | 内容 | 时间 | 备注, the last cells of its rows empty: each row goes on to the next one's number. */
function countedRows(
  lines: readonly Line[],
  from: number,
  columns: readonly ColumnRole[],
): [number, number][] {
  const month = columns.indexOf('month')
  const hasNumber = (at: number, row: number): boolean => bare(lines[at]?.words ?? '') === String(row)
  const isTimed = (at: number): boolean => whenOf(bare(lines[at + month]?.words ?? '')) !== null
  const rows: [number, number][] = []
  for (let at = from; hasNumber(at, rows.length + 1);) {
    const next = [columns.length, ...columns.keys()]
      .filter((width) => width > month)
      .find((width) => hasNumber(at + width, rows.length + 2))
    // 5 | 球赛, below 4 | 5月 | 拔河: the month's cell is that of the row above.
    if (!isTimed(at) && (rows.length === 0 || next === undefined)) break
    // Behind the last row no number says where it ends: it is as narrow as any other.
    const width =
      next ?? rows.reduce((least, [begin, behind]) => Math.min(least, behind - begin), columns.length)
    const end = Math.min(at + width, lines.length)
    rows.push([at, end])
    at = end
  }
  return rows.length >= FEWEST_ROWS ? rows : []
}

/** The cells of a row on one line; behind its number alone the month's is missing. */
function rowOf(cells: readonly Line[], columns: readonly ColumnRole[]): Line {
  if (columns[0] === 'month' && cells.length < columns.length) return { ...joinLines(cells), isInRow: true }
  const [number, ...rest] = cells
  const isBelow = columns.indexOf('month') === 1 && whenOf(bare(rest[0]?.words ?? '')) === null
  if (number === undefined || !isBelow) return joinLines(cells)
  const row = joinLines(rest)
  return { ...row, lead: `${number.lead}${number.words}${row.lead}`, isInRow: true }
}

/** So many names right above a month are a table's header, though nothing parts its rows (时间 / 工作重点 / 具体措施 / 一月 / …). */
const FEWEST_NAMES = 3
const isMonth = ({ words, month }: Line = { lead: '', words: '', at: -1 }): boolean =>
  month !== undefined || monthHeadingOf(words)?.length === words.length

/** A table's rows, each on one line, and where it ends. */
type Table = { rows: Line[]; end: number }

/** The table below a header, as that one of the ways to read it has it that reads the most of its lines; null for none. */
function tableUnder(lines: readonly Line[], from: number, columns: readonly ColumnRole[]): Table | null {
  const counted = countedRows(lines, from, columns)
  const rows = counted.length > 0 ? counted : rowsUnder(lines, from, columns)
  const whole = {
    rows: rows.map(([start, end]) => rowOf(lines.slice(start, end), columns)),
    end: rows.at(-1)?.[1] ?? from,
  }
  const tables = [gridRows(lines, from, columns), whole, ownerRows(lines, from, columns)]
  return tables.reduce((most, one) => (one !== null && one.end > (most?.end ?? from) ? one : most), null)
}

/** The lines with the cells of each row of such tables on one. */
export function joinCellLines(lines: readonly Line[]): Line[] {
  const whole: Line[] = []
  for (let at = 0; at < lines.length; at++) {
    const width = headerAt(lines, at)
    const columns = columnsOf(lines.slice(at, at + width).map(({ words }) => bare(words)))
    const named = columnsOnLine(lines[at]?.words ?? '')
    const height = Math.max(width, 1)
    const table =
      columns !== null
        ? tableUnder(lines, at + width, columns)
        : named === null
          ? null
          : ownerRows(lines, at + 1, named)
    if (table !== null) {
      whole.push(joinLines(lines.slice(at, at + height)), ...table.rows)
      at = table.end - 1
      continue
    }
    const isHeader = columns?.[0] === 'month' && width >= FEWEST_NAMES && isMonth(lines[at + width])
    const names = lines.slice(at, at + (isHeader ? width : 1))
    whole.push(...(isHeader ? names.map((name) => ({ ...name, isBeside: true })) : names))
    at += names.length - 1
  }
  return whole
}
