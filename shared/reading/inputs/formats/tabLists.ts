/** Tells a list whose items have tabs in their text from the rows of a table. */
import type { MarkedText } from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { markerLength } from '../../reader/entries.ts'
import { filled, isHeader, MAX_CELL_LINES, rowAt, TAB, type TextRow } from './lineCells.ts'

/** 三月：⇥举办棋赛. A figure after the colon may be a budget's column. */
const LABEL = /^[^\t]+[:：]\t\p{L}/u

/** `marker` is its bullet or number, and `text` the rest, with one tab between cells. */
type Item = { marker: string; text: string }

function itemOf(row: TextRow): Item | null {
  const line = filled(row).join('\t')
  const length = markerLength(line)
  return length === 0 ? null : { marker: line.slice(0, length).trim(), text: line.slice(length).trim() }
}

/** Whether a row is a list item with a tab after its label. */
export const isLabelledItem = (row: TextRow): boolean => LABEL.test(itemOf(row)?.text ?? '')

/** Whether two rows are neighbours in one list. */
function isNextItem(above: TextRow, row: TextRow): boolean {
  const [before, marker] = [itemOf(above)?.marker, itemOf(row)?.marker]
  if (before === undefined || marker === undefined) return false
  const [last, number] = [typedNumber(`${before}字`), typedNumber(`${marker}字`)]
  return marker === before || (last !== null && number?.level === last.level && number.value > last.value)
}

/** A number in a cell of its own may be a 序号 column. A bullet is none. */
const countColumns = (row: TextRow): number =>
  filled(row).filter((text, at) => at > 0 || /[\p{L}\p{N}]/u.test(text)).length

/** Whether a row that is no item of the list above it, such as a total, shows that list to be a table's rows. */
const continuesTable = (above: TextRow, row: TextRow): boolean =>
  row.length === above.length &&
  filled(row).length > 1 &&
  !isHeader(row) &&
  (itemOf(row) === null || /^[\d,.]+$/u.test(row.at(-1)?.words ?? ''))

const rowsOf = (lines: readonly MarkedText[]): TextRow[] =>
  lines.flatMap((line) => (line.words.trim() === '' ? [] : [rowAt([line], 0, TAB).cells]))

/** Whether the line at `from` is a list item. Marked lines start a table only if most of them have three columns. */
export function isListItem(lines: readonly MarkedText[], from: number): boolean {
  const [first = []] = rowsOf(lines.slice(from, from + 1))
  if (itemOf(first) === null) return false
  const above = rowsOf(lines.slice(Math.max(0, from - 2), from)).at(-1) ?? []
  if (isLabelledItem(first) || isNextItem(above, first)) return true
  const rows = rowsOf(lines.slice(from, from + MAX_CELL_LINES))
  const last = rows.findIndex((row, at) => !isNextItem(row, rows[at + 1] ?? []))
  const items = rows.slice(0, last + 1)
  const isGrid = items.filter((row) => countColumns(row) > 2).length * 2 > items.length
  return !isGrid && !continuesTable(rows[last] ?? [], rows[last + 1] ?? [])
}
