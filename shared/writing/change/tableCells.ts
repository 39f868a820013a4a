/** A table's cells in a flat list of blocks. One operation asks for them many times, so each list is searched once. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'

export type CellBlock = Block & { cell: NonNullable<Block['cell']> }

const tablesIn = memoizeWeak<readonly Block[], Map<number | undefined, CellBlock[]>>(() => new Map())

export function cellBlocksOfTable(blocks: readonly Block[], table: number | undefined): readonly CellBlock[] {
  const tables = tablesIn(blocks)
  const isOwn = (block: Block): block is CellBlock => block.cell !== undefined && block.cell.table === table
  const cells = tables.get(table) ?? blocks.filter(isOwn)
  tables.set(table, cells)
  return cells
}

/** The cells that are merged over several rows. */
export const mergedAmong = memoizeWeak((cells: readonly CellBlock[]): readonly CellBlock[] =>
  cells.filter(({ cell }) => cell.rows !== undefined),
)
