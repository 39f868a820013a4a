import * as Y from 'yjs'
import { ownShape } from '#shared/plan/compare/difference.ts'
import { comparableBlocks } from '#shared/text/blocksWithImages.ts'
import { isNamed, nodeOf } from '#shared/text/fromDoc.ts'
import { BODY } from '#shared/text/schema.ts'
import { containerItem } from '#shared/text/yjsInternals.ts'

/** `element` names the Yjs element that holds the block. Yjs cannot move an element, so a moved block has a new one. */
export type LoggedBlock = {
  id: string
  text: string
  shape: string
  element: string
  monthHeading: string
  /** The hash of its first image. */
  image: string
}

/** The blocks at one log position. */
export type BlockState = { blocks: readonly LoggedBlock[]; indexes: ReadonlyMap<string, number> }

export const loggedBlockIn = ({ blocks, indexes }: BlockState, id: string): LoggedBlock | undefined =>
  blocks[indexes.get(id) ?? -1]

function readBlocks(top: Y.XmlElement): LoggedBlock[] {
  const inner = [...top.createTreeWalker(() => true)].filter((type) => type instanceof Y.XmlElement)
  const items = new Map([top, ...inner].map((type) => [type.getAttribute('id'), containerItem(type)?.id]))
  return comparableBlocks([nodeOf(top)]).map((block) => ({
    // A program may write a block without an id.
    id: isNamed(block) ? block.id : `${block.id} ${JSON.stringify(containerItem(top)?.id)}`,
    text: block.text,
    shape: ownShape(block),
    element: JSON.stringify(items.get(block.id) ?? null),
    monthHeading: block.monthHeading ?? '',
    image: block.images?.[0]?.file ?? '',
  }))
}

/** Returns a function that reads the document's blocks. It decodes only the top-level elements that have changed. */
export function blockReader(doc: Y.Doc): () => LoggedBlock[] {
  const body = doc.getXmlFragment(BODY)
  const cache = new WeakMap<object, LoggedBlock[]>()
  doc.on('afterTransaction', ({ changed }: Y.Transaction) => {
    for (const type of changed.keys())
      for (let at: typeof type | null = type; at !== null; at = at.parent) cache.delete(at)
  })
  return () => {
    const blocks: LoggedBlock[] = []
    for (const top of body.toArray()) {
      if (!(top instanceof Y.XmlElement)) continue
      if (!cache.has(top)) cache.set(top, readBlocks(top))
      for (const block of cache.get(top) ?? []) blocks.push(block)
    }
    return blocks
  }
}

/** The nearest block above `id` in `state` that has the same element in `other`. */
function anchorOf(id: string, state: BlockState, other: BlockState): string | undefined {
  const above = state.blocks.slice(0, state.indexes.get(id) ?? 0)
  return above.findLast((block) => loggedBlockIn(other, block.id)?.element === block.element)?.id
}

export type Sighting = { state: BlockState; block: LoggedBlock }

/** Whether a block passed one that stayed. Converting it, undoing its deletion or repairing it only rebuilds it. */
export const hasBlockMoved = (from: Sighting, to: Sighting): boolean =>
  from.block.element !== to.block.element &&
  anchorOf(from.block.id, from.state, to.state) !== anchorOf(to.block.id, to.state, from.state)
