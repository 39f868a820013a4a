/**
 * What differs between two states of a plan's text, block by block and word by word. Blocks are identified by
 * their ids, which a move keeps, and by their words if they were pasted back under new ids.
 *
 * Invariants:
 * 1. Without the removed ones, the changes list the later blocks in order.
 * 2. Without the added ones, they list each earlier block once.
 */
import { longestIncreasingSubsequence } from './longestIncreasingSubsequence.ts'
import type { Block } from '../blocks/block.ts'
import { pairBy } from './pairBy.ts'
import { MAX_EDITS, type DiffPiece, redlineOf } from './wordDifference.ts'

export type BlockDifference =
  | { kind: 'same'; before: Block; after: Block }
  | { kind: 'added'; after: Block }
  | { kind: 'removed'; before: Block }
  /** `moved`: it changed places; `reshaped`: its kind, level, number, month, alignment, correction or place in a list differs. */
  | { kind: 'changed'; before: Block; after: Block; pieces: DiffPiece[]; moved: boolean; reshaped: boolean }

/** The budget for all word diffs together: under a second. After that, a changed block is shown as replaced. */
const MAX_STEPS = 4_000_000

/** A block's visible properties other than its words. */
const shapeOf = ({
  kind,
  level,
  number,
  months,
  monthHeading,
  fix,
  list,
  cell,
  align,
  indent,
  page,
  images = [],
}: Block): string =>
  JSON.stringify([
    kind,
    level ?? null,
    number ?? null,
    months ?? [],
    monthHeading ?? null,
    fix ?? null,
    align ?? null,
    indent ?? 0,
    page ?? null,
    images.map(({ file, size, alt, textAlign }) => [file, size, alt, textAlign]),
    list === undefined ? null : [list.ordered, list.depth],
    cell === undefined ? null : [cell.header, cell.rows ?? 1, cell.columns ?? 1],
  ])

/** A block's shape without its month's heading, which passes from item to item without anybody editing it. */
export const ownShape = (block: Block): string => shapeOf({ ...block, monthHeading: null })

/** What identifies a block that has a new id: its words, or else its first image. */
function contentKeys({ kind, text, images = [] }: Block): string[] {
  return text.trim() === '' ? images.slice(0, 1).map(({ file }) => file) : [`${kind} ${text}`]
}

function changeOf(before: Block, after: Block, moved: boolean, most: number): BlockDifference {
  const reshaped = shapeOf(before) !== shapeOf(after)
  if (!moved && !reshaped && before.text === after.text) return { kind: 'same', before, after }
  const pieces = redlineOf(before.text, after.text, most)
  return { kind: 'changed', before, after, pieces, moved, reshaped }
}

/** How many steps the search for a change took, at most. */
function stepsOf(change: BlockDifference): number {
  if (change.kind !== 'changed') return 0
  const edits = change.pieces.reduce((sum, { kind, text }) => sum + (kind === 'same' ? 0 : text.length), 0)
  return Math.min(edits, MAX_EDITS) ** 2
}

/** The indexes of the later blocks that did not move: the fixed ones, and as many as possible between them. */
function unmovedIndexes(found: readonly number[], isFixed: (index: number) => boolean): Set<number> {
  const placeOf = (index: number | undefined): number | undefined => found[index ?? -1]
  const inOrder = (indexes: readonly number[]): number[] => {
    const run = longestIncreasingSubsequence(indexes.map((index) => placeOf(index) ?? -1))
    return indexes.filter((_, at) => run.has(at))
  }
  const known = [...found.keys()].filter((index) => found[index] !== -1)
  const fixed = inOrder(known.filter(isFixed))
  let next = 0
  const between = known.filter((index) => {
    if (index === fixed[next]) {
      next += 1
      return true
    }
    const place = placeOf(index) ?? -1
    return place > (placeOf(fixed[next - 1]) ?? -1) && place < (placeOf(fixed[next]) ?? Infinity)
  })
  return new Set(inOrder(between))
}

/**
 * The changes from one state to a later one, in the order of the text; a removed block is listed at its old place.
 * `isFixed` names later blocks that are known not to have moved.
 */
export function difference(
  before: readonly Block[],
  after: readonly Block[],
  isFixed: (block: Block) => boolean = () => false,
): BlockDifference[] {
  const found = pairBy(before, after, [({ id }) => [id], contentKeys])
  const fixed = after.map(isFixed)
  const unmoved = unmovedIndexes(found, (index) => fixed[index] === true)
  const present = new Set(found)
  const changes: BlockDifference[] = []
  let steps = 0
  let next = 0
  const removedUpTo = (place: number): void => {
    for (; next < place; next++) {
      const block = before[next]
      if (block !== undefined && !present.has(next)) changes.push({ kind: 'removed', before: block })
    }
  }
  for (const [index, block] of after.entries()) {
    const place = found[index] ?? -1
    const old = before[place]
    if (unmoved.has(index)) removedUpTo(place)
    if (old === undefined) changes.push({ kind: 'added', after: block })
    else {
      const change = changeOf(old, block, !unmoved.has(index), steps < MAX_STEPS ? MAX_EDITS : 0)
      steps += stepsOf(change)
      changes.push(change)
    }
    if (unmoved.has(index)) next = place + 1
  }
  removedUpTo(before.length)
  return changes
}
