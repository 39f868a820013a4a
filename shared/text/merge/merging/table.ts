/** Three-way merge of a table: rows and columns first, then each cell. */
import { pairBy } from '#shared/plan/compare/pairBy.ts'
import { NODES } from '../../schema.ts'
import { pushAll } from '../arrays.ts'
import { mergeShape } from '../attributes.ts'
import { blockIdOfNode, type Conflict, createConflict, type MergeLog } from './conflict.ts'
import {
  AXES,
  type Axis,
  buildGridRows,
  type TrackedCell,
  type TrackGrid,
  isBlankCell,
  keysOf,
  matchAdditions,
  matchTracks,
  trackGridOf,
  type Track,
} from '../matching/grid.ts'
import {
  createNode,
  idsOf,
  mapVersions,
  type Node,
  opposite,
  sameNode,
  type Side,
  SIDES,
  textOf,
  type Versions,
} from '../node.ts'
import { mergeOrder } from './order.ts'

type MergeBlocks = (nodes: Versions<readonly Node[]>, report: MergeLog) => readonly Node[]
type Keys = Record<Axis, string[]>

const trackOf = (grid: TrackGrid, axis: Axis, key: string): Track | undefined =>
  grid[axis].find((track) => track.key === key)

const wordsOf = ({ node }: TrackedCell): string => textOf(node).replaceAll('\n', '')

const address = ({ row, column }: TrackedCell): string => `${row[0]?.key} ${column[0]?.key}`

/** Maps each cell of `to` to the same cell of `from`, by id or else by address. */
function pairCells(
  from: readonly TrackedCell[],
  to: readonly TrackedCell[],
): Map<TrackedCell, TrackedCell | undefined> {
  const pairs = pairBy(from, to, [
    (cell) => [`${address(cell)} ${idsOf(cell.node)[0]}`],
    ({ node }) => idsOf(node),
    (cell) => [address(cell)],
  ])
  return new Map(to.map((cell, index) => [cell, from[pairs[index] ?? -1]]))
}

class TableMerge {
  readonly report: MergeLog = { conflicts: [] }
  private readonly table: Node
  private readonly grids: Versions<TrackGrid>
  private readonly originals: Map<TrackedCell, TrackedCell | undefined>
  /** Rows and columns that one side deleted and the other wrote in. */
  private readonly contested: { axis: Axis; key: string }[] = []

  constructor(tables: Versions<Node>) {
    const [base, ours, theirs] = [
      trackGridOf(tables.base, 'b'),
      trackGridOf(tables.ours, 'o'),
      trackGridOf(tables.theirs, 't'),
    ]
    matchTracks(base, ours)
    matchTracks(base, theirs)
    matchAdditions(base, ours, theirs)
    this.table = tables.theirs
    this.grids = { base, ours, theirs }
    this.originals = new Map([...pairCells(base.cells, ours.cells), ...pairCells(base.cells, theirs.cells)])
  }

  private isEdited(cell: TrackedCell): boolean {
    const original = this.originals.get(cell)
    return !isBlankCell(cell) && (original === undefined || wordsOf(original) !== wordsOf(cell))
  }

  /** Whether a side deleted all the rows, or all the columns, of the other side's cell. */
  private isRemoved(cell: TrackedCell, axis: Axis, side: Side): boolean {
    return cell[axis].every(
      ({ key }) => trackOf(this.grids.base, axis, key) && !trackOf(this.grids[side], axis, key),
    )
  }

  private order(axis: Axis, keep: (key: string) => boolean): string[] {
    return mergeOrder(mapVersions(this.grids, (grid) => keysOf(grid[axis]).filter(keep))).keys
  }

  private mergeAxis(axis: Axis): string[] {
    const dropped = new Set<string>()
    for (const { key } of this.grids.base[axis]) {
      const deleter = SIDES.find((side) => !trackOf(this.grids[side], axis, key))
      if (deleter === undefined) continue
      const isContested = trackOf(this.grids[opposite(deleter)], axis, key)?.cells.some(
        (cell) => this.isEdited(cell) && this.isRemoved(cell, axis, deleter),
      )
      if (isContested) this.contested.push({ axis, key })
      if (!isContested || deleter === 'theirs') dropped.add(key)
    }
    return this.order(axis, (key) => !dropped.has(key))
  }

