/** Tables copied as one cell per line: joins the cells of each row into one line. */
import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import { columnsOf, isColumnName } from '../phrases/columnNames.ts'
import { joinLines, type SourceLine, type LineRange, TABLE } from '../text/lines.ts'
import { pattern } from '../text/patterns.ts'
import { whenOf } from '../phrases/when.ts'
import { gridRows, type JoinedTable, MAX_TABLE_LINES } from './gridRows.ts'
import { isMonthLine, ownerRows } from './ownerRows.ts'

const MIN_ROWS = 3
const MAX_COLUMNS = 7
const MAX_NUMBERED_COLUMNS = 13
/** 时间 / 工作重点 / 具体措施 / 一月: this many column names above a month are a header, even if no rows are found. */
const MIN_HEADER_CELLS = 3

/** A cell's text without the bars around it. */
function cellText(line: SourceLine | undefined): string {
  const text = line?.text.trim() ?? ''
  const start = /^[|｜]/u.test(text) ? 1 : 0
  return text.slice(start, /[|｜]$/u.test(text) ? -1 : undefined).trim()
}

/** The number of lines from `from` that form a schedule header; 0 for none. */
function headerWidth(lines: readonly SourceLine[], from: number): number {
  // After 序号, all that comes before the first row's number is the header, whether or not its names are known.
  const names = /^(?:[序编編][号號]|no\.?|#)$/iu.test(cellText(lines[from]))
    ? lines.slice(from, from + MAX_NUMBERED_COLUMNS)
    : []
  const first = names.findIndex((line) => !/^[^\d。；;，,：:]{1,24}$/u.test(cellText(line)))
  let width = cellText(names[first]) === '1' ? first : 0
  while (width < MAX_COLUMNS && isColumnName(cellText(lines[from + width]))) width += 1
  return width >= 2 && columnsOf(lines.slice(from, from + width).map(cellText)) !== null ? width : 0
}

/** 月份 工作项目 承办人: a header that stayed on one line. */
function oneLineHeader(text: string): readonly ColumnRole[] | null {
  const names = text.split(/\s+/u)
  return names.length > 1 && names.every(isColumnName) ? columnsOf(names) : null
}

const BLANK = /[—–－-]+|\/|无|無/u
/** What a cell looks like, for the columns where that can be checked. */
const CELL_FORMATS: Partial<Record<ColumnRole, RegExp>> = {
  owner: pattern`^(?:[\p{Script=Han}、（）()\s]{2,16}|${BLANK})$`,
  amount: pattern`^(?:[\d,.]+\s?[万萬]?元?|${BLANK})$`,
}

const fitsColumns = (cells: readonly SourceLine[], columns: readonly ColumnRole[]): boolean =>
  cells.length === columns.length &&
  cells.every(
    (cell, at) =>
      cell.text !== TABLE &&
      !isMonthLine(cell) &&
      CELL_FORMATS[columns[at] ?? 'other']?.test(cellText(cell)) !== false,
  )

/** 3月 | 春游 | 女工部 | 2000, then 家访 | 德育处 | 500: rows under a merged month cell lack that cell. */
function mergedMonthRows(
  lines: readonly SourceLine[],
  from: number,
  columns: readonly ColumnRole[],
  isDatedRow: (at: number) => boolean,
): LineRange[] {
  const [first, ...others] = columns
  const rows: LineRange[] = []
  if (first !== 'month' || !others.some((column) => column in CELL_FORMATS)) return rows
  for (let at = from; at < from + MAX_TABLE_LINES;) {
    const monthCells = isDatedRow(at) ? 1 : 0
    const to = at + monthCells + others.length
    if ((monthCells === 0 && at === from) || !fitsColumns(lines.slice(at + monthCells, to), others)) {
      // A dated row that does not fit shows that the table has another shape.
      return monthCells === 1 ? [] : rows
    }
    rows.push({ from: at, to })
    at = to
  }
  return rows
}

/** Rows that have every cell, or lack only a merged month cell. */
function regularRows(
  lines: readonly SourceLine[],
  from: number,
  columns: readonly ColumnRole[],
): LineRange[] {
  const month = columns.indexOf('month')
  const isDatedRow = (at: number): boolean => {
    const cells = lines.slice(at, at + columns.length)
    const time = cellText(cells[month])
    const isComplete = cells.length === columns.length && cells.every(({ text }) => text !== TABLE)
    return isComplete && time.length <= 20 && whenOf(time) !== null
  }
  const rows: LineRange[] = []
  for (let at = from; isDatedRow(at); at += columns.length) rows.push({ from: at, to: at + columns.length })
  const merged = mergedMonthRows(lines, from, columns, isDatedRow)
  const longer = merged.length > rows.length ? merged : rows
  return longer.length >= MIN_ROWS ? longer : []
}

/** 序号 | 内容 | 时间 | 备注, where trailing cells can be missing: a row runs up to the next row's number. */
function numberedRows(
  lines: readonly SourceLine[],
  from: number,
  columns: readonly ColumnRole[],
): LineRange[] {
  const month = columns.indexOf('month')
  const task = columns.indexOf('task')
  const hasNumber = (at: number, row: number): boolean => cellText(lines[at]) === String(row)
  const isDatedRow = (at: number): boolean => whenOf(cellText(lines[at + month])) !== null
  const widths = [columns.length, ...columns.keys()]
  const rows: LineRange[] = []
  for (let at = from; hasNumber(at, rows.length + 1);) {
    const isNext = (width: number): boolean => hasNumber(at + width, rows.length + 2)
    // A row is taken to lack its time only if no wider one fits.
    const widthToNext =
      widths.find((width) => width > month && isNext(width)) ??
      widths.find((width) => width > task && isNext(width) && isDatedRow(at + width))
    // 5 | 球赛 below 4 | 5月 | 拔河 shares its month, which is accepted only between two other rows.
    if (!isDatedRow(at) && month < task && (rows.length === 0 || widthToNext === undefined)) break
    // No number marks the end of the last row, so it is as narrow as the narrowest.
    const width =
      widthToNext ?? rows.reduce((least, row) => Math.min(least, row.to - row.from), columns.length)
    const to = Math.min(at + Math.max(width, widthToNext ? 0 : month + 1), lines.length)
    rows.push({ from: at, to })
    at = to
  }
  const dated = month < task ? rows : rows.filter((row) => isDatedRow(row.from))
  return rows.length >= MIN_ROWS && dated.length * 2 > rows.length ? rows : []
}

/** Joins a row's cells. In a numbered row without a month, the number moves into the lead. */
function joinRow(cells: readonly SourceLine[], columns: readonly ColumnRole[]): SourceLine {
  if (columns[0] === 'month' && cells.length < columns.length)
    return { ...joinLines(cells), sharesMonth: true }
  const [number, ...rest] = cells
  const lacksMonth = columns.indexOf('month') === 1 && whenOf(cellText(rest[0])) === null
  if (number === undefined || !lacksMonth) return joinLines(cells)
  const row = joinLines(rest)
  return { ...row, lead: `${number.lead}${number.text}${row.lead}`, sharesMonth: true }
}

/** Tries each shape of table from line `from`, and takes the one that covers the most lines. */
function longestTable(
  lines: readonly SourceLine[],
  from: number,
  columns: readonly ColumnRole[],
): JoinedTable | null {
  const numbered = numberedRows(lines, from, columns)
  const ranges = numbered.length > 0 ? numbered : regularRows(lines, from, columns)
  const plain = {
    rows: ranges.map((range) => joinRow(lines.slice(range.from, range.to), columns)),
    end: ranges.at(-1)?.to ?? from,
  }
  const tables = [gridRows(lines, from, columns), plain, ownerRows(lines, from, columns)]
  return tables.reduce((best, one) => (one !== null && one.end > (best?.end ?? from) ? one : best), null)
}

export function joinCellLines(lines: readonly SourceLine[]): SourceLine[] {
  const result: SourceLine[] = []
  for (let at = 0; at < lines.length; at++) {
    const width = headerWidth(lines, at)
    const columns = columnsOf(lines.slice(at, at + width).map(cellText))
    const inlineColumns = oneLineHeader(lines[at]?.text ?? '')
    const table =
      columns !== null
        ? longestTable(lines, at + width, columns)
        : inlineColumns === null
          ? null
          : ownerRows(lines, at + 1, inlineColumns)
    if (table !== null) {
      result.push(joinLines(lines.slice(at, at + Math.max(width, 1))), ...table.rows)
      at = table.end - 1
      continue
    }
    const below = lines[at + width]
    const isHeader =
      columns?.[0] === 'month' && width >= MIN_HEADER_CELLS && below !== undefined && isMonthLine(below)
    const own = lines.slice(at, at + (isHeader ? width : 1))
    result.push(...(isHeader ? own.map((name) => ({ ...name, isSideCell: true })) : own))
    at += own.length - 1
  }
  return result
}
