/** Collects the rows of one run of tab-separated lines. A cell of several lines may be quoted, or not. */
import { cut, joinMarkedText, type MarkedText, trimMarkedText } from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isIssuer } from '../../reader/frontMatter.ts'
import { isDateCell, isOwner, soundsLikeWork } from '../../reader/entries.ts'
import {
  headerColumns,
  isColumnName,
  isMonthHeaderRow,
  isTotalRow,
  leadingWhen,
  monthHeadingOf,
} from '../../reader/values.ts'
import { TABLE } from '../../reader/text.ts'
import { endsSchedule } from '../../reader/lines.ts'
import { filled, isHeader, isTabbedListLine, MAX_CELL_LINES, rowAt, TAB, type TextRow } from './lineCells.ts'
import { isLabelledItem, isListItem } from './tabLists.ts'
import { isAfterTable } from './tableEnd.ts'

/** `end` is the index of the line after the last row. */
export type TabRowRun = { rows: TextRow[]; end: number }

const BAR = /[|｜]/gu
const SPACES = /[ \u3000]{2,}/gu
const HEADER_RULE = /^[|｜:\s—–-]*[|｜][|｜:\s—–-]*$/u

/** 1⇥指导思想, 1.1⇥目标, unlike the days 3.8 and 4.15. */
function isOutline(rows: readonly TextRow[]): boolean {
  const texts = rows.map(filled)
  const numbers = texts.map(([first = '']) => first)
  const hasDays =
    numbers.every((one) => /^\d\d?\.\d\d?$/u.test(one)) && numbers.some((one) => /\.\d\d/u.test(one))
  const isNumbered = numbers.every((one) => /^\d\d?(?:\.\d\d?)*$/u.test(one))
  return isNumbered && texts.every(({ length }) => length <= 2) && !(hasDays && !numbers.includes('1.1'))
}

