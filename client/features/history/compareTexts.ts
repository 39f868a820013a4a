import type * as Y from 'yjs'
import type { Block } from '#shared/plan/block.ts'
import { difference, type Change } from '#shared/plan/difference.ts'
import { rebuiltBlocks } from '#shared/text/rebuiltBlocks.ts'

/**
 * The changes from an earlier text, whose state vector is `since`, to the blocks of `doc`. A diff alone cannot tell
 * which of two swapped sections moved, but the other one still has its Yjs elements.
 */
export function compareTexts(
  before: readonly Block[],
  after: readonly Block[],
  doc: Y.Doc,
  since: Uint8Array,
): Change[] {
  const rebuilt = rebuiltBlocks(doc, since)
  return difference(before, after, ({ id }) => !rebuilt.has(id))
}
