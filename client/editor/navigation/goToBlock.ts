import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { hasScreenKeyboard } from '../../lib/screenKeyboard.ts'
import { isLong } from '../layout/longText.ts'
import { positionOf } from './findBlock.ts'

/**
 * Scrolls to a block, flashes it and gives it the cursor. Without `isEditing`, a phone's keyboard stays closed.
 * Returns false if the block was deleted or the editor has closed, as it may while a caller waits for a frame.
 */
export function goToBlock(editor: Editor, block: BlockId, isEditing = true): boolean {
  if (editor.isDestroyed) return false
  const position = positionOf(editor, block)
  const element = position === null ? null : editor.view.nodeDOM(position)
  if (position === null || !(element instanceof HTMLElement)) return false
  if (editor.isEditable) editor.commands.setTextSelection(position + 1)
  // On a phone, TipTap's `focus()` scrolls back to the earlier cursor.
  if (editor.isEditable && (isEditing || !hasScreenKeyboard())) editor.view.focus()
  // Off-screen heights of a long text are estimates, so smooth scrolling would miss.
  const isInstant =
    isLong(editor.state.doc.childCount) || matchMedia('(prefers-reduced-motion: reduce)').matches
  element.scrollIntoView({ block: 'center', behavior: isInstant ? 'auto' : 'smooth' })
  element.animate([{ backgroundColor: 'var(--warn-soft)' }, { backgroundColor: 'transparent' }], 1600)
  return true
}
