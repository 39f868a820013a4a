/** Finds the edits that change the shape of blocks: splits, joins, pasted words, and a table's columns. */
import { compare } from '#shared/text/merge/applying/comparison.ts'
import { type Node, textOf } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import { blockIdsOf, blockNodes, isTable, twinOf } from './revert.ts'

/** Whether columns were added or deleted, or cells merged. A month's cell that only spans one more task does not count. */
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

const endOf = (node: Node | undefined): string | undefined => node && textOf(node).at(-1)

/** The blocks whose full stop now ends a new block below them. Such a half may be too short to match by its words. */
function shortSplits(base: Body, side: Body): Node[][] {
  const old = new Map(base.map((node) => [node.attrs['id'], node]))
  return side.flatMap((node, at) => {
    const next = side[at + 1]
    if (next === undefined || old.has(next.attrs['id'])) return []
    const end = endOf(old.get(node.attrs['id']))
    return end === endOf(next) && end !== endOf(node) ? [[node, next]] : []
  })
}

/** The groups of blocks that exchanged words in a side, such as the two halves of a paragraph that it split. */
export function exchangedIds(base: Body, side: Body): string[][] {
  const groups = compare(base, side).groups.filter(({ from, to }) => from.length > 1 || to.length > 1)
  return [...groups.map(({ from, to }) => [...from, ...to]), ...shortSplits(base, side)].map((nodes) =>
    nodes.flatMap(blockIdsOf),
  )
}
