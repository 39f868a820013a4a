/** A spreadsheet in much of Europe writes 1250.50 as 1250,50 or 1.250,50. */
import { columnRoleOf, HAS_CURRENCY } from '../../reader/values.ts'
import type { ImportGrid, ImportGridCell } from './builder.ts'

/** A figure in that style, with or without a currency. */
const FIGURE =
  /^([^\d.,]{0,4})(\d{1,3}(?:[. \u00a0\u202f]\d{3}){1,4}|\d{1,12})(?:,(\d{1,2}))?([^\d.,]{0,4})$/u

/** A thousands comma has three digits after it, so one or two show the style of the whole column. */
const hasDecimalComma = ({ text }: ImportGridCell): boolean => FIGURE.exec(text.trim())?.[3] !== undefined

/** Months and weeks are listed as 3,4 too, so the column must be one of money. */
const namesMoney = ({ text }: ImportGridCell): boolean =>
  columnRoleOf(text) === 'amount' || HAS_CURRENCY.test(text)

/** Writes such sums with a point. Changes the cells in place. */
export function writeDecimalPoints(grid: ImportGrid): void {
  const placed = grid.flatMap((row = []) => row.flatMap((cell, column) => (cell ? { cell, column } : [])))
  for (const own of Map.groupBy(placed, ({ column }) => column).values()) {
    const cells = own.map(({ cell }) => cell)
    const first = cells.findIndex(({ text }) => FIGURE.test(text.trim()))
    if (!cells.some(hasDecimalComma) || !cells.slice(Math.max(0, first - 2), first + 1).some(namesMoney))
      continue
    for (const cell of cells) {
      const [, before, whole, cents, after] = FIGURE.exec(cell.text.trim()) ?? []
      if (whole) cell.text = `${before}${whole.replace(/\D/gu, '')}${cents ? `.${cents}` : ''}${after}`
    }
  }
}
