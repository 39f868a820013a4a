import type { Node } from '@tiptap/pm/model'
import type { Block } from '#shared/plan/block.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { READ_AS } from '#shared/plan/readAs.ts'
import { blocksOfNodes, isNamed, joinRuns, type TextNode } from '#shared/text/fromDoc.ts'
import { NODES } from '#shared/text/schema.ts'

const kept = new WeakMap<Node, { place: number; tables: number; blocks: Block[] }>()

const textNode: (node: Node) => TextNode = memoizeWeak((node: Node) => {
  const children: TextNode[] = []
  if (!node.isTextblock) node.forEach((child) => children.push(textNode(child)))
  const runs = (node.isTextblock ? node.children : []).map(({ text, marks }) => ({
    text: text ?? '\n',
    isStruck: text !== undefined && marks.some(({ type }) => type.name === 'strike'),
    readAs: text === undefined ? undefined : marks.find(({ type }) => type.name === READ_AS)?.attrs,
  }))
  return { type: node.type.name, attrs: node.attrs, ...joinRuns(runs), children }
})

const isTable = (node: Node): boolean => node.type.name === NODES.table

const PLACE = ['table', 'row', 'column', 'rows', 'columns'] as const
const keptCells = new WeakMap<Node, Block>()

/** The cells that an edit of their table left alone keep their block objects, and so their readings. */
function withKeptCells(table: Node, blocks: readonly Block[]): Block[] {
  const nodes = table.children.flatMap(({ children }) => children)
  return blocks.map((block, at) => {
    const node = nodes.length === blocks.length ? nodes[at] : undefined
    const known = node && keptCells.get(node)
    const isSame =
      known?.id === block.id &&
      known.page === block.page &&
      PLACE.every((key) => known.cell?.[key] === block.cell?.[key])
    if (node && !isSame) keptCells.set(node, block)
    return isSame ? known : block
  })
}

/**
 * The blocks of a top-level node, given the counts of preceding blocks and tables. Cached while the node and its
 * positional fields are unchanged.
 */
function blocksOfNode(node: Node, place: number, tables: number): readonly Block[] {
  const known = kept.get(node)
  if (
    known !== undefined &&
    (known.tables === tables || !isTable(node)) &&
    (known.place === place || known.blocks.every(isNamed))
  )
    return known.blocks
  const fresh = blocksOfNodes([textNode(node)], place, tables)
  const blocks = isTable(node) ? withKeptCells(node, fresh) : fresh
  kept.set(node, { place, tables, blocks })
  return blocks
}

/** The blocks of a node in the last converted document. */
export const cachedBlocks = (node: Node): readonly Block[] => kept.get(node)?.blocks ?? []
export const countBlocks = (node: Node): number => cachedBlocks(node).length

/** The document's blocks. Unchanged nodes keep their block objects. */
export function blocksOfEditor(doc: Node): Block[] {
  const blocks: Block[] = []
  let tables = 0
  doc.forEach((node) => {
    for (const block of blocksOfNode(node, blocks.length, tables)) blocks.push(block)
    if (isTable(node)) tables += 1
  })
  return blocks
}
