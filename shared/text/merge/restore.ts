/** 恢复这处: puts single blocks back as an earlier text had them, and leaves every other edit alone. */
import { longestIncreasingSubsequence } from '#shared/plan/longestIncreasingSubsequence.ts'
import { pairBy } from '#shared/plan/pairBy.ts'
import { NODES } from '../schema.ts'
import { liftMonthHeading } from './arrange.ts'
import { copyValues } from './attributes.ts'
import { createConflict } from './conflict.ts'
import { type Axis, buildRows, type Cell, keysOf, matchTracks, readGrid } from './grid.ts'
import { keepListsConsecutive } from './listNumbers.ts'
import { at, idsOf, type Node } from './node.ts'

/** A block's id in the earlier text and in the current one, where it is null if the block was deleted. */
export type Restore = { before: string; after: string | null; moved: boolean }

/** A block or table, or all paragraphs of a list item. */
type Unit = Node[]

function unitsOf(body: readonly Node[]): Unit[] {
  const units: Unit[] = []
  for (const node of body) {
    const unit = 'list' in node.attrs && !('listItem' in node.attrs) ? units.at(-1) : undefined
    if (unit === undefined) units.push([node])
    else unit.push(node)
  }
  return units
}

const isMisplaced = ({ after, moved }: Restore): boolean => after === null || moved

/** Puts each wanted key between the keys that surrounded it earlier and have not moved since. */
function putBack<Key>(current: readonly Key[], earlier: readonly Key[], wanted: ReadonlySet<Key>): Key[] {
  let order = [...current]
  const indexes = new Map(current.map((key, index) => [key, index]))
  const others = earlier.filter((key) => !wanted.has(key) && indexes.has(key))
  const inOrder = longestIncreasingSubsequence(others.map((key) => indexes.get(key) ?? -1))
  const standing = new Set(others.filter((_, index) => inOrder.has(index)))
  for (const [index, key] of earlier.entries()) {
    if (!wanted.has(key)) continue
    const above = earlier.slice(0, index).findLast((other) => standing.has(other))
    const below = earlier.slice(index).find((other) => standing.has(other))
    const start = (): number => (above === undefined ? 0 : order.indexOf(above) + 1)
    if (!order.slice(start(), below === undefined ? undefined : order.indexOf(below)).includes(key)) {
      order = order.filter((other) => other !== key)
      order.splice(start(), 0, key)
    }
    standing.add(key)
  }
  return order
}

const idOf = ({ node }: Cell): unknown => node.attrs['id']

/** A deleted cell comes back with its row or column. Null if cells were merged over it since. */
function restoreCells(earlier: Node, current: Node, restores: readonly Restore[]): Node | null {
  const [old, grid] = [readGrid(earlier, 'b'), readGrid(current, 'c')]
  matchTracks(old, grid)
  const wanted = restores.flatMap((restore) => {
    const cell = old.cells.find((one) => idOf(one) === restore.before)
    return cell === undefined ? [] : { ...restore, cell }
  })
  const order = (axis: Axis): string[] => {
    const keys = keysOf(grid[axis])
    const own = wanted.flatMap(({ cell, moved }) =>
      keysOf(cell[axis]).filter((key) => moved || !keys.includes(key)),
    )
    return putBack(keys, keysOf(old[axis]), new Set(own))
  }
  const keys = { row: order('row'), column: order('column') }
  const isBack = (cell: Cell, axis: Axis): boolean =>
    keysOf(cell[axis]).some((key) => keys[axis].includes(key) && !keysOf(grid[axis]).includes(key))
  const cells = grid.cells.map((cell) => {
    const source = wanted.find(({ after }) => after === idOf(cell))?.cell
    // A merged cell covers the returning row or column again.
    const original = old.cells.find((one) => idOf(one) === idOf(cell))
    const tracks = (axis: Axis): Cell[Axis] =>
      original && isBack(original, axis) ? [...cell[axis], ...original[axis]] : cell[axis]
    return { node: (source ?? cell).node, row: tracks('row'), column: tracks('column') }
  })
  const present = new Set(cells.map(idOf))
  const back = old.cells.filter(
    (cell) => !present.has(idOf(cell)) && (isBack(cell, 'row') || isBack(cell, 'column')),
  )
  if (wanted.some(({ cell }) => !present.has(idOf(cell)) && !back.includes(cell))) return null
  const rows = buildRows(keys, [...cells, ...back])
  return rows && { ...current, children: rows }
}

/** A month's heading is stored on its first item, and stays with the month when that item leaves. */
function passHeading(body: Node[], left: Node, next: Node | undefined): void {
  const index = body.findIndex((node) => node === next)
  if (next === undefined || index < 0 || 'monthHeading' in next.attrs) return
  if (next.attrs['months'] === left.attrs['months'])
    body[index] = { ...next, attrs: copyValues(next.attrs, left.attrs, ['monthHeading']) }
}

/** The current body with these blocks restored; null if one of them has no place in it. */
export function restoreBlocks(
  earlier: readonly Node[],
  current: readonly Node[],
  restores: readonly Restore[],
): readonly Node[] | null {
  const [old, units] = [unitsOf(earlier), unitsOf(current)]
  const earlierIds = new Map(restores.map(({ before, after }) => [after, before]))
  const pairs = pairBy(old, units, [(unit) => unit.flatMap(idsOf).map((id) => earlierIds.get(id) ?? id)])
  // A unit that both texts have is known by its earlier form.
  const keys = units.map((unit, index) => old[at(pairs, index)] ?? unit)
  const contents = new Map(keys.map((key, index) => [key, at(units, index)]))
  const misplaced = new Set<Unit>()
  const left: Node[] = []
  for (const [unit, own] of Map.groupBy(restores, ({ before }) =>
    old.find((one) => one.flatMap(idsOf).includes(before)),
  )) {
    if (unit === undefined) return null
    const [first, now] = [at(unit, 0), contents.get(unit)?.[0]]
    if (own.some(first.type === NODES.table && now ? ({ moved }) => moved : isMisplaced)) misplaced.add(unit)
    if (first.type === NODES.table && now !== undefined) {
      const table = restoreCells(first, now, own)
      if (table === null) return null
      contents.set(unit, [table])
    } else contents.set(unit, unit)
    if (now !== undefined && 'monthHeading' in now.attrs) left.push(now)
  }
  const body = putBack(keys, old, misplaced).flatMap((key) => contents.get(key) ?? [])
  for (const node of left) passHeading(body, node, current[current.indexOf(node) + 1])
  const restored = new Set(restores.map(({ before }) => before))
  for (const [index, node] of [...body].entries())
    if (idsOf(node).some((id) => restored.has(id)))
      for (const seam of [index, index + 1]) liftMonthHeading(body, seam)
  if (misplaced.size === 0) return body
  const { patch } = createConflict({ kind: 'text', base: '', ours: '', theirs: '' })
  return keepListsConsecutive(current, patch, () => body)
}
