import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { blocksOfNodes, bodyNodes, type TextNode } from './fromDoc.ts'
import { NODES } from './schema.ts'

/** The blocks for comparing versions: a top-level image is an empty paragraph, and others belong to their container. */
export const blocksWithImages = (doc: Y.Doc): Block[] => comparableBlocks(bodyNodes(doc))

/** Like `blocksWithImages`, for some top-level nodes. */
export function comparableBlocks(nodes: readonly TextNode[]): Block[] {
  const blocks = blocksOfNodes(
    nodes.map((node) => (node.type === NODES.image ? { ...node, type: NODES.paragraph } : node)),
  )
  const byId = new Map<unknown, Block>(blocks.map((block) => [block.id, block]))
  const visit = ({ type, attrs, children }: TextNode, container?: Block): void => {
    const owner = byId.get(attrs['id']) ?? container
    const image = type === NODES.image ? ImageAttrs.safeParse(attrs).data : undefined
    if (owner && image) owner.images = [...(owner.images ?? []), { ...image, place: 'inside' }]
    for (const child of children) visit(child, owner)
  }
  for (const node of nodes) visit(node)
  return blocks
}
