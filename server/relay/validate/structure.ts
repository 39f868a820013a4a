/**
 * Structure checks that run after an update is applied, when its items' parents are known. The editor binding
 * throws unless the body contains only elements, and elements only elements or text nodes.
 */
import * as Y from 'yjs'
import { BODY, NODE_DEPTH } from '#shared/text/roots.ts'
import { containerItem, rootType, structAt, structsIn } from '#shared/text/yjsInternals.ts'
import type { Reference } from './scanUpdate.ts'

/** Whether a node with this parent is at most NODE_DEPTH deep in the text. */
function isShallow(parent: Y.XmlElement): boolean {
  let depth = 2
  for (let above = containerItem(parent); above !== null; above = containerItem(parent)) {
    if (!(above.parent instanceof Y.XmlElement)) return true
    if (++depth > NODE_DEPTH) return false
    parent = above.parent
  }
  return true
}

function hasValidParent({ parent, parentSub, content, length }: Y.Item, body: unknown): boolean {
  const type = content instanceof Y.ContentType ? content.type : null
  if (parent === body) return parentSub === null && type instanceof Y.XmlElement
  // A longer attribute item can be split so that a part outlives its parent, and Yjs then throws during GC.
  if (parentSub !== null) return type === null && length === 1
  if (parent instanceof Y.XmlText)
    return content instanceof Y.ContentString || content instanceof Y.ContentFormat
  if (parent instanceof Y.XmlElement)
    return (type instanceof Y.XmlElement || type instanceof Y.XmlText) && isShallow(parent)
  // Front matter holds plain values only.
  return type === null
}

/**
 * Whether each struct's two origins have the same parent. Otherwise a replica that has garbage-collected one origin
 * drops the struct while others keep it, and they diverge (RULES P4).
 */
export function areSiblings(
  replica: Y.Doc,
  structs: readonly { references: readonly Reference[] }[],
): boolean {
  return structs.every(({ references: [left, right] }) => {
    if (left === undefined || right === undefined) return true
    const [one, other] = [left, right].map(({ client, clock }) =>
      structAt(replica, Y.createID(client, clock)),
    )
    if (!(one instanceof Y.Item) || !(other instanceof Y.Item)) return one?.constructor === other?.constructor
    return one.parent === other.parent && one.parentSub === other.parentSub
  })
}

/** Checks the items of each client from the given clock on. */
export function isRenderable(replica: Y.Doc, from: ReadonlyMap<number, number>): boolean {
  const body = rootType(replica, BODY)
  for (const [client, clock] of from)
    for (const struct of structsIn(replica, { client, from: clock, to: Infinity }))
      if (struct instanceof Y.Item && !struct.deleted && !hasValidParent(struct, body)) return false
  return true
}