/** Item⇥Supplier, after a blank line: a few words in each cell, where the row above has a date or a figure. */
const isEnglishHeader = (row: TextRow, above: TextRow): boolean =>
  row.every(({ words }) => /^[A-Z#][^\d\p{Script=Han}]{0,24}$/u.test(words)) &&
  !hasDate(row) &&
  (hasDate(above) || /\d/u.test(filled(above).join())) &&
  filled(row).some((text) => isColumnName(text) && text.split(' ').length <= 2)

const isBreak = (line: string): boolean =>
  line.trim() === '' || line === TABLE || (typedNumber(line.trim())?.level ?? 3) < 3

/** Whether a line has the number after that of a cell's last numbered line. */
function continuesList(cell: string, line: string): boolean {
  const last = cell
    .split('\n')
    .flatMap((one) => typedNumber(one) ?? [])
    .at(-1)
  const number = typedNumber(line)
  return last !== undefined && number?.level === last.level && number.value === last.value + 1
}

/** The first line from `from` on that has a tab, if only lines of a cell come before it. */
function nextTabLine(lines: readonly MarkedText[], from: number): number {
  const below = lines.slice(from, from + MAX_CELL_LINES)
  const at = below.findIndex(({ words }) => words.includes('\t') || isBreak(words))
  return below[at]?.words.includes('\t') ? from + at : -1
}

function append(row: TextRow, [first, ...rest]: TextRow): void {
  const last = row.pop()
  row.push(trimMarkedText(joinMarkedText([last ?? [], first ?? []].flat(), '\n')), ...rest)
}

const hasDate = (row: TextRow): boolean =>
  filled(row).some((text) => isDateCell(text) || leadingWhen(text) !== null)

/** Whether a text below the last line with a tab is still a part of the table. */
function isLastLine(text: string, below: string, rows: readonly TextRow[]): boolean {
  const [first = [], row = []] = [rows[0], rows.at(-1)]
  const recent = rows.slice(-MAX_CELL_LINES)
  const isWrapped = recent.some((one) => one[row.length - 1]?.words.includes('\n'))
  // With two columns, a row that lost its date has no tab.
  const isShortRow = first.length === 2 && recent.some(hasDate)
  // A caption has a table below it, and a heading sentences.
  const isHeading = below.includes('\t') || (below.includes('。') && !soundsLikeWork(text))
  return (isWrapped || isShortRow) && !isAfterTable(text) && !isHeading
}

/** What a line without a tab is: more of the cell above, a row of its own, or text after the table. */
function placeOf(
  text: string,
  lines: readonly MarkedText[],
  after: number,
  rows: readonly TextRow[],
): 'cell' | 'row' | null {
  const [first = [], row = []] = [rows[0], rows.at(-1)]
  const last = row.at(-1)?.words ?? ''
  if (last.split('\n').length >= MAX_CELL_LINES) return null
  if (continuesList(last, text)) return 'cell'
  if (isBreak(text)) return null
  const next = nextTabLine(lines, after)
  const below = next < 0 ? [] : rowAt(lines, next, TAB).cells
  const isInside = next >= 0 && below.length <= first.length && !isHeader(below) && !isTabbedListLine(below)
  const cells = rows.slice(-MAX_CELL_LINES).flatMap(filled)
  if (leadingWhen(text) !== null && cells.some((cell) => leadingWhen(cell) !== null)) return 'row'
  if (!isInside && !isLastLine(text, lines[after]?.words ?? '', rows)) return null
  const endsInOwner = row.length >= first.length && row.length > 2 && isOwner(last) && !isOwner(text)
  const isOwnRow =
    rows.length === 1 || isDateCell(text) || (isDateCell(last) && leadingWhen(last) === null) || endsInOwner
  return isOwnRow ? 'row' : 'cell'
}

/** 3月⇥1.棋赛 / 2.春游⇥文体部: whether a line has just the cells that the row above lacks at its end. */
function continuesRow(rows: readonly TextRow[], cells: TextRow): boolean {
  const [first = [], row = []] = [rows[0], rows.at(-1)]
  const [last, start] = [row.at(-1)?.words ?? '', cells[0]?.words ?? '']
  if (start === '' || row.length < 2 || row.length + cells.length - 1 !== first.length) return false
  // Two rows that each lost a merged date cell have no date between them.
  return (
    hasDate(row) !== hasDate(cells) && (continuesList(last, start) || !(isOwner(last) || isDateCell(start)))
  )
}

/** A paragraph or a signature that is indented with tabs. */
function isIndented(cells: TextRow, width: number, isLast: boolean): boolean {
  const [text = '', ...others] = filled(cells)
  return (
    cells[0]?.words === '' &&
    others.length === 0 &&
    (isIssuer(text) || endsSchedule(text) || (isLast && cells.length !== width))
  )
}

/** Whether a list line ends the table, unlike a row of full width or one with the next row number. */
const startsList = (cells: TextRow, first: TextRow, above: TextRow): boolean =>
  isTabbedListLine(cells) &&
  (first.length === 2 || cells.length < first.length) &&
  !continuesList(`${above[0]?.words ?? ''}字`, filled(cells).join(''))

function tabRun(lines: readonly MarkedText[], from: number): TabRowRun {
  const rows: TextRow[] = []
  let [at, end] = [from, from]
  while (at < lines.length) {
    const { cells, end: next } = rowAt(lines, at, TAB)
    const [first, row] = [rows[0], rows.at(-1)]
    const isAfterBlank = at > end && (cells.length > 1 || lines[at - 1]?.words.includes('\t') !== true)
    at = next
    if (filled(cells).length === 0) continue
    if (first === undefined || row === undefined) rows.push(cells)
    else if (
      isAfterBlank &&
      (isHeader(cells) ||
        isEnglishHeader(cells, row) ||
        cells.length === 1 ||
        (cells.length !== first.length && !hasDate(cells)))
    )
      break
    else if (cells.length === 1) {
      const place = placeOf(filled(cells).join(), lines, next, rows)
      if (place === null) break
      if (place === 'cell') append(row, cells)
      else rows.push(cells)
    } else if (continuesRow(rows, cells)) append(row, cells)
    else if (
      startsList(cells, first, row) ||
      (isLabelledItem(cells) && (isAfterBlank || cells.length !== first.length || !isHeader(first))) ||
      isIndented(cells, first.length, nextTabLine(lines, next) !== next)
    )
      break
    else rows.push(cells)
    end = next
  }
  return { rows, end }
}

/** Rows with bars, or with several spaces, between their cells. Only bars show that a short line is a row. */
function barRun(lines: readonly MarkedText[], from: number): TabRowRun {
  const gap = lines[from]?.words.search(BAR) === -1 ? SPACES : BAR
  const rows: TextRow[] = []
  let end = from
  for (; end < lines.length; end++) {
    const line = trimMarkedText(lines[end] ?? { words: '', marks: [] })
    if (HEADER_RULE.test(line.words)) continue
    const inner = cut(line, /^[|｜]/u.test(line.words) ? 1 : 0, line.words.replace(/[|｜]$/u, '').length)
    const { cells } = rowAt([inner], 0, gap)
    if (gap === BAR ? cells.length < 2 : cells.length !== (rows[0] ?? cells).length) break
    rows.push(cells)
  }
  return { rows, end }
}

/** 三月份： / 棋赛⇥林芳: undated rows below a month heading are its tasks, and would lose their month in a table. */
function isUnderMonth(lines: readonly MarkedText[], from: number, rows: readonly TextRow[]): boolean {
  if (rows.some((row) => (filled(row).length > 1 && hasDate(row)) || isTotalRow(filled(row).join())))
    return false
  const above = lines
    .slice(Math.max(0, from - MAX_CELL_LINES), from)
    .flatMap(({ words }) => words.trim() || [])
  const month = above.findLastIndex((line) => monthHeadingOf(line)?.length === line.length)
  const between = above.slice(month + 1)
  return month >= 0 && !between.some(isBreak) && (between.length === 0 || !isHeader(rows[0] ?? []))
}

/** The run that starts at a line. It has no rows if it is no table, and then `end` is where to look next. */
export function runAt(lines: readonly MarkedText[], from: number): TabRowRun {
  const line = lines[from]?.words ?? ''
  const none = { rows: [], end: from + 1 }
  const { cells } = line.includes('\t') || line.startsWith('"') ? rowAt(lines, from, TAB) : { cells: [] }
  const isTabbed = filled(cells).length > 1 && !isTabbedListLine(cells)
  if (isTabbed && isListItem(lines, from)) return none
  // Prose has bars and spaces too, so these need a known header.
  if (!isTabbed && !isMonthHeaderRow(line) && (line.search(BAR) < 0 || headerColumns(line) === null))
    return none
  const { rows, end } = isTabbed ? tabRun(lines, from) : barRun(lines, from)
  const isTable = rows.filter((row) => filled(row).length > 1).length > 1 && !isOutline(rows)
  return { rows: isTable && !isUnderMonth(lines, from, rows) ? rows : [], end }
}
