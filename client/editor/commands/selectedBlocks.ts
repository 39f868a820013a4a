import type { NodeWithPos } from '@tiptap/core'
import type { EditorState } from '@tiptap/pm/state'

/** The text blocks that the selection touches, in document order. */
export function selectedBlocks({ doc, selection }: Pick<EditorState, 'doc' | 'selection'>): NodeWithPos[] {
  const blocks: NodeWithPos[] = []
  for (const { $from, $to } of selection.ranges)
    doc.nodesBetween($from.pos, $to.pos, (node, pos) => {
      // Selecting whole lines ends at the start of the next block.
      if (node.isTextblock && (selection.empty || pos + 1 < $to.pos)) blocks.push({ node, pos })
      return !node.isTextblock
    })
  return blocks.toSorted((a, b) => a.pos - b.pos)
}
