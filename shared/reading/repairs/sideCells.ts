/**
 * Tables with multi-line cells, as a word processor copies them: tabs separate cells, and a new line continues
 * the last cell. If one column is a schedule (工作任务 | 3月：… / 4月：… | 考核要点), the cells beside it are split
 * off so that they are not read as tasks.
 */
import type { Line } from '../lines.ts'
import { leadingWhen } from '../phrases/when.ts'

/** This many rows must have a time in the same column. */
const MIN_ROWS = 3

/** The index of the first cell after a tab that starts with a time; 0 for none. */
const datedColumn = (text: string): number =>
  text.includes('\t')
    ? Math.max(
        0,
        text.split('\t').findIndex((cell, at) => at > 0 && leadingWhen(cell) !== null),
      )
    : 0

/** One line per cell. Each tab moves into the lead of the next cell. */
function splitCells(line: Line, isTask: (cell: number) => boolean): Line[] {
  const lines: Line[] = []
  let lead = line.lead
  for (const [index, cell] of line.text.split('\t').entries()) {
    if (index > 0) lead += '\t'
    const text = cell.trim()
    const start = cell.indexOf(text)
    if (text === '') {
      lead += cell
      continue
    }
    const own = { lead: lead + cell.slice(0, start), text, sourceLine: line.sourceLine }
    lines.push(isTask(index) ? own : { ...own, isSideCell: true })
    lead = cell.slice(start + text.length)
  }
  return lines
}

export function splitSideCells(lines: readonly Line[]): readonly Line[] {
  const dated = lines.map(({ text }) => datedColumn(text))
  const schedule = dated.find((column) => column > 0) ?? 0
  if (schedule === 0 || dated.filter((column) => column === schedule).length < MIN_ROWS) return lines
  const first = dated.indexOf(schedule)
  // After the last tab or time, nothing distinguishes the table from the text below it.
  const last = lines.findLastIndex(({ text }) => text.includes('\t') || leadingWhen(text) !== null)
  /** The column that the next undated line continues. */
  let openColumn = schedule
  return lines.flatMap((line, index) => {
    if (index < first || index > last) return [line]
    const firstColumn =
      dated[index] === schedule ? 0 : leadingWhen(line.text) === null ? openColumn : schedule
    openColumn = firstColumn + line.text.split('\t').length - 1
    return splitCells(line, (cell) => firstColumn + cell === schedule)
  })
}
