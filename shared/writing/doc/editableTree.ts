/** A mutable view of a document's body, in which blocks are found by their ids. It reads and writes only what steps touch. */
import * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import { idOrPlace } from '#shared/text/fromDoc.ts'
import { changedKeys } from '#shared/text/merge/node.ts'
import { holdsWords, namesItsText } from '#shared/text/passages.ts'
import { NODES } from '#shared/text/schema.ts'
import { type Character, readCharacters, type Stored, withoutOrigin, writeCharacters } from './characters.ts'

type Attrs = Record<string, unknown>

export class EditableElement {
  readonly type: string
  parent: EditableElement | null = null
  /** Null for a new or a moved element, which is written anew. */
  private stored: Y.XmlFragment | null = null
  /** Each part is read from `stored` when it is first used. */
  private readonly parts: { attrs?: Attrs; characters?: Character[]; children?: EditableElement[] } = {}

  private constructor(type: string) {
    this.type = type
  }

  static read(stored: Y.XmlFragment, parent: EditableElement | null = null): EditableElement {
    const element = new EditableElement(stored instanceof Y.XmlElement ? stored.nodeName : NODES.doc)
    element.stored = stored
    element.parent = parent
    return element
  }

  static create(type: string, attrs: Attrs, children: readonly EditableElement[] = []): EditableElement {
    const element = new EditableElement(type)
    element.parts.attrs = attrs
    attach(element, 0, children)
    return element
  }

  static paragraph(
    attrs: Attrs,
    characters: readonly Character[],
    type: string = NODES.paragraph,
  ): EditableElement {
    const element = EditableElement.create(type, attrs)
    element.characters = characters.map(withoutOrigin)
    return element
  }

  get id(): unknown {
    const { parts, stored } = this
    return parts.attrs || !(stored instanceof Y.XmlElement) ? this.attrs['id'] : stored.getAttribute('id')
  }

  get attrs(): Attrs {
    return (this.parts.attrs ??= this.stored instanceof Y.XmlElement ? this.stored.getAttributes() : {})
  }

  get characters(): Character[] {
    return (this.parts.characters ??= this.stored ? readCharacters(this.stored) : [])
  }

  set characters(characters: Character[]) {
    this.parts.characters = characters
  }

  get children(): EditableElement[] {
    return (this.parts.children ??= (holdsWords(this.type) ? [] : (this.stored?.toArray() ?? []))
      .filter((child) => child instanceof Y.XmlElement)
      .map((child) => EditableElement.read(child, this)))
  }

  /** Yjs cannot move an element, so one that moves is copied. The others keep their identity. */
  copy(): EditableElement {
    const children = this.children.map((child) => child.copy())
    Object.assign(this.parts, { attrs: this.attrs, characters: this.characters.map(withoutOrigin), children })
    this.stored = null
    return this
  }

  write(): Y.XmlFragment {
    const { attrs, characters, children } = this.parts
    const target = this.stored ?? new Y.XmlElement(this.type)
    if (attrs && target instanceof Y.XmlElement)
      for (const name of changedKeys(this.stored ? target.getAttributes() : {}, attrs))
        if (attrs[name] === undefined) target.removeAttribute(name)
        else target.setAttribute(name, attrs[name])
    const wanted = holdsWords(this.type)
      ? characters && writeCharacters(target, characters)
      : children?.map((child) => child.write()).filter((child) => child instanceof Y.XmlElement)
    if (wanted) writeChildren(target, wanted)
    return target
  }
}

/** The children that the parent has already must be in their old order. */
function writeChildren(parent: Y.XmlFragment, wanted: readonly Stored[]): void {
  if (parent.doc === null) return parent.insert(0, [...wanted])
  const [old, staying] = [parent.toArray(), new Set<unknown>(wanted)]
  for (const [index, child] of [...old.entries()].toReversed()) if (!staying.has(child)) parent.delete(index)
  for (const [index, child] of wanted.entries()) if (child.doc === null) parent.insert(index, [child])
}

export const isList = ({ type }: EditableElement): boolean =>
  type === NODES.bulletList || type === NODES.orderedList

export function parentElement({ parent }: EditableElement): EditableElement {
  if (parent === null) throw new Error('The element is not in the text')
  return parent
}

export const indexOf = (element: EditableElement): number => parentElement(element).children.indexOf(element)

export function detach(element: EditableElement): void {
  parentElement(element).children.splice(indexOf(element), 1)
  element.parent = null
}

/** Inserts new elements, or moves detached ones. */
export function attach(parent: EditableElement, index: number, elements: readonly EditableElement[]): void {
  for (const element of elements) element.copy().parent = parent
  parent.children.splice(index, 0, ...elements)
}

/** The elements that `blocksOfNodes` makes a block of, in its order. */
function blocksIn(element: EditableElement, isTop: boolean): EditableElement[] {
  if (holdsWords(element.type)) return isTop ? [element] : []
  if (element.type === NODES.table) return element.children.flatMap(({ children }) => children)
  if (!isList(element)) return namesItsText(element.type) ? [element] : []
  return element.children.flatMap((item) => [
    item,
    ...item.children.filter(isList).flatMap((list) => blocksIn(list, false)),
  ])
}

export class EditableTree {
  readonly root: EditableElement
  readonly newId: () => BlockId
  private readonly byId = new Map<BlockId, EditableElement>()

  constructor(body: Y.XmlFragment, newId: () => BlockId) {
    this.root = EditableElement.read(body)
    this.newId = newId
    const blocks = this.root.children.flatMap((child) => blocksIn(child, true))
    for (const [place, block] of blocks.entries()) {
      const id = idOrPlace(block.id, place)
      if (!this.byId.has(id)) this.byId.set(id, block)
    }
  }

  /** A block that a program wrote without an id is named by its place, and gets an id here. */
  block(id: BlockId): EditableElement {
    const block = this.byId.get(id)
    if (block === undefined) throw new Error(`The text has no block ${id}`)
    block.attrs['id'] ??= this.newId()
    return block
  }

  /** Inserts new elements, whose blocks later steps may name. */
  insert(parent: EditableElement, index: number, elements: readonly EditableElement[]): void {
    attach(parent, index, elements)
    const own = elements.flatMap((one) => (one.type === NODES.tableRow ? one.children : blocksIn(one, true)))
    for (const block of own) this.byId.set(BlockId.parse(block.id), block)
  }

  /** The index of the top-level element that holds a block. Null is the end of the text. */
  topIndex(id: BlockId | null): number {
    if (id === null) return this.root.children.length
    let element = this.block(id)
    while (element.parent !== this.root) element = parentElement(element)
    return indexOf(element)
  }
}
