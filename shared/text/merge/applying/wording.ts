/** A suggested wording replaces a quote. Its base is the block around the quote, as its author saw it. */
import type * as Y from 'yjs'
import { heldSpan } from '../../anchorPositions.ts'
import { anchorResolver } from '../../anchorResolver.ts'
import type { Anchor } from '../../anchorSchema.ts'
import { passagesOfDoc } from '../../passages.ts'
import { type Leaf, leavesOf } from './leaves.ts'
import { at, type Node, ownText } from '../node.ts'
import { firstIds } from '../outline.ts'
import { REMEMBERED_NEIGHBOURS } from '../describePlace.ts'
import { plainNodes, type WordingBase } from './plainPatch.ts'
import { readTree } from '../tree.ts'

/** The fields that a wording's comment has besides its words. */
export type Based = { anchor: Anchor; base: WordingBase }

/** `offset` is where the anchor's quote starts in the leaf. */
export function withBase(anchor: Anchor, { node, cell, siblings }: Leaf, offset: number): Based {
  const index = siblings.indexOf(node)
  const above = siblings.slice(Math.max(0, index - REMEMBERED_NEIGHBOURS), index).reverse()
  const base = {
    block: at(plainNodes([node]), 0),
    offset,
    cell,
    after: firstIds(above),
    before: firstIds(siblings.slice(index + 1, index + 1 + REMEMBERED_NEIGHBOURS)),
    ...(above[0]?.runs[0] && { preceding: ownText(above[0]) }),
  }
  return { anchor: { ...anchor, above: base.after[0] ?? anchor.block }, base }
}

/** Where an anchor's words are now, if they are in one block. `isHeld`: its Yjs positions still hold text. */
export function findWording(
  doc: Y.Doc,
  body: readonly Node[],
  anchor: Anchor,
): { leaf: Leaf; from: number; to: number; isOwn: boolean; isHeld: boolean } | null {
  const source = passagesOfDoc(doc)
  const held = heldSpan(doc, source, anchor)
  const place = anchorResolver(doc, source)(anchor)
  if (place.kind !== 'range' || place.from.passage !== place.to.passage) return null
  const leaf = leavesOf(body)[place.from.passage]
  const isOwn = place.block === anchor.block || held?.from.passage === place.from.passage
  return leaf ? { leaf, from: place.from.offset, to: place.to.offset, isOwn, isHeld: held !== null } : null
}

/** The anchor with its base. It has none if a colleague changed the words while the form was open. */
export function basedOn(doc: Y.Doc, anchor: Anchor): Based | { anchor: Anchor } {
  const found = findWording(doc, readTree(doc).body, anchor)
  const isIntact = found?.isOwn && found.leaf.text.slice(found.from, found.to) === anchor.quote
  return isIntact ? withBase(anchor, found.leaf, found.from) : { anchor }
}
