/** Finds edits after which a row's values say little about what its author meant, so that only its words can be followed. */
import { compare } from '#shared/text/merge/applying/comparison.ts'
import type { Node } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import { blockIdsOf, blockNodes, isTable, twinOf } from './revert.ts'

/** Whether columns were added or deleted, or cells merged. A month's cell also covers more rows, but keeps its words. */
function differInColumns(table: Node, twin: Node): boolean {
  const kept = new Map(blockNodes([twin]).map((cell) => [cell.attrs['id'], cell]))
  const isMerged = (cell: Node): boolean => {
    const now = kept.get(cell.attrs['id']) ?? cell
    const hasOther = (span: string): boolean => now.attrs[span] !== cell.attrs[span]
    return hasOther('colspan') || (hasOther('rowspan') && now.children.length > cell.children.length)
  }
  return (
    table.children[0]?.children.length !== twin.children[0]?.children.length ||
    blockNodes([table]).some(isMerged)
  )
}

/** Whether a side deleted the table that has one of these cells, or changed its columns. */
export const hasOtherColumns = (base: Body, side: Body, ids: ReadonlySet<string>): boolean =>
  base.filter(isTable).some((table) => {
    const twin = twinOf(table, side)
    const isOwn = [table, twin ?? table].flatMap(blockIdsOf).some((id) => ids.has(id))
    return isOwn && (twin === undefined || differInColumns(table, twin))
  })

/** The groups of blocks that exchanged words in a side, such as the two halves of a paragraph that it split. */
export const exchangedIds = (base: Body, side: Body): string[][] =>
  compare(base, side)
    .groups.filter(({ from, to }) => from.length > 1 || to.length > 1)
    .map(({ from, to }) => [...from, ...to].flatMap(blockIdsOf))
