/** A few rows of a long table, which read as they do in the whole. Writing one row then takes no longer than in a short table. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { type CellContext, cellContexts } from '#shared/reading/reader/entries.ts'
import type { Conventions } from '#shared/reading/reader/values.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import type { Entry } from '../fields/entry.ts'
import { hasBareFigure } from '../fields/row.ts'
import { type CellBlock, cellBlocksOfTable, cellsInRows, mergedAmong } from './tableCells.ts'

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

/** The table that has only the rows `kept`, which ascend. A merged cell covers those of its rows that are left. */
function withRowsOnly(cells: readonly CellBlock[], merged: readonly CellBlock[], kept: number[]): Block[] {
  return [...new Set([...merged, ...kept.flatMap((row) => cellsInRows(cells, row))])]
    .flatMap((block) => {
      const { rows: _all, ...cell } = block.cell
      const left = kept.filter((row) => covers(block.cell, row))
      const [row, rows] = [kept.indexOf(left[0] ?? -1), left.length]
      return row < 0 ? [] : { ...block, cell: { ...cell, row, ...(rows > 1 && { rows }) } }
    })
    .sort((a, b) => a.cell.row - b.cell.row || a.cell.column - b.cell.column)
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
  const upToOwn = cellsInRows(cells, 0, Math.max(...rowsOf(own)))
  // The row may repeat the time of one far above it.
  const dated = upToOwn.findLast(({ cell, text }) => cell.row <= own.row && text.trim() === expected.words)
  // One bare figure in the column of sums makes a new sum bare too.
  const sums = upToOwn.findLast((one) => one.id === expected.amountCell)?.cell.column
  const bare = cells.find((one) => one.cell.column === sums && hasBareFigure(one))
  const merged = mergedAmong(cells)
  const shared = hasAllSharers ? merged.flatMap(({ cell }) => (covers(cell, own.row) ? cell : [])) : []
  const near = [{ ...own, row: own.row - 1, rows: ROWS_BELOW + 2 }, own, ...shared].flatMap(rowsOf)
  const top = Math.min(...near)
  const kept = new Set([
    ...Array(TOP_ROWS).keys(),
    ...[dated, bare].flatMap((one) => one?.cell.row ?? []),
    // A merged task has the values of the row in which it starts.
    ...merged.flatMap(({ cell }) => (cell.column === own.column && covers(cell, top) ? cell.row : [])),
    ...near,
  ])
  const caption = all.slice(Math.max(0, start - 1), start).filter(({ cell }) => cell === undefined)
  const rows = [...kept].filter((row) => row >= 0).sort((a, b) => a - b)
  const blocks = withoutStruck([...caption, ...withRowsOnly(cells, merged, rows)])
  const contexts = cellContexts(blocks, conventions)
  const block = blocks.find((one) => one.id === id)
  const row = block && contexts.get(block)
  const isSame =
    row?.months.join() === expected.months.join() && PLACES.every((name) => row[name] === expected[name])
  return block && isSame ? { table: { blocks, cells: contexts, conventions }, block, row } : null
}
