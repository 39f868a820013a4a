import { Fragment, type Node } from '@tiptap/pm/model'
import type { Block } from '#shared/plan/blocks/block.ts'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'
import { blocksOfNodes, isNamed, joinRuns, type TextNode } from '#shared/text/fromDoc.ts'
import { NODES } from '#shared/text/schema.ts'

const kept = new WeakMap<Node, { place: number; tables: number; blocks: Block[] }>()

const textNode = (node: Node): TextNode => {
  const children: TextNode[] = []
  if (!node.isTextblock) node.forEach((child) => children.push(textNode(child)))
  const runs = (node.isTextblock ? node.children : []).map(({ text, marks }) => ({
    text: text ?? '\n',
    isStruck: text !== undefined && marks.some(({ type }) => type.name === 'strike'),
    readAs: text === undefined ? undefined : marks.find(({ type }) => type.name === READ_AS)?.attrs,
  }))
  return { type: node.type.name, attrs: node.attrs, ...joinRuns(runs), children }
}

const isTable = (node: Node): boolean => node.type.name === NODES.table

/** The table that a row was last converted in. */
const tableOfRow = new WeakMap<Node, Node>()

const cellsOf = ({ children }: Node): Node[] => children.flatMap((row) => row.children)

/**
 * The blocks of a table in which only the words of cells changed; null after any other change. The other cells keep
 * their block objects, and so their readings.
 */
function editedTable(table: Node, tables: number): Block[] | null {
  const before = table.children.map((row) => tableOfRow.get(row)).find(Boolean)
  const known = before && kept.get(before)
  if (known?.tables !== tables || !before?.sameMarkup(table) || before.childCount !== table.childCount)
    return null
  const [old, cells] = [cellsOf(before), cellsOf(table)]
  const isSameShape =
    table.children.every((row, at) => row.childCount === before.child(at).childCount) &&
    cells.length === known.blocks.length &&
    cells.every((cell, at) => cell === old[at] || old[at]?.sameMarkup(cell))
  if (!isSameShape || !known.blocks.every(isNamed)) return null
  return known.blocks.map((block, at) => {
    const cell = cells[at]
    if (cell === undefined || cell === old[at]) return block
    const [own] = blocksOfNodes([
      textNode(table.copy(Fragment.from(table.child(0).copy(Fragment.from(cell))))),
    ])
    const { page: _page, ...words } = own ?? block
    return { ...words, ...(block.page && { page: block.page }), ...(block.cell && { cell: block.cell }) }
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
  const blocks =
    (isTable(node) && editedTable(node, tables)) || blocksOfNodes([textNode(node)], place, tables)
  if (isTable(node)) for (const row of node.children) tableOfRow.set(row, node)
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
