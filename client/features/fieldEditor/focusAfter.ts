import type { Editor } from '@tiptap/core'
import type { FixRequest } from '../../editor/readings/fixRequest.ts'

/** Where the form was opened. Saving may re-render that area and remove the anchor. */
export type FormOrigin = 'text' | 'table'

export const formOriginOf = (anchor: HTMLElement): FormOrigin =>
  anchor.closest('.tasks') !== null ? 'table' : 'text'

/** The element to focus when the form closes: its anchor, or the nearest replacement. */
export function focusAfter(request: FixRequest, origin: FormOrigin, editor: Editor): HTMLElement {
  const { anchor, block } = request
  if (anchor.isConnected && anchor.tabIndex >= 0) return anchor
  if (origin === 'table') {
    const button = document.querySelector<HTMLElement>(`[data-row^="${CSS.escape(block)} "] [data-cell=more]`)
    if (button !== null) return button
  }
  // With a mouse the cursor is already in the block. On a phone, focusing the text would open the keyboard.
  if (!matchMedia('(pointer: coarse)').matches) return editor.view.dom
  return document.querySelector<HTMLElement>('.plan-more') ?? editor.view.dom
}
