import type { Command } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { cellAround, TableMap } from '@tiptap/pm/tables'
import { textWidth } from '#shared/documents/export/characters.ts'
import {
  type ColumnCell,
  contentShares,
  storedShares,
  TABLE_EMS,
  widthsField,
} from '#shared/plan/blocks/columns.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import { currentPages } from './pages.ts'

/** About one character. */
const MIN_SHARE = 30
/** How far a menu command moves a border. */
const STEP = 40

type PlacedCell = ColumnCell & { node: Node; offset: number }

function cellsOf(table: Node): PlacedCell[] {
  const { map, width } = TableMap.get(table)
  const columns = new Map<number, number>()
  for (const [index, offset] of map.entries()) if (!columns.has(offset)) columns.set(offset, index % width)
  const cells: PlacedCell[] = []
  table.forEach((row, start) =>
    row.forEach((node, at) => {
      const offset = start + 1 + at
      cells.push({
        node,
        offset,
        column: columns.get(offset) ?? 0,
        columnSpan: Number(node.attrs['colspan']),
      })
    }),
  )
  return cells
}

/** The columns' shares, as an export has them. */
export function sharesOf(table: Node, orientation: Orientation): number[] {
  const { width } = TableMap.get(table)
  const cells = cellsOf(table)
  return (
    storedShares(
      width,
      cells.map((cell) => ({ ...cell, ...widthsField(cell.node.attrs['widths']) })),
    ) ??
    contentShares(
      width,
      cells.map((cell) => ({ ...cell, ems: textWidth(cell.node.textContent) })),
      TABLE_EMS[orientation],
    )
  )
}

/** Moves the border to the right of a column. */
export function moveBorder(shares: readonly number[], column: number, by: number): number[] {
  const [left = 0, right = 0] = shares.slice(column)
  const step = Math.round(
    Math.max(Math.min(0, MIN_SHARE - left), Math.min(by, Math.max(0, right - MIN_SHARE))),
  )
  return shares.toSpliced(column, 2, left + step, right - step)
}

/** Stores widths in the table at a position. Null leaves them to the content. */
export function setShares(tr: Transaction, position: number, shares: readonly number[] | null): void {
  const table = tr.doc.nodeAt(position)
  for (const { node, offset, column, columnSpan } of table ? cellsOf(table) : []) {
    const widths = shares?.slice(column, column + columnSpan).join() ?? null
    if (widths !== node.attrs['widths']) tr.setNodeAttribute(position + 1 + offset, 'widths', widths)
  }
}

/** Widens (1) or narrows (-1) the current column at the cost of its neighbour, or resets all widths (0). */
export const resizeColumn =
  (direction: -1 | 0 | 1): Command =>
  ({ tr }) => {
    const cell = cellAround(tr.selection.$from)
    if (cell === null) return false
    const table = cell.node(-1)
    const shares = sharesOf(table, currentPages(tr).orientation)
    const { left, right } = TableMap.get(table).findCell(cell.pos - cell.start(-1))
    if (direction === 0) setShares(tr, cell.before(-1), null)
    else if (right < shares.length)
      setShares(tr, cell.before(-1), moveBorder(shares, right - 1, direction * STEP))
    else if (left > 0) setShares(tr, cell.before(-1), moveBorder(shares, left - 1, -direction * STEP))
    return true
  }
