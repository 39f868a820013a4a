/** A table as Word needs it: every position filled, and no more columns than Word opens. */
import type { RenderedDocument, RenderedTable, TableCell } from '#shared/reading/render/tree.ts'
import { walk } from '#shared/reading/render/walk.ts'

const MAX_WORD_COLUMNS = 63

/** `cell` is absent in the ragged rows that concurrent edits leave. `isBelow`: it started in a row above. */
export type TableGridSlot = { cell: TableCell | undefined; column: number; isBelow: boolean }

export function tableGrid({ rows, columns }: RenderedTable): TableGridSlot[][] {
  /** By column, the latest cell that started there and its row. */
  const started = new Map<number, { cell: TableCell; row: number }>()
  return rows.map((cells, row) => {
    for (const cell of cells) started.set(cell.column, { cell, row })
    const filled: TableGridSlot[] = []
    for (let column = 0; column < columns;) {
      const start = started.get(column)
      const covering = start !== undefined && row < start.row + start.cell.rowSpan ? start : undefined
      filled.push({ cell: covering?.cell, column, isBelow: covering !== undefined && covering.row < row })
      column += covering?.cell.columnSpan ?? 1
    }
    return filled
  })
}

export const tablePartCount = (columns: number): number =>
  Math.max(1, Math.ceil((columns - 1) / (MAX_WORD_COLUMNS - 1)))

export const hasWideTable = ({ blocks }: RenderedDocument): boolean =>
  [...walk(blocks)].some((block) => block.type === 'table' && block.columns > MAX_WORD_COLUMNS)

/** A table that is too wide becomes several, each of which repeats the first column. */
export function splitWideTable(table: RenderedTable): RenderedTable[] {
  const count = tablePartCount(table.columns)
  if (count === 1) return [table]
  const width = Math.ceil((table.columns - 1) / count)
  return Array.from({ length: count }, (_, part) => {
    const [from, to] = [1 + part * width, Math.min(table.columns, 1 + (part + 1) * width)]
    const place = (column: number): number =>
      Math.min(column, 1) + Math.min(Math.max(column, from), to) - from
    const rows = table.rows.map((cells) =>
      cells.flatMap((cell) => {
        const column = place(cell.column)
        const columnSpan = place(cell.column + cell.columnSpan) - column
        // Copies, so that a repeated cell does not repeat its comments.
        const blocks =
          part > 0 && cell.column < from ? cell.blocks.map((block) => ({ ...block })) : cell.blocks
        return columnSpan > 0 ? { ...cell, column, columnSpan, blocks } : []
      }),
    )
    const widths = table.widths?.filter((_, column) => column === 0 || (column >= from && column < to))
    return { ...table, columns: place(to), rows, ...(widths && { widths }) }
  })
}
