import type { Line } from '../lines.ts'
import { leadingWhen } from '../phrases/when.ts'

/**
 * Tables whose cells hold several lines, as a word processor gives them in plain text: a tab parts the cells of a row,
 * and any line may go on with the cell before it. Where one column is a schedule (工作任务 | 3月：… / 4月：… | 考核要点)
 * its lines are parted from those of the cells beside it, which hold no tasks of a month.
 */

/** So many rows have a time in the same cell behind a tab. */
const FEWEST_ROWS = 3

/** Which cell of a line, counted from 1, is headed by its time behind a tab; 0 for none. */
const timedCell = (words: string): number =>
  words.includes('\t')
    ? Math.max(
        0,
        words.split('\t').findIndex((cell, at) => at > 0 && leadingWhen(cell) !== null),
      )
    : 0

/** The cells of a line as lines of their own; a tab goes to the white space before the later one. */
function apart(line: Line, isTask: (cell: number) => boolean): Line[] {
  const lines: Line[] = []
  let lead = line.lead
  for (const [index, cell] of line.words.split('\t').entries()) {
    if (index > 0) lead += '\t'
    const words = cell.trim()
    const start = cell.indexOf(words)
    if (words === '') {
      lead += cell
      continue
    }
    const at = { lead: lead + cell.slice(0, start), words, at: line.at }
    lines.push(isTask(index) ? at : { ...at, isBeside: true })
    lead = cell.slice(start + words.length)
  }
  return lines
}

/** The lines of such tables, each with the words of one cell. */
export function splitSideCells(lines: readonly Line[]): readonly Line[] {
  const timed = lines.map(({ words }) => timedCell(words))
  const column = timed.find((cell) => cell > 0) ?? 0
  if (column === 0 || timed.filter((cell) => cell === column).length < FEWEST_ROWS) return lines
  const first = timed.indexOf(column)
  // Behind its last tab or time nothing tells the table from the text below it.
  const last = lines.findLastIndex(({ words }) => words.includes('\t') || leadingWhen(words) !== null)
  /** The column that a line without a time goes on in. */
  let open = column
  return lines.flatMap((line, index) => {
    if (index < first || index > last) return [line]
    const own = timed[index] === column ? 0 : leadingWhen(line.words) === null ? open : column
    open = own + line.words.split('\t').length - 1
    return apart(line, (cell) => own + cell === column)
  })
}
