import * as Y from 'yjs'
import type { Block } from '#shared/plan/block.ts'
import { comparableBlocks } from '#shared/text/blocksWithImages.ts'
import { isNamed, nodeOf } from '#shared/text/fromDoc.ts'
import { BODY } from '#shared/text/schema.ts'

/** A block and the Yjs element that holds it. Yjs cannot move an element, so a moved block has a new one. */
export type Placed = { block: Block; element: Y.XmlElement | undefined }

/** The blocks at one log position. */
export type BlockState = { blocks: readonly Placed[]; indexes: ReadonlyMap<string, number> }

export const placedIn = ({ blocks, indexes }: BlockState, id: string): Placed | undefined =>
  blocks[indexes.get(id) ?? -1]

function readBlocks(top: Y.XmlElement): Placed[] {
  const inner = [...top.createTreeWalker(() => true)].filter((type) => type instanceof Y.XmlElement)
  const elements = new Map([top, ...inner].map((element) => [element.getAttribute('id'), element]))
  return comparableBlocks([nodeOf(top)])
    .filter(isNamed)
    .map((block) => ({ block, element: elements.get(block.id) }))
}

/** Returns a function that reads the document's blocks. It decodes only the top-level elements that have changed. */
export function blockReader(doc: Y.Doc): () => BlockState {
  const body = doc.getXmlFragment(BODY)
  const cache = new WeakMap<object, Placed[]>()
  let last: BlockState = { blocks: [], indexes: new Map() }
  doc.on('afterTransaction', ({ changed }: Y.Transaction) => {
    for (const type of changed.keys())
      for (let at: typeof type | null = type; at !== null; at = at.parent) cache.delete(at)
  })
  return () => {
    const blocks: Placed[] = []
    for (const top of body.toArray()) {
      if (!(top instanceof Y.XmlElement)) continue
      const own = cache.get(top) ?? readBlocks(top)
      cache.set(top, own)
      for (const placed of own) blocks.push(placed)
    }
    const isSameOrder =
      blocks.length === last.blocks.length &&
      blocks.every(({ block }, index) => block.id === last.blocks[index]?.block.id)
    const indexes = isSameOrder ? last.indexes : new Map(blocks.map(({ block }, index) => [block.id, index]))
    return (last = { blocks, indexes })
  }
}

/** The nearest block above `id` in `state` that has the same element in `other`. */
function anchorOf(id: string, state: BlockState, other: BlockState): string | undefined {
  for (let index = (state.indexes.get(id) ?? 0) - 1; index >= 0; index--) {
    const { block, element } = state.blocks[index] ?? {}
    if (block !== undefined && placedIn(other, block.id)?.element === element) return block.id
  }
  return undefined
}

export type Sighting = { state: BlockState; placed: Placed }

/** Whether a block passed one that stayed. Converting it, undoing its deletion or repairing it only rebuilds it. */
export const hasMoved = (from: Sighting, to: Sighting): boolean =>
  from.placed.element !== to.placed.element &&
  anchorOf(from.placed.block.id, from.state, to.state) !== anchorOf(to.placed.block.id, to.state, from.state)
