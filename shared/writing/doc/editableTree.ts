/** A mutable copy of a document's body, in which blocks are found by their ids. */
import { BlockId } from '#shared/plan/ids.ts'
import { idOfPlace } from '#shared/text/fromDoc.ts'
import { flattenLists, nestLists } from '#shared/text/merge/lists.ts'
import type { Node, Run } from '#shared/text/merge/node.ts'
import { holdsWords, namesItsText } from '#shared/text/passages.ts'
import { NODES } from '#shared/text/schema.ts'

export type Element = Pick<Node, 'type' | 'source'> & {
  attrs: Record<string, unknown>
  runs: Run[]
  children: Element[]
  parent: Element | null
}

export const isList = ({ type }: Element): boolean => type === NODES.bulletList || type === NODES.orderedList

export function elementOf(node: Node, parent: Element | null = null): Element {
  const element: Element = { ...node, attrs: { ...node.attrs }, runs: [...node.runs], children: [], parent }
  element.children = node.children.map((child) => elementOf(child, element))
  return element
}

const nodeOf = ({ parent: _parent, children, ...node }: Element): Node => ({
  ...node,
  children: children.map(nodeOf),
})

export function parentOf({ parent }: Element): Element {
  if (parent === null) throw new Error('The element is not in the text')
  return parent
}

export const indexOf = (element: Element): number => parentOf(element).children.indexOf(element)

export function detach(element: Element): void {
  parentOf(element).children.splice(indexOf(element), 1)
  element.parent = null
}

export function attach(parent: Element, index: number, elements: readonly Element[]): void {
  for (const element of elements) element.parent = parent
  parent.children.splice(index, 0, ...elements)
}

/** The elements that `blocksOfNodes` makes a block of, in its order. */
function blocksIn(element: Element, isTop: boolean): Element[] {
  if (holdsWords(element.type)) return isTop ? [element] : []
  if (element.type === NODES.table) return element.children.flatMap(({ children }) => children)
  if (!isList(element)) return namesItsText(element.type) ? [element] : []
  return element.children.flatMap((item) => [
    item,
    ...item.children.filter(isList).flatMap((list) => blocksIn(list, false)),
  ])
}

export class EditableTree {
  readonly root: Element
  readonly newId: () => BlockId
  private readonly byId = new Map<BlockId, Element>()

  constructor(body: readonly Node[], newId: () => BlockId) {
    this.root = elementOf({ type: NODES.doc, attrs: {}, runs: [], children: nestLists(body) })
    this.newId = newId
    const blocks = this.root.children.flatMap((child) => blocksIn(child, true))
    for (const [place, block] of blocks.entries()) {
      const id = BlockId.safeParse(block.attrs['id']).data ?? idOfPlace(place)
      if (!this.byId.has(id)) this.byId.set(id, block)
    }
  }

  /** A block that a program wrote without an id is named by its place, and gets an id here. */
  block(id: BlockId): Element {
    const block = this.byId.get(id)
    if (block === undefined) throw new Error(`The text has no block ${id}`)
    block.attrs['id'] ??= this.newId()
    return block
  }

  /** Inserts new elements, whose blocks later steps may name. */
  insert(parent: Element, index: number, elements: readonly Element[]): void {
    attach(parent, index, elements)
    const own = elements.flatMap((one) => (one.type === NODES.tableRow ? one.children : blocksIn(one, true)))
    for (const block of own) this.byId.set(BlockId.parse(block.attrs['id']), block)
  }

  /** The index of the top-level element that holds a block. Null is the end of the text. */
  topIndex(id: BlockId | null): number {
    if (id === null) return this.root.children.length
    let element = this.block(id)
    while (element.parent !== this.root) element = parentOf(element)
    return indexOf(element)
  }

  body(): Node[] {
    return flattenLists(this.root.children.map(nodeOf))
  }
}
