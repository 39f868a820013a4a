import * as Y from 'yjs'
import {
  type IdSet,
  idsExcept,
  itemsOf,
  itemKey,
  latestCopy,
  parentItem,
  structContaining,
  itemText,
  typeOf,
} from './items.ts'

export type UndoStep = { insertions: IdSet; deletions: IdSet }
export type PreviewCharacter = { value: string; fate: 'kept' | 'removed' | 'restored'; item: Y.Item }

/** What undoing a step would do to the document as it is now. Changes nothing. */
export class UndoPreview {
  /** Keys of the ids that would be deleted. */
  readonly removed = new Set<string>()
  /** The elements and texts among them. */
  readonly containers = new Set<Y.Item>()
  /** Deleted elements and characters that would come back. */
  readonly restored = new Set<Y.Item>()
  /** Live texts whose characters would change. */
  readonly texts = new Set<Y.XmlText>()
  /** Some of what the step inserted has been deleted since. */
  isOverwritten = false
  /** Some of what the step deleted has no parent to return to. */
  isOrphaned = false
  private readonly doc: Y.Doc
  /** Restored characters by the key of the character they follow, or by their text if they lead it. */
  private readonly returning = new Map<string | Y.XmlText, PreviewCharacter[]>()

  constructor(doc: Y.Doc, { insertions, deletions }: UndoStep) {
    this.doc = doc
    for (const id of idsExcept(insertions, deletions)) this.remove(id)
    const keys = new Set<string>()
    const parents = new Set<Y.Item>()
    for (const id of idsExcept(deletions, insertions)) {
      const item = structContaining(doc, id)
      if (!(item instanceof Y.Item) || item.parentSub !== null || !item.countable || item.redone !== null)
        continue
      this.restored.add(item)
      keys.add(itemKey(id))
      const parent = parentItem(item)
      if (parent !== null) parents.add(parent)
    }
    for (const parent of parents) if (!this.restored.has(parent)) this.restoreInto(parent, keys)
  }

  /** The present and the restored characters of a text, in order. */
  characters(text: Y.XmlText): PreviewCharacter[] {
    const runs = [this.returning.get(text) ?? []]
    for (const item of itemsOf(text))
      for (let offset = 0; offset < item.length; offset++) {
        const key = itemKey(item.id, offset)
        const value = item.deleted ? undefined : itemText(item)[offset]
        if (value !== undefined)
          runs.push([{ value, item, fate: this.removed.has(key) ? 'removed' : 'kept' }])
        runs.push(this.returning.get(key) ?? [])
      }
    return runs.flat()
  }

  private remove(inserted: Y.ID): void {
    const { id, struct } = latestCopy(this.doc, inserted)
    if (!(struct instanceof Y.Item)) this.isOverwritten = true
    else if (struct.deleted) this.isOverwritten ||= struct.parentSub === null
    else {
      this.removed.add(itemKey(id))
      if (typeOf(struct) !== null) this.containers.add(struct)
      if (struct.parent instanceof Y.XmlText && struct.countable) this.texts.add(struct.parent)
    }
  }

  private restoreInto(parent: Y.Item, keys: ReadonlySet<string>): void {
    const { struct } = latestCopy(this.doc, parent.id)
    const [source, target] = [typeOf(parent), typeOf(struct)]
    this.isOrphaned ||= struct.deleted
    if (!(source instanceof Y.XmlText && target instanceof Y.XmlText)) return
    this.texts.add(target)
    let anchor: string | Y.XmlText = target
    for (const item of itemsOf(source))
      for (let offset = 0; offset < item.length; offset++) {
        if (keys.has(itemKey(item.id, offset))) {
          const run = this.returning.get(anchor) ?? []
          run.push({ value: itemText(item).charAt(offset), fate: 'restored', item })
          this.returning.set(anchor, run)
          continue
        }
        const copy = latestCopy(this.doc, Y.createID(item.id.client, item.id.clock + offset), target)
        if (copy.struct instanceof Y.Item && copy.struct.parent === target) anchor = itemKey(copy.id)
      }
  }
}
