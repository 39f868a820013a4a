/** How an annex's table is set on its pages, in Word and in HTML. */
import { isAnnexTable, isCompactAnnex } from '#shared/reading/render/annex.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedTable, TableCell } from '#shared/reading/render/tree.ts'

/** 五号 for a compact annex, and 小四 for other tables. */
export const TABLE_POINTS = { compact: 10.5, usual: 12 }
/** The fewest entries on the last page of a compact annex. */
const LAST_ENTRIES = 3

/** The annex's last entries and its totals, which share a page. */
export function closingRows(table: RenderedTable): TableCell[][] {
  if (!isAnnexTable(table)) return []
  const end = table.rows.findLastIndex(([first]) => first?.columnSpan === 1) + 1
  return table.rows.slice(Math.max(0, end - (isCompactAnnex(table) ? LAST_ENTRIES : 1)))
}

const inSmallType = (cell: TableCell): TableCell => ({
  ...cell,
  blocks: cell.blocks.map((block) => laidOut(block, { points: TABLE_POINTS.compact })),
})

export const withAnnexType = (table: RenderedTable): RenderedTable =>
  isCompactAnnex(table) ? { ...table, rows: table.rows.map((cells) => cells.map(inSmallType)) } : table
