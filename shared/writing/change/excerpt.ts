/** A few rows of a long table, which read as they do in the whole. Writing one row then takes no longer than in a short table. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { type CellContext, cellContexts } from '#shared/reading/reader/entries.ts'
import type { Conventions } from '#shared/reading/reader/values.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import type { Entry } from '../fields/entry.ts'

/** A shorter table is read whole. */
const MIN_ROWS = 60
/** The caption and the header, with a few rows that show what the columns hold. */
const TOP_ROWS = 5
/** These may repeat the row's time, even below a subtotal. */
const ROWS_BELOW = 2

const PLACES = ['holds', 'timeCell', 'ownerCell', 'amountCell', 'unit', 'words'] as const

/** The rows around the cell at this index. Null for a short table, or if the cell's row would not say `expected` there. */
export function excerptAround(
  all: readonly Block[],
  at: number,
  expected: CellContext,
  conventions: Conventions,
): { table: NonNullable<Entry['table']>; block: Block; row: CellContext } | null {
  const { id, cell: own } = all[at] ?? {}
  const isInTable = ({ cell }: Block): boolean => cell !== undefined && cell.table === own?.table
  const [start, end] = [all.findIndex(isInTable), all.findLastIndex(isInTable) + 1]
  if (own === undefined || (all[end - 1]?.cell?.row ?? 0) < MIN_ROWS) return null
  const cells = all.slice(start, end)
  // The row may repeat the time of one far above it.
  const dated = cells.findLast(
    ({ cell, text }) => cell && cell.row <= own.row && text.trim() === expected.words,
  )
  const isKept = (row: number): boolean =>
    row < TOP_ROWS || row === dated?.cell?.row || (row >= own.row - 1 && row <= own.row + ROWS_BELOW)
  const rows = Map.groupBy(
    cells.filter(({ cell }) => cell && isKept(cell.row)),
    ({ cell }) => cell?.row,
  )
  const kept = [...rows.values()].flatMap((blocks, row) =>
    blocks.map((block) =>
      block.cell && block.cell.row !== row ? { ...block, cell: { ...block.cell, row } } : block,
    ),
  )
  if (kept.some(({ cell }) => cell?.rows !== undefined)) return null
  const caption = all.slice(Math.max(0, start - 1), start).filter(({ cell }) => cell === undefined)
  const blocks = withoutStruck([...caption, ...kept])
  const contexts = cellContexts(blocks, conventions)
  const block = blocks.find((one) => one.id === id)
  const row = block && contexts.get(block)
  const isSame =
    row?.months.join() === expected.months.join() && PLACES.every((name) => row[name] === expected[name])
  return block && isSame ? { table: { blocks, cells: contexts, conventions }, block, row } : null
}
