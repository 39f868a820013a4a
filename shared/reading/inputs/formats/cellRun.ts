/** Finds a table that was copied one cell to a line by its shape, where the reader does not know its column names. */
import { type MarkedText, trimMarkedText } from '#shared/plan/blocks/marks.ts'
import { isTitle, joinCellLines, MAX_TABLE_LINES, sectionKind } from '../../reader/lines.ts'
import { isDate } from '../../reader/entries.ts'
import { columnRoleOf, isColumnName } from '../../reader/values.ts'
import { splitLines, TABLE } from '../../reader/text.ts'
import type { TextRow } from './lineCells.ts'
import { isAfterTable } from './tableEnd.ts'
import type { TabRowRun } from './tabRows.ts'

const MAX_COLUMNS = 12
const NAME = /^[\p{L}#][\p{L}\p{Sc} ./()（）?%]{0,23}$/u
/** The name of a column of row numbers is short, unlike a caption above it. */
const NUMBER_NAME = /^(?:\p{Script=Han}{1,2}|[a-z#./]{1,6}(?: no\.?)?)$/iu
const EMPTY: MarkedText = { words: '', marks: [] }

/** Where the rows start, if each starts with its number. */
function numberedStarts(texts: readonly string[], first: number): number[] {
  const starts: number[] = []
  for (let at = first; at < texts.length && at <= (starts.at(-1) ?? 0) + first; at++) {
    const isNumber = (index: number): boolean => Number(texts[index]) === starts.length + 1
    if (isNumber(at) && !isNumber(at + 1)) starts.push(at)
  }
  return NUMBER_NAME.test(texts[0] ?? '') && starts.length > 1 ? starts : []
}

/** Where the rows start, if each has a date after its task. A date before its task reads as a month heading. */
function datedStarts(texts: readonly string[], first: number): number[] {
  const dates = [first]
  for (let at = first + 1; at < texts.length && at < (dates.at(-1) ?? 0) + first; at++)
    if (isDate(texts[at] ?? '')) dates.push(at)
  const widths = dates.slice(1).map((at, row) => at - (dates[row] ?? 0))
  const named = texts.slice(0, first).findIndex((name) => columnRoleOf(name) === 'month')
  const column = named < 0 ? first - Math.max(...widths) : named
  const header = texts.slice(0, first - column)
  const fits =
    column > 0 && widths.length > 1 && widths.every((width) => width > column && width <= header.length)
  return fits && header.some(isColumnName) && sectionKind(texts[0] ?? '') === 'measures'
    ? dates.map((at) => at - column)
    : []
}

const dateIn = (row: TextRow): number => row.findIndex(({ words }) => isDate(words))

/** Puts back the empty cells, so that the dates stand in one column. */
function aligned(rows: readonly TextRow[], width: number): TextRow[] {
  const column = Math.max(...rows.map(dateIn))
  return rows.map((row) => {
    const cells = [...row]
    while (cells.length < width && dateIn(cells) >= 0 && dateIn(cells) < column)
      cells.splice(dateIn(cells), 0, EMPTY)
    // After the task, an empty cell would repeat the date above.
    if (column > 1) cells[column] ??= { words: '—', marks: [] }
    return Array.from({ length: width }, (_, at) => cells[at] ?? EMPTY)
  })
}

/** Null if no such table starts at this line. One that the reader joins by itself gives a run without rows. */
export function cellRunAt(lines: readonly MarkedText[], from: number): TabRowRun | null {
  if (!NAME.test(lines[from]?.words.trim() ?? '')) return null
  const head = lines.slice(from, from + 4 * MAX_COLUMNS).flatMap(({ words }) => words.trim() || [])
  const first = head.findIndex((text) => !NAME.test(text) || isDate(text))
  const isNumbered = Number(head[first]) === 1
  if (first < 3 || !(isNumbered || isDate(head[first] ?? '')) || isTitle(head[0] ?? '')) return null
  if (!head.some(isDate)) return null
  const all = splitLines(
    lines
      .slice(from, from + MAX_TABLE_LINES)
      .map(({ words }) => words)
      .join('\n'),
  ).lines
  const stop = all.findIndex(({ text }) => text === TABLE || text.includes('\t'))
  const texts = all.slice(0, stop < 0 ? undefined : stop).map(({ text }) => text)
  const starts = isNumbered ? numberedStarts(texts, first) : datedStarts(texts, first)
  const [width, last] = [starts[0], starts.at(-1)]
  if (width === undefined || last === undefined) return null
  // Nothing marks the end of the last row, so it is no wider than the others.
  const widest = Math.max(...starts.slice(1).map((at, row) => at - (starts[row] ?? 0)))
  let end = last + 2
  while (
    end < Math.min(last + widest, texts.length) &&
    (isDate(texts[end] ?? '') || !isAfterTable(texts[end] ?? ''))
  )
    end += 1
  const own = all.slice(0, Math.min(end, texts.length))
  const cells = own.map(({ sourceLine }) => trimMarkedText(lines[from + sourceLine] ?? EMPTY))
  const rows = starts.map((at, row) => cells.slice(at, starts[row + 1]))
  if (rows.filter((row) => dateIn(row) >= 0).length * 2 < rows.length) return null
  const isKnown = joinCellLines(own).length < own.length
  return {
    rows: isKnown ? [] : [cells.slice(0, width), ...aligned(rows, width)],
    end: from + (own.at(-1)?.sourceLine ?? 0) + 1,
  }
}
