/** Private API: calls the `YEvent` constructor. */
import * as Y from 'yjs'

/**
 * The ids of the blocks that a transaction changed, for 待同步 N 处. Changes outside blocks count as 'front' or 'body'.
 * Call it in `afterTransaction`, before Yjs collects deleted content.
 */
export function changedBlockIds(transaction: Y.Transaction): string[] {
  const places = new Set<string>()
  for (const type of transaction.changed.keys()) {
    const block = enclosingBlock(type)
    if (block !== null) places.add(block.id)
    else if (type instanceof Y.XmlFragment)
      for (const id of childrenChanged(type, transaction)) places.add(id)
    else places.add('front')
  }
  return [...places]
}

/** Whether a transaction split, joined, converted, moved or deleted a block. Call it like `changedBlockIds`. */
export function changesStructure(transaction: Y.Transaction): boolean {
  // All of these change a list of children and delete content; a split deletes only text.
  if (![...transaction.changed].some(([type, keys]) => type instanceof Y.XmlFragment && keys.has(null)))
    return false
  let found = false
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (item) => {
    found ||= item instanceof Y.Item && item.parentSub === null
  })
  return found
}

type AnyType = Y.Transaction['changed'] extends Map<infer T, unknown> ? T : never

/** The block that contains a type, or null. */
export function enclosingBlock(type: AnyType): { element: Y.XmlElement; id: string } | null {
  for (let at: AnyType | null = type; at !== null; at = at.parent) {
    if (at instanceof Y.XmlElement) {
      const id = idOf(at)
      if (id !== null) return { element: at, id }
    }
  }
  return null
}

/** An element's id, even if this transaction deleted it. */
function idOf(element: Y.XmlElement): string | null {
  const value: unknown = element._map.get('id')?.content.getContent().at(-1)
  return typeof value === 'string' ? value : null
}

/** Ids of blocks added to or removed from a container. */
function childrenChanged(container: Y.XmlFragment, transaction: Y.Transaction): string[] {
  const { added, deleted } = new Y.YEvent(container, transaction).changes
  const ids = [...added, ...deleted].flatMap((item) =>
    item.content instanceof Y.ContentType && item.content.type instanceof Y.XmlElement
      ? blockIdsIn(item.content.type)
      : [],
  )
  return ids.length > 0 ? ids : ['body']
}

function blockIdsIn(element: Y.XmlElement): string[] {
  const own = idOf(element)
  if (own !== null) return [own]
  return element.toArray().flatMap((child) => (child instanceof Y.XmlElement ? blockIdsIn(child) : []))
}
