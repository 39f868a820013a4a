import { typedNumber } from '../../plan/numbering.ts'
import type { ColumnRole } from '../../plan/block.ts'
import { joinLines, type Line } from '../lines.ts'
import { monthHeadingOf } from '../phrases/dates.ts'

/**
 * 月份 | 工作内容 | 责任人, each line of a cell on a line of its own: below a month stand its tasks, and last who does
 * them. The cells are put together again as far as they are one task's: who does it goes with the last one.
 */

const FEWEST_MONTHS = 3
/** A table of a year has no more lines: a text of many headers is still read in time (RULES R7). */
const MAX_LINES = 200
/** 工会主席, 女工委员: who does it is named shortly. */
const PERSON = /^[\p{Script=Han}、\s]{2,12}$/u

const YEAR_FIRST = /^(?:20\d\d|二[〇零○0oO])/u

const isMonth = ({ words, month }: Line): boolean =>
  month !== undefined || monthHeadingOf(words)?.length === words.length

/**
 * Where the months begin that stand from a line on, and where their table ends: with the last one who does something,
 * before any number that is not its tasks' own.
 */
function monthsFrom(lines: readonly Line[], from: number): number[] {
  const own = typedNumber(lines[from + 1]?.words ?? '')?.level ?? 0
  const starts: number[] = []
  let end = from
  for (let at = from; at < Math.min(from + MAX_LINES, lines.length); at++) {
    const line = lines[at]
    if (line === undefined || (typedNumber(line.words)?.level ?? own) !== own) break
    if (isMonth(line)) starts.push(at)
    // A name above a date is the signature.
    if (PERSON.test(line.words) && !YEAR_FIRST.test(lines[at + 1]?.words ?? '')) end = at + 1
  }
  return [...starts, end]
}

/** 工会办公室, 女工委, 总务处, 陈某: who does a task, and no task. */
const BODY = /(?:办公室|[委部处科组馆室会站队办校]|中心|主席|委员|老师|某)$/u

/** Whether in each month who does it stands below each task. */
const isPaired = (months: readonly (readonly Line[])[]): boolean =>
  months.every(
    ([, ...cells]) =>
      cells.length % 2 === 0 &&
      cells.every(({ words }, at) => at % 2 === 0 || (PERSON.test(words) && BODY.test(words))),
  )

/** The rows of a month whose tasks each have who does them below. */
const pairs = (cells: readonly Line[]): Line[] =>
  cells.flatMap((_, at) => {
    if (at % 2 === 0) return []
    const row = joinLines(cells.slice(at === 1 ? 0 : at, at + 2))
    return [at === 1 ? row : { ...row, isInRow: true }]
  })

/** The rows of such a table below its header, and where it ends; null for any other lines. */
export function ownerRows(
  lines: readonly Line[],
  from: number,
  columns: readonly ColumnRole[],
): { rows: Line[]; end: number } | null {
  if (columns.join() !== 'month,task,owner') return null
  const starts = monthsFrom(lines, from)
  const months = starts.slice(0, -1).map((start, index) => lines.slice(start, starts[index + 1]))
  const areRows =
    starts[0] === from &&
    months.length >= FEWEST_MONTHS &&
    months.every((cells) => cells.length > 2 && PERSON.test(cells.at(-1)?.words ?? ''))
  if (!areRows) return null
  const paired = isPaired(months)
  const rows = months.flatMap((cells) => {
    if (paired) return pairs(cells)
    // One task: a whole row. Several: the month with the first, the last with who does it.
    if (cells.length === 3) return [joinLines(cells)]
    const between = cells.slice(2, -2).map((line) => ({ ...line, isInRow: true }))
    return [joinLines(cells.slice(0, 2)), ...between, joinLines(cells.slice(-2))]
  })
  return { rows, end: starts.at(-1) ?? from }
}
