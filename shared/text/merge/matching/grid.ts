/** A table as cells addressed by row and column keys that are stable across versions. */
import { pairBy } from '#shared/plan/compare/pairBy.ts'
import { placeCells } from '../../placeCells.ts'
import { NODES } from '../../schema.ts'
import { maxOf, minOf } from '../arrays.ts'
import { copyValues } from '../attributes.ts'
import { addTo, at, createNode, deriveId, idsOf, type Node, textOf } from '../node.ts'

export const AXES = ['row', 'column'] as const
export type Axis = (typeof AXES)[number]

/** A row or column, with the cells that cover it. */
export type Track = { key: string; cells: TrackedCell[] }
/** `node` has no span attributes: the tracks say what it covers. */
export type TrackedCell = { node: Node } & Record<Axis, Track[]>
export type TrackGrid = { cells: TrackedCell[] } & Record<Axis, Track[]>

export const keysOf = (tracks: readonly Track[]): string[] => tracks.map(({ key }) => key)
export const isBlankCell = ({ node }: TrackedCell): boolean => textOf(node).trim() === ''

const span = (value: unknown): number =>
  typeof value === 'number' && value > 1 ? Math.min(Math.floor(value), 1000) : 1

export function trackGridOf(table: Node, prefix: string): TrackGrid {
  const tracks = (length: number): Track[] =>
    Array.from({ length }, (_, index) => ({ key: `${prefix}${index}`, cells: [] }))
  const placed = placeCells(
    table.children.map(({ children }) =>
      children.map((node) => ({
        node,
        rows: span(node.attrs['rowspan']),
        columns: span(node.attrs['colspan']),
      })),
    ),
  )
  const row = tracks(table.children.length)
  const column = tracks(placed.reduce((width, cell) => Math.max(width, cell.column + cell.columns), 0))
  const cells = placed.map((cell) => ({
    node: { ...cell.node, attrs: copyValues(cell.node.attrs, {}, ['rowspan', 'colspan']) },
    row: row.slice(cell.row, cell.row + cell.rows),
    column: column.slice(cell.column, cell.column + cell.columns),
  }))
  for (const cell of cells) for (const track of [...cell.row, ...cell.column]) track.cells.push(cell)
  return { cells, row, column }
}

/** Gives a side's rows and columns the keys of those in the base with the same cells. */
export function matchTracks(base: TrackGrid, side: TrackGrid): void {
  for (const axis of AXES) {
    const pairs = pairBy(base[axis], side[axis], [
      ({ cells }) => cells.flatMap((cell) => (cell[axis].length === 1 ? idsOf(cell.node) : [])),
      ({ cells }) =>
        cells
          .flatMap((cell) => (cell[axis].length > 1 ? idsOf(cell.node) : []))
          .filter(() => cells.every((cell) => cell[axis].length > 1)),
      ({ cells }) => (cells.every(isBlankCell) ? [] : [cells.map(({ node }) => textOf(node)).join('\t')]),
      ({ cells }) =>
        cells.flatMap(({ node }) => (node.attrs['id'] === undefined ? (node.source?.element ?? []) : [])),
    ])
    for (const [index, track] of side[axis].entries())
      track.key = base[axis][at(pairs, index)]?.key ?? track.key
  }
}

/** Unifies what both sides added: rows with the same text, columns with the same heading. */
export function matchAdditions(base: TrackGrid, ours: TrackGrid, theirs: TrackGrid): void {
  for (const axis of ['column', 'row'] as const) {
    const old = new Set(keysOf(base[axis]))
    const additions = (grid: TrackGrid): { track: Track; signature: string }[] => {
      let anchor = ''
      return grid[axis].flatMap((track) => {
        if (old.has(track.key)) {
          anchor = track.key
          return []
        }
        const written = track.cells.filter((cell) => !isBlankCell(cell))
        const hasHeading = axis === 'column' && written.length > 0 && written[0] === track.cells[0]
        const texts = written.map((cell) => [
          cell[axis === 'row' ? 'column' : 'row'][0]?.key,
          textOf(cell.node),
        ])
        return { track, signature: JSON.stringify([anchor, hasHeading ? texts[0] : texts]) }
      })
    }
    const others = Map.groupBy(additions(theirs), ({ signature }) => signature)
    for (const { track, signature } of additions(ours))
      track.key = others.get(signature)?.shift()?.track.key ?? track.key
  }
}

const present = (list: readonly (Node | 'covered' | null | undefined)[]): Node[] =>
  list.flatMap((slot) => (slot && slot !== 'covered' ? slot : []))

/** The table rows for these keys, with holes filled by empty cells; null if cells with text overlap. */
export function buildGridRows(
  keys: Record<Axis, readonly string[]>,
  cells: readonly TrackedCell[],
): Node[] | null {
  const slots = keys.row.map(() => keys.column.map((): Node | 'covered' | null => null))
  const priority = (cell: TrackedCell): number =>
    cell.row.length * cell.column.length > 1 ? 0 : isBlankCell(cell) ? 2 : 1
  for (const cell of [...cells].sort((a, b) => priority(a) - priority(b))) {
    const covered = (axis: Axis): number[] =>
      cell[axis].map(({ key }) => keys[axis].indexOf(key)).filter((index) => index >= 0)
    const [rows, columns] = [covered('row'), covered('column')]
    if (rows.length === 0 || columns.length === 0) continue
    const [left, right] = [minOf(columns), maxOf(columns) + 1]
    const area = slots.slice(minOf(rows), maxOf(rows) + 1)
    if (area.some((row) => row.slice(left, right).some((slot) => slot !== null))) {
      if (isBlankCell(cell)) continue
      return null
    }
    for (const row of area) row.fill('covered', left, right)
    const spans = {
      ...(area.length > 1 && { rowspan: area.length }),
      ...(right - left > 1 && { colspan: right - left }),
    }
    at(area, 0)[left] = { ...cell.node, attrs: { ...cell.node.attrs, ...spans } }
  }
  // A filler's id must not depend on which tracks are built: a conflict holds only some of them.
  const ids = new Map<string, string[]>()
  for (const axis of AXES)
    for (const cell of cells)
      for (const { key } of cell[axis]) addTo(ids, axis + key, idsOf(cell.node).join())
  return slots.map((row, index) => {
    const filled = row.map((slot, column) => {
      if (slot !== null) return slot
      const tracks = [`row${keys.row[index]}`, `column${keys.column[column]}`]
      const id = deriveId(tracks.flatMap((track) => [track, ...(ids.get(track) ?? [])]).join())
      return createNode(present(row).at(-1)?.type ?? NODES.tableCell, { id }, [createNode(NODES.paragraph)])
    })
    return createNode(NODES.tableRow, {}, present(filled))
  })
}
