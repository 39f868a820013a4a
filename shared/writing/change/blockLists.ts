/** Adds, moves and removes list items and table rows in a flat list of blocks, whose indexes and row numbers follow. */
import type { Block } from '#shared/plan/blocks/block.ts'

type Place = 'before' | 'after'

export function withoutBlock(blocks: readonly Block[], index: number): Block[] {
  const { list, images = [] } = blocks[index] ?? {}
  const rest = blocks.toSpliced(index, 1)
  // The later items of its list move up.
  for (let at = index; at < rest.length; at++) {
    const next = rest[at]
    if (list === undefined || next?.list === undefined || next.list.depth < list.depth) break
    if (next.list.depth > list.depth) continue
    if (next.list.index === 0) break
    rest[at] = { ...next, list: { ...next.list, index: next.list.index - 1 } }
  }
  // An image is a block of its own in a document, so it stays.
  const [at, place] = index > 0 ? [index - 1, 'after' as const] : [0, 'before' as const]
  const keeper = rest[at]
  if (keeper !== undefined && images.length > 0)
    rest[at] = { ...keeper, images: [...(keeper.images ?? []), ...images.map((one) => ({ ...one, place }))] }
  return rest
}

/** The index after a list item and its own list. */
export function endOfItem(blocks: readonly Block[], at: number): number {
  const depth = blocks[at]?.list?.depth ?? Infinity
  let end = at + 1
  while ((blocks[end]?.list?.depth ?? -1) > depth) end += 1
  return end
}

export function withItem(blocks: readonly Block[], above: number, item: Pick<Block, 'id' | 'text'>): Block[] {
  const { list = { ordered: false, depth: 0, index: 0 } } = blocks[above] ?? {}
  const start = endOfItem(blocks, above)
  const all = blocks.toSpliced(start, 0, {
    ...item,
    kind: 'listItem',
    list: { ...list, index: list.index + 1 },
  })
  for (let at = start + 1; ; at = endOfItem(all, at)) {
    const next = all[at]
    if (next?.list?.depth !== list.depth || next.list.index === 0) return all
    all[at] = { ...next, list: { ...next.list, index: next.list.index + 1 } }
  }
}

/** Moves the blocks from `from` up to `to` before the one that has the index `at` now. */
function moved(blocks: readonly Block[], from: number, to: number, at: number): Block[] {
  const own = blocks.slice(from, to)
  return blocks.toSpliced(from, own.length).toSpliced(at > from ? at - own.length : at, 0, ...own)
}

export function withItemBeside(blocks: readonly Block[], own: number, place: Place, other: number): Block[] {
  const [start, last] = [Math.min(own, other), Math.max(own, other)]
  const { depth, index = 0 } = blocks[start]?.list ?? {}
  const all = moved(
    blocks,
    own,
    endOfItem(blocks, own),
    place === 'before' ? other : endOfItem(blocks, other),
  )
  let next = index
  for (let at = start, end = endOfItem(blocks, last); at < end; at++) {
    const item = all[at]
    if (item?.list && item.list.depth === depth) all[at] = { ...item, list: { ...item.list, index: next++ } }
  }
  return all
}

/** Gives the table's cells from the index `start` up to `end` their new rows. It changes `blocks`, which is a new list. */
function renumberCells(
  blocks: Block[],
  table: number | undefined,
  rowOf: (row: number) => number,
  start: number,
  end = blocks.length,
): Block[] {
  for (let at = start; at < end; at++) {
    const block = blocks[at]
    const cell = block?.cell
    if (block === undefined || cell === undefined || cell.table !== table) break
    const row = rowOf(cell.row)
    if (row !== cell.row) blocks[at] = { ...block, cell: { ...cell, row } }
  }
  return blocks
}

/** The index of a row's first cell, or the index after the table. The search starts at the index of one of its cells. */
function startOfRow(blocks: readonly Block[], near: number, row: number): number {
  const table = blocks[near]?.cell?.table
  const rowAt = (at: number): number => {
    const cell = blocks[at]?.cell
    return cell !== undefined && cell.table === table ? cell.row : NaN
  }
  let at = near
  while (rowAt(at - 1) >= row) at--
  while (rowAt(at) < row) at++
  return at
}

/** `near` is the index of one of the table's cells. */
export function withRow(
  blocks: readonly Block[],
  near: number,
  row: number,
  cells: readonly Block[],
): Block[] {
  const start = startOfRow(blocks, near, row)
  const all = blocks.toSpliced(start, 0, ...cells)
  return renumberCells(all, blocks[near]?.cell?.table, (one) => one + 1, start + cells.length)
}

export function withoutRow(blocks: readonly Block[], near: number, row: number): Block[] {
  const [start = 0, next = 0, end = 0] = [0, 1, 2].map((later) => startOfRow(blocks, near, row + later))
  const merged = blocks.slice(start, next).flatMap((block): Block[] => {
    if (block.cell?.rows === undefined) return []
    const { rows, ...cell } = block.cell
    return rows > 1
      ? [{ ...block, cell: { ...cell, row: row + 1, ...(rows > 2 && { rows: rows - 1 }) } }]
      : []
  })
  const cells = [...merged, ...blocks.slice(next, end)].sort(
    (a, b) => (a.cell?.column ?? 0) - (b.cell?.column ?? 0),
  )
  const rest = blocks.toSpliced(start, end - start, ...cells)
  return renumberCells(rest, blocks[near]?.cell?.table, (one) => one - 1, start)
}

export function withRowBeside(blocks: readonly Block[], own: number, place: Place, other: number): Block[] {
  const { table, row: from = 0 } = blocks[own]?.cell ?? {}
  const before = (blocks[other]?.cell?.row ?? 0) + (place === 'after' ? 1 : 0)
  const to = before > from ? before - 1 : before
  const [start = 0, end = 0, at = 0] = [from, from + 1, before].map((row) => startOfRow(blocks, own, row))
  const rowOf = (row: number): number => (row === from ? to : row + Math.sign(from - to))
  return renumberCells(moved(blocks, start, end, at), table, rowOf, Math.min(start, at), Math.max(end, at))
}
