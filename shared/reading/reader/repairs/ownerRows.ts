/**
 * 月份 | 工作内容 | 责任人, copied with every line of every cell on its own line: a month, its tasks, then the
 * owner. The owner is joined to the task right above it.
 */
import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { joinLines, type SourceLine } from '../text/lines.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import type { JoinedTable } from './gridRows.ts'

const MIN_MONTHS = 3
/** Enough for a year's table. The limit keeps reading linear in a text of many headers (RULES R7). */
const MAX_LINES = 200
/** 工会主席, 女工委员: short enough to be an owner. */
const SHORT_NAME = /^[\p{Script=Han}、\s]{2,12}$/u
/** 工会办公室, 女工委, 总务处, 陈某: ends like an owner, and unlike a task. */
const OWNER_SUFFIX = /(?:办公室|[委部处科组馆室会站队办校]|中心|主席|委员|老师|某)$/u
const STARTS_WITH_YEAR = /^(?:20\d\d|二[〇零○0oO])/u

export const isMonthLine = ({ text, month }: SourceLine): boolean =>
  month !== undefined || monthHeadingOf(text)?.length === text.length

/**
 * The index of each month line, then the index after the table. The table ends with the last owner before
 * a number in another style than its tasks'.
 */
function monthBoundaries(lines: readonly SourceLine[], from: number): number[] {
  const taskLevel = typedNumber(lines[from + 1]?.text ?? '')?.level ?? 0
  const starts: number[] = []
  let end = from
  for (let at = from; at < Math.min(from + MAX_LINES, lines.length); at++) {
    const line = lines[at]
    if (line === undefined || (typedNumber(line.text)?.level ?? taskLevel) !== taskLevel) break
    if (isMonthLine(line)) starts.push(at)
    // A name above a date is the signature.
    if (SHORT_NAME.test(line.text) && !STARTS_WITH_YEAR.test(lines[at + 1]?.text ?? '')) end = at + 1
  }
  return [...starts, end]
}

/** Whether tasks and owners alternate in every month. */
const hasOwnerPerTask = (months: readonly (readonly SourceLine[])[]): boolean =>
  months.every(
    ([, ...cells]) =>
      cells.length % 2 === 0 &&
      cells.every(({ text }, at) => at % 2 === 0 || (SHORT_NAME.test(text) && OWNER_SUFFIX.test(text))),
  )

/** One row per task and owner; the first also has the month. */
const pairedRows = (cells: readonly SourceLine[]): SourceLine[] =>
  cells.flatMap((_, at) => {
    if (at % 2 === 0) return []
    const row = joinLines(cells.slice(at === 1 ? 0 : at, at + 2))
    return [at === 1 ? row : { ...row, sharesMonth: true }]
  })

/** The table that starts at line `from`; null if the lines do not have this shape. */
export function ownerRows(
  lines: readonly SourceLine[],
  from: number,
  columns: readonly ColumnRole[],
): JoinedTable | null {
  if (columns.join() !== 'month,task,owner') return null
  const starts = monthBoundaries(lines, from)
  const months = starts.slice(0, -1).map((start, index) => lines.slice(start, starts[index + 1]))
  const isTable =
    starts[0] === from &&
    months.length >= MIN_MONTHS &&
    months.every((cells) => cells.length > 2 && SHORT_NAME.test(cells.at(-1)?.text ?? ''))
  if (!isTable) return null
  const isPaired = hasOwnerPerTask(months)
  const rows = months.flatMap((cells) => {
    if (isPaired) return pairedRows(cells)
    if (cells.length === 3) return [joinLines(cells)]
    // Several tasks: the month joins the first, and the owner joins the last.
    const middle = cells.slice(2, -2).map((line) => ({ ...line, sharesMonth: true }))
    return [joinLines(cells.slice(0, 2)), ...middle, joinLines(cells.slice(-2))]
  })
  return { rows, end: starts.at(-1) ?? from }
}
