import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { difference, type BlockDifference, ownShape } from '#shared/plan/compare/difference.ts'
import { shiftedIds } from '#shared/plan/numbering/listLines.ts'
import { rebuiltBlocks } from '#shared/text/rebuiltBlocks.ts'

const headingOf = ({ months, monthHeading }: Block): string => JSON.stringify([months, monthHeading])

/**
 * The changes from an earlier text, whose state vector is `since`, to the blocks of `doc`. A diff alone cannot tell
 * which of two swapped sections moved, but the other one still has its Yjs elements.
 */
export function compareTexts(
  before: readonly Block[],
  after: readonly Block[],
  doc: Y.Doc,
  since: Uint8Array,
): BlockDifference[] {
  const rebuilt = rebuiltBlocks(doc, since)
  const headings = [before, after].map((blocks) => new Set(blocks.map(headingOf)))
  const shifted = shiftedIds(before, after)
  return difference(before, after, ({ id }) => !rebuilt.has(id)).map((change) => {
    if (change.kind !== 'changed') return change
    // A number that only follows from its line's place is no change of that line.
    const old = shifted.has(change.after.id)
      ? { ...change.before, number: change.after.number ?? null }
      : change.before
    if (change.moved) return { ...change, before: old }
    const own = [change.before, change.after]
    // A month's heading is stored on its first item, so it passes to another when that item moves.
    const isPassed = own.every(
      (block) => !block.monthHeading || headings.every((all) => all.has(headingOf(block))),
    )
    const isSame = old.text === change.after.text && ownShape(old) === ownShape(change.after)
    return isPassed && isSame
      ? { kind: 'same', before: change.before, after: change.after }
      : { ...change, before: old }
  })
}
