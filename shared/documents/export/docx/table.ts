import { convertMillimetersToTwip as mm, Paragraph, Table, TableCell, TableRow } from 'docx'
import { plainSum } from '#shared/plan/blocks/columns.ts'
import type { LaidOut } from '#shared/reading/render/layout.ts'
import type { RenderedTable, TableCell as RenderedCell } from '#shared/reading/render/tree.ts'
import { columnShares, contentEms } from '../pages.ts'
import { tableGrid } from '../tableGrid.ts'
import { CUT_LINES } from './layout.ts'
import type { Typography } from './typography.ts'

const PADDING = 100
/** Leaves room for one more character in a narrow column. */
const NARROW_PADDING = 40
/** A row with more lines than this may break across pages. */
const TALL_ROW = 6
/** Word takes a width of 0 as automatic. */
const MIN_COLUMN = 20

export function wordTable(
  table: LaidOut<RenderedTable>,
  available: number,
  { tableSize }: Typography,
  writeCell: (cell: RenderedCell, width: number) => (Paragraph | Table)[],
): Table {
  const em = tableSize * 10
  const { rowHeight, cutLines } = table.layout ?? {}
  const shares = columnShares(table, available / em)
  const widths = shares.map((share) =>
    Math.max(MIN_COLUMN, Math.floor((share * available) / plainSum(shares))),
  )
  const padding = widths.some((width) => width < 2 * em + 2 * PADDING) ? NARROW_PADDING : PADDING
  const widthOf = (column: number, span: number): number => plainSum(widths.slice(column, column + span))
  const isTall = (cell: RenderedCell): boolean =>
    cell.blocks.length > TALL_ROW ||
    contentEms(cell) * em > TALL_ROW * (widthOf(cell.column, cell.columnSpan) - 2 * padding)
  const headerRows = table.rows.findIndex((cells) => cells.some(({ header }) => !header))
  const rows = tableGrid(table).map((filled, row) => {
    const cells = table.rows[row] ?? []
    const children = filled.map(({ cell, column, isBelow }) => {
      const { columnSpan = 1, rowSpan = 1 } = cell ?? {}
      const size = widthOf(column, columnSpan)
      const content = cell && !isBelow ? writeCell(cell, Math.max(em, size - 2 * padding)) : []
      return new TableCell({
        width: { size, type: 'dxa' },
        columnSpan: columnSpan > 1 ? columnSpan : undefined,
        verticalMerge: rowSpan === 1 ? undefined : isBelow ? 'continue' : 'restart',
        verticalAlign: 'center',
        children: content.length > 0 ? content : [new Paragraph({ style: 'TableText' })],
      })
    })
    const cantSplit = cutLines ?? !cells.some(isTall)
    const height =
      rowHeight && row >= headerRows ? ({ value: mm(rowHeight), rule: 'atLeast' } as const) : undefined
    return new TableRow({ children, cantSplit, height, tableHeader: row < headerRows || undefined })
  })
  return new Table({
    rows,
    columnWidths: widths,
    width: { size: plainSum(widths), type: 'dxa' },
    borders: cutLines ? CUT_LINES : undefined,
    layout: 'fixed',
    alignment: 'center',
    margins: { left: padding, right: padding, top: 40, bottom: 40 },
  })
}
