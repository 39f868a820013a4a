import { holdsWords } from '../../passages.ts'
import { idsOf, type Node, ownText } from '../node.ts'

/** A text block, with the id of its cell or else its own. `siblings` are the blocks of that cell, or of the body. */
export type Leaf = {
  node: Node
  id: string | undefined
  text: string
  cell: string | null
  siblings: readonly Node[]
}

/** In the order of the document's passages. */
export const leavesOf = (siblings: readonly Node[], cell: string | null = null): Leaf[] =>
  siblings.flatMap((node) =>
    holdsWords(node.type)
      ? [{ node, id: cell ?? idsOf(node)[0], text: ownText(node), cell, siblings }]
      : leavesOf(node.children, idsOf(node)[0]),
  )