  private mergeCell(ours: TrackedCell, theirs: TrackedCell, mergeBlocks: MergeBlocks): TrackedCell | null {
    const original = this.originals.get(theirs)
    const base = original?.node ?? createNode(theirs.node.type, {}, [createNode(NODES.paragraph)])
    const nodes = { base, ours: ours.node, theirs: theirs.node }
    const { type, attrs, clashes } = mergeShape(nodes)
    if (clashes.length > 0) return null
    const known = this.report.conflicts.length
    const children = mergeBlocks(
      mapVersions(nodes, (node) => node.children),
      this.report,
    )
    const node = {
      ...theirs.node,
      type,
      attrs,
      children:
        children.length === 0 && theirs.node.children.length > 0 ? [createNode(NODES.paragraph)] : children,
    }
    for (const conflict of this.report.conflicts.slice(known)) {
      conflict.block = blockIdOfNode(node)
      conflict.patch.cell ??= idsOf(node)[0] ?? ''
    }
    // A merged cell keeps covering a track unless a side that still has the track split it off.
    const covered = (axis: Axis): Track[] =>
      [...theirs[axis], ...ours[axis].filter(({ key }) => !keysOf(theirs[axis]).includes(key))].filter(
        ({ key }) =>
          !keysOf(original?.[axis] ?? []).includes(key) ||
          SIDES.every(
            (side) =>
              keysOf({ ours, theirs }[side][axis]).includes(key) || !trackOf(this.grids[side], axis, key),
          ),
      )
    return { node, row: covered('row'), column: covered('column') }
  }

  private mergeCells(mergeBlocks: MergeBlocks): TrackedCell[] | null {
    const partners = pairCells(this.grids.ours.cells, this.grids.theirs.cells)
    const paired = new Set(partners.values())
    const cells: TrackedCell[] = []
    for (const side of SIDES) {
      for (const cell of this.grids[side].cells.filter((one) => !paired.has(one))) {
        const [ours, original] = [partners.get(cell), this.originals.get(cell)]
        if (ours !== undefined) {
          const merged = this.mergeCell(ours, cell, mergeBlocks)
          if (merged === null) return null
          cells.push(merged)
        } else if (
          original === undefined ||
          AXES.some((axis) => this.isRemoved(original, axis, opposite(side)))
        )
          cells.push(cell)
        // The other side merged this cell into a neighbour.
        else if (textOf(original.node) !== textOf(cell.node)) return null
      }
    }
    return cells
  }

  private trackConflict(axis: Axis, key: string, keys: Keys, cells: readonly TrackedCell[]): Conflict | null {
    const all = this.order(axis, (other) => other === key || keys[axis].includes(other))
    const place = all.indexOf(key)
    // The neighbours are enough to find the place again, unless cells span several tracks.
    const window = cells.some((cell) => cell[axis].length > 1)
      ? all
      : all.slice(Math.max(0, place - 1), place + 2)
    const [present, absent] = [window, window.filter((other) => other !== key)].map((list) =>
      buildGridRows({ ...keys, [axis]: list }, cells),
    )
    if (!present || !absent) return null
    const [from, to] = keys[axis].includes(key) ? [present, absent] : [absent, present]
    const tracks = mapVersions(this.grids, (grid) => trackOf(grid, axis, key)?.cells ?? [])
    const versions = mapVersions(tracks, (list) =>
      list.map(({ node }) => textOf(node)).join(axis === 'row' ? '\t' : '\n'),
    )
    const block = blockIdOfNode(tracks.theirs.find((cell) => this.isEdited(cell))?.node ?? from[0])
    return createConflict(
      { kind: axis, block, ...versions },
      [{ ...this.table, children: from }],
      [{ ...this.table, children: to }],
    )
  }

  /** The merged rows; null if the two layouts cannot be combined. */
  run(mergeBlocks: MergeBlocks): Node[] | null {
    const keys = { row: this.mergeAxis('row'), column: this.mergeAxis('column') }
    const cells = this.mergeCells(mergeBlocks)
    if (cells === null || keys.row.length === 0 || keys.column.length === 0) return null
    for (const { axis, key } of this.contested) {
      const conflict = this.trackConflict(axis, key, keys, cells)
      if (conflict === null) return null
      this.report.conflicts.push(conflict)
    }
    // An edit whose row and column are both gone could not be restored by choosing either.
    const isStranded = (cell: TrackedCell): boolean =>
      AXES.every((axis) => cell[axis].every(({ key }) => !keys[axis].includes(key)))
    return this.grids.ours.cells.some((cell) => this.isEdited(cell) && isStranded(cell))
      ? null
      : buildGridRows(keys, cells)
  }
}

export function mergeTable(
  tables: Versions<Node>,
  mergeBlocks: MergeBlocks,
  report: MergeLog,
): readonly Node[] {
  if (sameNode(tables.base, tables.theirs)) return tables.ours.children
  const merge = new TableMerge(tables)
  const rows = merge.run(mergeBlocks)
  if (rows === null) {
    report.conflicts.push(
      createConflict({ kind: 'table', ...mapVersions(tables, textOf) }, [tables.theirs], [tables.ours]),
    )
    return tables.theirs.children
  }
  pushAll(report.conflicts, merge.report.conflicts)
  return rows
}
