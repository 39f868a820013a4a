/**
 * A table's cells in a flat list of blocks, where they stand together in the order of their rows. Nothing here is cached: each
 * step makes a new list, and a weak cache of those lists costs more in garbage collection than it saves.
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import { countLeading } from '#shared/plan/lib/countLeading.ts'

export type CellBlock = Block & { cell: NonNullable<Block['cell']> }

export function cellBlocksOfTable(blocks: readonly Block[], table: number | undefined): readonly CellBlock[] {
  const isOwn = ({ cell }: Block): boolean => cell !== undefined && cell.table === table
  const start = blocks.findIndex(isOwn)
  return start < 0 ? [] : (blocks.slice(start, blocks.findLastIndex(isOwn) + 1) as CellBlock[])
}

/** The cells that start in the rows from `first` to `last`. */
export function cellsInRows(cells: readonly CellBlock[], first: number, last = first): CellBlock[] {
  const [start, end] = [first, last + 1].map((row) => countLeading(cells, ({ cell }) => cell.row < row))
  return cells.slice(start, end)
}

/** The cells that are merged over several rows. */
export const mergedAmong = (cells: readonly CellBlock[]): CellBlock[] =>
  cells.filter(({ cell }) => cell.rows !== undefined)
