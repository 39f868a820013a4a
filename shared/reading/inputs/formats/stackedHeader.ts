/** 预算金额 above 收入 and 支出: the reader names a column of money by one cell, so such a header becomes one row. */
import { placeCells } from '#shared/text/placeCells.ts'
import { columnRoleOf } from '../../reader/values.ts'
import type { ImportedCell } from '../docx/cell.ts'

/** 2027 may name a column, and 1800 may not. */
const isName = (words: string): boolean => /^(?:\D*\p{L}\D*|20\d\d\D*|\D?\d\D*\p{L})$/u.test(words)

const namesMoney = (heading: ImportedCell | undefined): boolean =>
  columnRoleOf(heading?.words.replace(/[万萬千]元/u, '元') ?? '') === 'amount'

/** The table with the first two rows joined, if the second only divides a column of money. */
export function withOneHeaderRow(table: ImportedCell[][]): ImportedCell[][] {
  const placed = placeCells(table.slice(0, 2))
  const at = (row: number, column: number): ImportedCell | undefined =>
    placed.find((cell) => cell.row === row && cell.column === column)
  const lower = placed.filter(({ row, words }) => row === 1 && words !== '')
  // A merged heading is in its first column, whether or not the merge survived.
  const headingOf = (column: number): (typeof placed)[number] | undefined =>
    placed.findLast((cell) => cell.row === 0 && cell.column <= column && cell.words !== '')
  const headings = lower.map(({ column }) => headingOf(column))
  const isDivided = (heading: ImportedCell | undefined): boolean =>
    headings.filter((one) => one === heading).length > 1
  const isStacked =
    table.length > 2 &&
    headings.some(namesMoney) &&
    headings.every(isDivided) &&
    lower.every(({ words, columns = 1 }) => isName(words) && columns === 1) &&
    table.slice(0, 2).every((cells, row) => cells.every(({ rows = 1, images }) => row + rows <= 2 && !images))
  if (!isStacked) return table
  const width = Math.max(...placed.map(({ column, columns = 1 }) => column + columns))
  const header = Array.from({ length: width }, (_, column): ImportedCell => {
    const own = at(1, column)?.words
    const heading = own ? headingOf(column) : at(0, column)
    const words = [own, heading?.words].filter(Boolean).join(' ')
    return { words, ...(heading?.align && { align: heading.align }) }
  })
  const tableShares = table[0]?.[0]?.tableShares
  return [
    header.map((cell, column) => (column === 0 && tableShares ? { ...cell, tableShares } : cell)),
    ...table.slice(2),
  ]
}
