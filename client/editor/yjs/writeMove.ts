/** Private API: uses the binding's `mapping` and `updateYFragment`. */
import type { Node } from '@tiptap/pm/model'
import { type ProsemirrorBinding, updateYFragment } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'

/** The elements that the new text still has, each with its index there. They are matched by node identity or id. */
function placesOf({ type, mapping }: ProsemirrorBinding, doc: Node): [Y.XmlElement, number][] {
  const places = new Map<unknown, number>()
  for (const [place, node] of doc.children.entries()) {
    const id: unknown = node.attrs['id']
    // Duplicate ids are ambiguous.
    if (id) places.set(id, places.has(id) ? -1 : place)
    places.set(node, place)
  }
  return type.toArray().flatMap((element): [Y.XmlElement, number][] => {
    if (!(element instanceof Y.XmlElement)) return []
    const place = places.get(mapping.get(element)) ?? places.get(element.getAttribute('id')) ?? -1
    return doc.maybeChild(place)?.type.name === element.nodeName ? [[element, place]] : []
  })
}

/**
 * Updates the blocks that an insertion, a deletion or a move leaves in place. The binding recognises them only if
 * unchanged, and would write a changed one (say, one with a new number) into its neighbour's element. Concurrent edits
 * and comments would then land in the wrong block.
 */
export function writeMove(binding: ProsemirrorBinding, doc: Node): void {
  const places = placesOf(binding, doc)
  const stayed = longestIncreasingSubsequence(places.map(([, place]) => place))
  for (const [at, [element, place]] of places.entries())
    if (stayed.has(at) && binding.mapping.get(element) !== doc.child(place))
      updateYFragment(binding.doc, element, doc.child(place), binding)
}
