/** Tells the last rows of a table from the notes and the signature below it. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isIssuer } from '../../reader/frontMatter.ts'
import { isDateCell, timeOfCell } from '../../reader/entries.ts'
import { columnRoleOf } from '../../reader/values.ts'
import { endsSchedule } from '../../reader/lines.ts'

const ROW_NUMBER = /^(?:\d{1,3}[.、]?|[….]+)$/u
const SAMPLE_ROWS = 40

/** Whether a text reads like what follows a table, and not like a cell. */
export const isAfterTable = (text: string): boolean =>
  endsSchedule(text) ||
  isIssuer(text) ||
  isDateCell(text) ||
  /[:：。]/u.test(text) ||
  (typedNumber(text)?.level ?? 3) < 3

/** 2027年11月 and 2027年12月, or Week 9 and Week 10, have one shape. */
const shapeOf = (text: string): string => text.replace(/[\d一二三四五六七八九十]+|[A-Z][a-z]{2,8}/gu, '0')
/** Sorts the dates of one shape. */
const orderOf = (text: string): number =>
  Number(/20\d\d/u.exec(text)?.[0] ?? 0) * 12 + (timeOfCell(text)?.months[0] ?? 0)

/** Whether a time is the next in its column. The date of signing is earlier, or written in another way. */
const continuesColumn = (text: string, above: string): boolean =>
  timeOfCell(text) !== null &&
  timeOfCell(above) !== null &&
  shapeOf(text) === shapeOf(above) &&
  (!/20\d\d/u.test(text) || orderOf(text) >= orderOf(above))

/**
 * How many of these rows are the table's. A last row that has only its first cell is one if it is a template's row
 * number, the next time in its column, or the next task in its column.
 */
export function tableLength(
  rows: readonly (readonly string[])[],
  isFull: (index: number) => boolean,
): number {
  const sample = rows.slice(0, SAMPLE_ROWS)
  const startsWithTasks = sample.some(
    ([first = '', ...others]) =>
      /\p{L}/u.test(first) &&
      !isDateCell(first) &&
      (others.some(isDateCell) || (columnRoleOf(first) === 'task' && others.some(Boolean))),
  )
  const firstCell = (index: number): string => rows[index]?.[0] ?? ''
  const isRow = (text: string): boolean =>
    ROW_NUMBER.test(text) || (startsWithTasks && /\p{L}/u.test(text) && !isAfterTable(text))
  let length = rows.findLastIndex((_, index) => isFull(index) || isRow(firstCell(index))) + 1
  const above = (): string =>
    rows.slice(Math.max(0, length - SAMPLE_ROWS), length).findLast(([text]) => text)?.[0] ?? ''
  while (length < rows.length && continuesColumn(firstCell(length), above())) length += 1
  return length
}
