/** Finds the blocks that hold a change's text by now. Similar words anywhere else never take part. */
import { pushAll } from '../arrays.ts'
import { alignVersions, nodesOf } from '../matching/clusters.ts'
import { idsOf } from '../node.ts'
import { type Body, hasId, isHeading, until } from '../outline.ts'
import type { StoredChange } from '../storedChange.ts'

export type FoundBlocks = {
  blocks: Body
  /** The block above as it was, if the text was joined to it. It is then among `blocks`. */
  context: Body
}

/** The blocks with the change's ids, and what a split or a join made of them. */
export function findBlocks(body: Body, change: StoredChange): FoundBlocks {
  const { cell, from, to, after, before, preceding, places = [] } = change
  const ids = [...from, ...to].flatMap(idsOf)
  const byIds = (): FoundBlocks => ({ blocks: body.filter((node) => hasId(node, ids)), context: [] })
  if (from[0] === undefined) return byIds()
  const following = [...(before ?? []), ...from.flatMap(idsOf), ...places.flatMap(({ below }) => below)]
  // Half of a split heading is a heading too.
  const unknownBehind = (index: number): Body =>
    until(
      body.slice(index + 1),
      (node, distance) =>
        (isHeading(node) && (distance > 0 || !isHeading(body[index] ?? node))) ||
        hasId(node, [...after, ...following]),
    )
  // Unknown blocks are new only between former neighbours. Behind a moved block they may be any.
  const isEnclosed = (index: number): boolean => {
    const below = body[index + 1 + unknownBehind(index).length]
    return before === undefined || (below === undefined ? before.length === 0 : hasId(below, following))
  }
  const own = cell === null ? byIds().blocks : body
  const near = own.flatMap((node) => {
    const index = body.indexOf(node)
    return isEnclosed(index) || hasId(body[index - 1], [...after, ...ids])
      ? [node, ...unknownBehind(index)]
      : node
  })
  let context: Body = []
  const first = idsOf(from[0])
  if (!body.some((node) => hasId(node, first))) {
    const index = after.map((id) => body.findIndex((node) => hasId(node, [id]))).find((one) => one >= 0) ?? -1
    const above = body[index]
    if (before !== undefined && isEnclosed(index)) pushAll(near, unknownBehind(index))
    // A paragraph that was taken out of its list may have no id.
    if (first.length === 0)
      pushAll(
        near,
        unknownBehind(index).filter((node) => idsOf(node).length === 0),
      )
    if (preceding !== undefined && above?.children.length === 0 && hasId(above, after.slice(0, 1))) {
      context = [
        { type: above.type, attrs: above.attrs, runs: [{ text: preceding, marks: '' }], children: [] },
      ]
      near.push(above)
    }
  }
  const candidates = body.filter((node) => near.includes(node))
  const lines = alignVersions({
    base: [...context, ...from],
    ours: candidates,
    theirs: [...context, ...to],
  }).ours
  const held = lines.filter(
    ({ node, tokens }) => hasId(node, ids) || tokens.some(({ base }) => base !== null),
  )
  // If the block above has none of the text, it was deleted and not joined.
  const isJoined = held.some(({ tokens }) =>
    tokens.some(({ base }) => base !== null && base.line.index >= context.length),
  )
  return isJoined ? { blocks: nodesOf(held), context } : byIds()
}
