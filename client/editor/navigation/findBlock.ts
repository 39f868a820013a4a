import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'

/** The block's position, or null if it was deleted. */
export function positionOf(editor: Editor, block: BlockId): number | null {
  let found: number | null = null
  editor.state.doc.descendants((node, position) => {
    if (found === null && node.attrs['id'] === block) found = position
    return found === null && !node.isTextblock
  })
  return found
}

const HIGHLIGHT_NAME = 'gongni-asked'

/**
 * Scrolls to a range and highlights it without moving cursor or focus; null clears it. Browsers without the Highlight
 * API only scroll.
 */
export function highlightRange(
  editor: Editor,
  target: { block: BlockId; start: number; length: number } | null,
): void {
  if ('highlights' in CSS) CSS.highlights.delete(HIGHLIGHT_NAME)
  const position = target === null ? null : positionOf(editor, target.block)
  const node = position === null ? null : editor.state.doc.nodeAt(position)
  if (target === null || position === null || node === null) return
  const element = editor.view.nodeDOM(position)
  if (element instanceof HTMLElement) element.scrollIntoView({ block: 'center' })
  if (!('highlights' in CSS)) return
  // List items and cells wrap their text in a paragraph.
  const first = position + (node.isTextblock ? 1 : 2)
  const last = position + node.nodeSize - 1
  const from = editor.view.domAtPos(Math.min(first + target.start, last))
  const to = editor.view.domAtPos(Math.min(first + target.start + target.length, last))
  const range = document.createRange()
  range.setStart(from.node, from.offset)
  range.setEnd(to.node, to.offset)
  CSS.highlights.set(HIGHLIGHT_NAME, new Highlight(range))
}
