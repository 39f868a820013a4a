/** Tells the last rows of a table from the notes and the signature below it. */
import { typedNumber } from '#shared/plan/numbering.ts'
import { isIssuer } from '../../reader/front/signature.ts'
import { isDateCell } from '../../reader/items/columnContent.ts'
import { endsSchedule } from '../../reader/lines/scheduleEnds.ts'

const ROW_NUMBER = /^(?:\d{1,3}[.、]?|[….]+)$/u
const SAMPLE_ROWS = 40

/** Whether a text reads like what follows a table, and not like a cell. */
export const isAfterTable = (text: string): boolean =>
  endsSchedule(text) ||
  isIssuer(text) ||
  isDateCell(text) ||
  /[:：。]/u.test(text) ||
  (typedNumber(text)?.level ?? 3) < 3

/**
 * Tests the text of a last row that has only its first cell. It is a row if it is a template's row number, or a
 * task that shares the date beside the one above.
 */
export function loneRowTest(rows: readonly (readonly string[])[]): (text: string) => boolean {
  const startsWithTasks = rows
    .slice(0, SAMPLE_ROWS)
    .some(([first = '', ...others]) => /\p{L}/u.test(first) && !isDateCell(first) && others.some(isDateCell))
  return (text) => ROW_NUMBER.test(text) || (startsWithTasks && !isAfterTable(text))
}
