/** Expresses the difference between two texts as a single change, such as the one that a conflict stores. */
import { createChange, ROWS_AROUND } from '#shared/text/merge/applying/divideEdits.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { trimCommon } from '#shared/text/merge/applying/patchText.ts'
import { idsOf, type Node, sameNode, withoutSource } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import { NODES } from '#shared/text/schema.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { hasSpans } from './revert.ts'

const differing = (a: Body, b: Body): { start: number; before: Body; after: Body } =>
  trimCommon(a, b, (node) => JSON.stringify(withoutSource(node)))

/** The change of one table: of a cell if only that differs, or else of the rows that do. */
function tableChange(body: Body, table: Node, wanted: Node): StoredChange {
  const { start, before, after } = differing(table.children, wanted.children)
  const cells = differing(
    before.flatMap(({ children }) => children),
    after.flatMap(({ children }) => children),
  )
  const [[from], [to]] = [cells.before, cells.after]
  const isOneCell = cells.before.length === 1 && cells.after.length === 1 && from && to
  // Among merged cells, a row that moves gets new cells, so the change stores the whole table.
  const isMerged = [table, wanted].some(hasSpans)
  if (isOneCell && !isMerged && sameNode({ ...from, children: [] }, { ...to, children: [] }))
    return {
      ...createChange(from.children, { from: from.children, to: to.children }),
      cell: idsOf(from)[0] ?? '',
    }
  const around = (node: Node, rows: Body): Node =>
    isMerged
      ? node
      : {
          ...node,
          children: node.children.slice(Math.max(0, start - ROWS_AROUND), start + rows.length + ROWS_AROUND),
        }
  return createChange(body, { from: [around(table, before)], to: [around(wanted, after)] }, [table])
}

/** One change from `body` to `wanted`, since a conflict is chosen as a whole. Null if they are equal. */
export function patchBetween(body: Body, wanted: Body): StoredChange | null {
  const { start, before, after } = differing(body, wanted)
  const [[from], [to]] = [before, after]
  if (before.length === 1 && after.length === 1 && from?.type === NODES.table && to?.type === NODES.table)
    return tableChange(body, from, to)
  if (from === undefined && to === undefined) return null
  const [change, other] = changesBetween(body, wanted)
  if (change !== undefined && other === undefined) return change
  // A change that only inserts includes the block above, to find its place later.
  const above = from === undefined ? body.slice(Math.max(0, start - 1), start) : []
  return createChange(body, { from: [...above, ...before], to: [...above, ...after] })
}
