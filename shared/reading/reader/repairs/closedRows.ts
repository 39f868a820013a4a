/** Tables copied as one cell per line, each followed by a bar. A line of bars, one per empty cell, closes a row. */
import { columnsOf } from '../phrases/columnNames.ts'
import { joinRanges, type SourceLine, type LineRange } from '../text/lines.ts'

const ENDS_WITH_BAR = /[|｜]$/u
const ONLY_BARS = /^[|｜\s]+$/u
const MIN_ROWS = 3
const MAX_CELLS = 9

/** The range includes the closing line. */
type Row = LineRange & { cells: string[] }

function closedRows(lines: readonly SourceLine[]): Row[] {
  const rows: Row[] = []
  let cells: string[] = []
  for (const [index, { text }] of lines.entries()) {
    if (ONLY_BARS.test(text)) {
      const empty = text.replace(/\s/gu, '').length
      const all = [...cells, ...Array.from({ length: empty }, () => '')]
      if (cells.length > 0 && all.length <= MAX_CELLS)
        rows.push({ from: index - cells.length, to: index + 1, cells: all })
      cells = []
    } else if (ENDS_WITH_BAR.test(text)) cells.push(text.slice(0, -1).trim())
    else cells = []
  }
  return rows
}

/** Joins each such row into one line, if it has as many cells as a schedule header. */
export function joinClosedRows(lines: readonly SourceLine[]): readonly SourceLine[] {
  const rows = closedRows(lines)
  const headerWidths = new Set(
    rows.filter(({ cells }) => columnsOf(cells) !== null).map(({ cells }) => cells.length),
  )
  const scheduleRows = rows.filter(({ cells }) => headerWidths.has(cells.length))
  return scheduleRows.length < MIN_ROWS ? lines : joinRanges(lines, scheduleRows)
}
