import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { cellsOfRow, type TableLayout } from '#shared/reading/reader/entries.ts'

/** Stores a column's role in the header cells. The role moves there, unless several columns can or do share it. */
export function withColumnRole(
  blocks: readonly Block[],
  { grid, header, columns: old }: TableLayout,
  column: number,
  chosen: ColumnRole,
): Block[] {
  const isUnique = chosen !== 'task' && old.indexOf(chosen) === old.lastIndexOf(chosen)
  const columns = old.map((role, at) =>
    at === column ? chosen : role === chosen && isUnique ? 'other' : role,
  )
  const cells = cellsOfRow(grid[header])
  return blocks.map((block) => {
    const role = columns[cells.indexOf(block)]
    return role === undefined || block.cell === undefined
      ? block
      : { ...block, cell: { ...block.cell, role } }
  })
}
