/** What a cell gives to a copy, and how a pasted value compares with it. */
import { isBlankValue } from '#shared/plan/fields/fields.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { currencyKey, isOpenAnswer, parseMoney, parseTime, spellTime } from '#shared/reading/reader/values.ts'
import { onOneLine } from '#shared/reading/table/cells.ts'
import { capitalised, compactTitle } from '#shared/reading/table/shortTitle.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { entryConventionsOf } from '../../fieldEditor/openEntry.ts'
import type { DataColumn } from '../cursor.ts'
import type { ShownRow } from '../rows.ts'
import type { CopiedCell } from './clipboardFormats.ts'

export type CellAssignment = { row: ShownRow; column: DataColumn; value: string }
/** What each cell said when it was last copied, by its row's id. */
export type CopiedCells = ReadonlyMap<string, ReadonlyMap<DataColumn, CopiedCell>>

/** A sum as a spreadsheet formats it: 1,200 or ¥1,200.00. */
const FORMATTED_SUM = /^(\p{Sc}?) ?(\d{1,3}(?:,\d{3})+|\d+)(\.\d{1,2})?$/u
/** #REF!, #N/A, or the ### of a narrow column. */
const SHEET_ERROR = /^#(?:#+|[A-Z/0]+[!?]|N\/A)$/u

export function shownCellWords({ cells, columns }: ShownRow, column: DataColumn): string {
  if (columns?.includes(column) === false) return ''
  return column === 'time' ? [cells.time, cells.frequency].filter(Boolean).join(' ') : cells[column]
}

const isPlanCurrency = (unit: string, { text }: TypedPlanState): boolean =>
  currencyKey(unit) === currencyKey(text.conventions.currency)

/** A bare number would lose a bound, a range or a foreign currency, so those stay words. */
export function copyOf(row: ShownRow, column: DataColumn, typed: TypedPlanState): CopiedCell {
  const { cost } = row
  const isExact = cost?.comparator === '=' && cost.valueMax === null && isPlanCurrency(cost.unit, typed)
  return { words: shownCellWords(row, column), ...(column === 'budget' && isExact && { sum: cost.value }) }
}

/** A pasted value as it would be typed: on one line, and without a spreadsheet's formatting. */
export function typedForm(value: string, column: DataColumn, typed: TypedPlanState): string {
  const { lang } = typed.plan
  const lines = value.trim().replace(/\s*\n\s*/gu, '\n')
  if (isBlankValue(lines)) return ''
  if (column === 'owners') return lines.replace(/[、，,]?\n/gu, lang === 'en' ? ', ' : '、')
  const words = onOneLine(lines).replaceAll('\t', ' ')
  if (column === 'time') {
    const [only = words, other] = spellTime(words, lang, entryConventionsOf(typed))
    return other === undefined ? only : words
  }
  const [, sign = '', whole, decimals = ''] = (column === 'budget' && FORMATTED_SUM.exec(narrow(words))) || []
  const isBare =
    whole !== undefined && (sign === '' || isPlanCurrency(parseMoney(words)?.unit ?? sign, typed))
  return isBare ? Number(whole.replaceAll(',', '') + decimals).toString() : words
}

/** A row's title in a compact annex, and so in a downloaded task table. */
export function exportedTitle(
  { entry, cells, cost, leftOut, isLine }: ShownRow,
  typed: TypedPlanState,
): string {
  const title = entry
    ? capitalised(compactTitle({ entry, cells, cost, leftOut, isLine }, typed.front), typed.plan.lang)
    : cells.title
  return typedForm(title, 'title', typed)
}

const withoutSpaces = (words: string): string => words.replace(/\s/gu, '')

/** The figure of 4,000.00元 or 0.4万元. Undefined for words that say more, as 40元×100人 and 约4000元 do. */
function plainSum(value: string, typed: TypedPlanState): number | undefined {
  const amount = /^\p{Sc}?[\d,.]+\D{0,3}$/u.test(value) ? parseMoney(value) : null
  const isPlain = amount?.comparator === '=' && !amount.per && isPlanCurrency(amount.unit, typed)
  return isPlain ? amount.value : undefined
}

/** Whether a value in its `typedForm` is what this cell says, or what a spreadsheet makes of that. */
export const matchesCopiedCell = (
  value: string,
  { words, sum }: CopiedCell,
  column: DataColumn,
  typed: TypedPlanState,
): boolean =>
  (sum !== undefined && (value === sum.toString() || plainSum(value, typed) === sum)) ||
  withoutSpaces(value) === withoutSpaces(typedForm(words, column, typed))

/** A value that comes back as it was copied must not undo what a colleague has written since. */
export function isAsCopied(
  { row, column, value }: CellAssignment,
  copied: CopiedCells | null,
  typed: TypedPlanState,
): boolean {
  const before = copied?.get(row.id)?.get(column)
  return before !== undefined && matchesCopiedCell(value, before, column, typed)
}

/** Whether a value is plainly another column's. A cell takes any typed words, but a paste may have no preview. */
export function isMisplaced(value: string, column: DataColumn, people: ReadonlySet<string>): boolean {
  if (SHEET_ERROR.test(value)) return true
  if (value === '' || column === 'title' || isOpenAnswer(value)) return false
  if (column === 'target') return people.has(value)
  const isSum = parseMoney(value) !== null
  if (column === 'budget') return !isSum
  const isTime = parseTime(value) !== null
  // April and May are names too.
  if (column === 'owners') return /\d/u.test(value) && (isSum || isTime)
  return !isTime && (isSum || people.has(value))
}
