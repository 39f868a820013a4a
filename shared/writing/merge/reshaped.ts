/** Finds edits after which a row's values say little about what its author meant, so that only its words can be followed. */
import { compare } from '#shared/text/merge/applying/comparison.ts'
import type { Node } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import { blockIdsOf, isTable, twinOf } from './revert.ts'

const cellsIn = ({ children }: Node): Node[] => children.flatMap((row) => row.children)

/** Whether columns were added or deleted, or cells merged. A month's cell also covers more rows, but keeps its words. */
function hasOtherColumns(table: Node, twin: Node): boolean {
  const kept = new Map(cellsIn(twin).map((cell) => [cell.attrs['id'], cell]))
  const isMerged = (cell: Node): boolean => {
    const now = kept.get(cell.attrs['id']) ?? cell
    const hasOther = (span: string): boolean => now.attrs[span] !== cell.attrs[span]
    return hasOther('colspan') || (hasOther('rowspan') && now.children.length > cell.children.length)
  }
  return (
    table.children[0]?.children.length !== twin.children[0]?.children.length || cellsIn(table).some(isMerged)
  )
}

/** The blocks that a side split, joined, or cut words from and pasted them into, and the tables whose columns it changed. */
export function reshapedIds(base: Body, side: Body): string[] {
  const exchanged = compare(base, side).groups.filter(({ from, to }) => from.length > 1 || to.length > 1)
  const tables = base.filter(isTable).flatMap((table) => {
    const twin = twinOf(table, side)
    return twin === undefined ? table : hasOtherColumns(table, twin) ? [table, twin] : []
  })
  return [...exchanged.flatMap(({ from, to }) => [...from, ...to]), ...tables].flatMap(blockIdsOf)
}
