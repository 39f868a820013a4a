/** The table of a plan's annex and of the separate 任务分解表. */
import { paragraph } from '../render/build.ts'
import { formatMoney } from '../render/notes.ts'
import type { RenderedTable, TableCell, TextBlock } from '../render/tree.ts'

export type TaskGrid = {
  columns: readonly string[]
  rows: readonly (readonly (string | number)[])[]
  /** The indexes of the rows that hold a sum, and of the column of money. */
  sums: { rows: readonly number[]; column: number }
  /** Whether the last column has notes. It does by default. */
  hasNotes?: boolean
  /** The words of a last row that spans all columns. */
  footer?: string
}

function cell(column: number, text: string, align: TextBlock['align'], isBold = false): TableCell {
  const block = paragraph(text, align)
  const blocks = [
    isBold ? { ...block, runs: block.runs.map((run) => ({ ...run, bold: true as const })) } : block,
  ]
  return { id: null, header: false, column, rowSpan: 1, columnSpan: 1, blocks }
}

/** A sum's name spans the columns before its figure. */
export function taskGrid({ columns, rows, sums, hasNotes = true, footer }: TaskGrid): RenderedTable {
  const sumRows = new Set(sums.rows)
  const cells = rows.map((row, index) =>
    row.flatMap((value, column) => {
      const isSum = sumRows.has(index)
      if (column === sums.column)
        return cell(column, typeof value === 'number' ? formatMoney(value) : value, 'right', isSum)
      if (isSum && column < sums.column)
        return column > 0 ? [] : { ...cell(column, String(value), 'left', true), columnSpan: sums.column }
      const isProse = column === 1 || (hasNotes && column === columns.length - 1)
      return cell(column, String(value), isProse ? 'left' : 'center')
    }),
  )
  const header = columns.map((text, column) => ({ ...cell(column, text, 'center'), header: true }))
  const last = footer ? [[{ ...cell(0, footer, 'left'), columnSpan: columns.length }]] : []
  return { type: 'table', columns: columns.length, rows: [header, ...cells, ...last] }
}
