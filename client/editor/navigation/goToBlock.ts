import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { isLong } from '../layout/longText.ts'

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

/** Whether a cursor in the text opens a keyboard over it. */
export const hasScreenKeyboard = (): boolean => matchMedia('(pointer: coarse)').matches

/** Scrolls to a block and flashes it. With `isEditing`, it gets the cursor. Returns false if it was deleted. */
export function goToBlock(editor: Editor, block: BlockId, isEditing = !hasScreenKeyboard()): boolean {
  const position = positionOf(editor, block)
  const element = position === null ? null : editor.view.nodeDOM(position)
  if (position === null || !(element instanceof HTMLElement)) return false
  if (editor.isEditable) editor.commands.setTextSelection(position + 1)
  // On a phone, TipTap's `focus()` scrolls back to the earlier cursor.
  if (editor.isEditable && isEditing) editor.view.focus()
  // Off-screen heights of a long text are estimates, so smooth scrolling would miss.
  const isInstant =
    isLong(editor.state.doc.childCount) || matchMedia('(prefers-reduced-motion: reduce)').matches
  element.scrollIntoView({ block: 'center', behavior: isInstant ? 'auto' : 'smooth' })
  element.animate([{ backgroundColor: 'var(--warn-soft)' }, { backgroundColor: 'transparent' }], 1600)
  return true
}
