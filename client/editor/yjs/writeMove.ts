/** Private API: uses the binding's `mapping` and `updateYFragment`. */
import type { Node } from '@tiptap/pm/model'
import { type ProsemirrorBinding, updateYFragment } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { longestIncreasingSubsequence } from '#shared/plan/longestIncreasingSubsequence.ts'

/** The new index of each element, matched by node identity or id. Null if any has no match. */
function placesOf({ type, mapping }: ProsemirrorBinding, doc: Node): number[] | null {
  if (type.length !== doc.childCount) return null
  const places = new Map<unknown, number>()
  // Duplicate ids are ambiguous.
  const twins = new Set<string>()
  for (const [place, node] of doc.children.entries()) {
    places.set(node, place)
    const id: unknown = node.attrs['id']
    if (typeof id !== 'string') continue
    if (places.has(id)) twins.add(id)
    places.set(id, place)
  }
  for (const id of twins) places.delete(id)
  const found: number[] = []
  for (const element of type.toArray()) {
    if (!(element instanceof Y.XmlElement)) return null
    const place = places.get(mapping.get(element)) ?? places.get(element.getAttribute('id'))
    if (place === undefined || doc.child(place).type.name !== element.nodeName) return null
    found.push(place)
  }
  return new Set(found).size === found.length ? found : null
}

/**
 * Updates the blocks that a move leaves in place. The binding recognises them only if unchanged, and would write a
 * changed one (say, one that inherits a month heading) into the moved block's element. Concurrent edits would then land
 * in the wrong block.
 */
export function writeMove(binding: ProsemirrorBinding, doc: Node): void {
  const places = placesOf(binding, doc)
  if (places === null || places.every((place, at) => place === at)) return
  const elements = binding.type.toArray()
  for (const at of longestIncreasingSubsequence(places)) {
    const [element, node] = [elements[at], doc.child(places[at] ?? 0)]
    if (element instanceof Y.XmlElement && binding.mapping.get(element) !== node)
      updateYFragment(binding.doc, element, node, binding)
  }
}
