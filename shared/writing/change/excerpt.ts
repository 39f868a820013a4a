/** A few rows of a long table, which read as they do in the whole. Writing one row then takes no longer than in a short table. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { type CellContext, cellContexts } from '#shared/reading/reader/entries.ts'
import type { Conventions } from '#shared/reading/reader/values.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import type { Entry } from '../fields/entry.ts'
import { hasBareFigure } from '../fields/row.ts'
import { type CellBlock, cellBlocksOfTable, mergedAmong } from './tableCells.ts'

type Cell = NonNullable<Block['cell']>

/** A shorter table is read whole. */
const MIN_ROWS = 60
/** The caption and the header, with a few rows that show what the columns hold. */
const TOP_ROWS = 5
/** These may repeat the row's time, even below a subtotal. */
const ROWS_BELOW = 2

const PLACES = ['holds', 'timeCell', 'ownerCell', 'amountCell', 'unit', 'words'] as const

const covers = ({ row, rows = 1 }: Cell, other: number): boolean => row <= other && other < row + rows

const rowsOf = ({ row, rows = 1 }: Cell): number[] => Array.from({ length: rows }, (_, at) => row + at)

/** The table that has only these rows, in ascending order. A merged cell covers those of its rows that are left. */
function withRowsOnly(cells: readonly CellBlock[], kept: readonly number[]): Block[] {
  const [isKept, blocks] = [new Set(kept), [] as CellBlock[]]
  for (const block of cells) {
    const { cell } = block
    if (cell.rows === undefined && !isKept.has(cell.row)) continue
    const row = kept.findIndex((one) => covers(cell, one))
    if (row < 0) continue
    const rows = kept.filter((one) => covers(cell, one)).length
    const { rows: _all, ...rest } = cell
    blocks.push({ ...block, cell: { ...rest, row, ...(rows > 1 && { rows }) } })
  }
  return blocks.sort((a, b) => a.cell.row - b.cell.row || a.cell.column - b.cell.column)
}

/**
 * The rows around the cell at this index, and with `hasAllSharers` all that share a merged cell with it. Null for a short table, or if
 * the cell's row would not say `expected` there.
 */
export function excerptAround(
  all: readonly Block[],
  at: number,
  expected: CellContext,
  conventions: Conventions,
  hasAllSharers: boolean,
): { table: NonNullable<Entry['table']>; block: Block; row: CellContext } | null {
  const { id, cell: own } = all[at] ?? {}
  const cells = cellBlocksOfTable(all, own?.table)
  if (own === undefined || (cells.at(-1)?.cell.row ?? 0) < MIN_ROWS) return null
  const start = all.findIndex((one) => one === cells[0])
  // The row may repeat the time of one far above it.
  const dated = cells.findLast(({ cell, text }) => cell.row <= own.row && text.trim() === expected.words)
  // One bare figure in the column of sums makes a new sum bare too.
  const sums = cells.find((one) => one.id === expected.amountCell)?.cell.column
  const bare = cells.find((one) => one.cell.column === sums && hasBareFigure(one))
  const merged = mergedAmong(cells).map(({ cell }) => cell)
  const shared = hasAllSharers ? merged.filter((cell) => covers(cell, own.row)) : []
  const near = [{ ...own, row: own.row - 1, rows: ROWS_BELOW + 2 }, own, ...shared].flatMap(rowsOf)
  const top = Math.min(...near)
  const kept = new Set([
    ...Array(TOP_ROWS).keys(),
    ...[dated, bare].flatMap((one) => one?.cell.row ?? []),
    // A merged task has the values of the row in which it starts.
    ...merged.filter((cell) => cell.column === own.column && covers(cell, top)).map(({ row }) => row),
    ...near,
  ])
  const caption = all.slice(Math.max(0, start - 1), start).filter(({ cell }) => cell === undefined)
  const blocks = withoutStruck([
    ...caption,
    ...withRowsOnly(
      cells,
      [...kept].filter((row) => row >= 0).sort((a, b) => a - b),
    ),
  ])
  const contexts = cellContexts(blocks, conventions)
  const block = blocks.find((one) => one.id === id)
  const row = block && contexts.get(block)
  const isSame =
    row?.months.join() === expected.months.join() && PLACES.every((name) => row[name] === expected[name])
  return block && isSame ? { table: { blocks, cells: contexts, conventions }, block, row } : null
}
