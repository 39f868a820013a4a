import type { Editor } from '@tiptap/core'
import { type FixRequest, isFixTrigger } from '../../editor/readings/fixRequest.ts'
import { positionOf } from '../../editor/navigation/findBlock.ts'

/** Where the form was opened. Saving may re-render that area and remove the anchor. */
export type FormOrigin = 'text' | 'table'

export const formOriginOf = (anchor: HTMLElement): FormOrigin =>
  anchor.closest('.tasks') !== null ? 'table' : 'text'

/** The corrected field's chip, or else the first chip of its block. */
function findChip(request: FixRequest, editor: Editor): HTMLElement | null {
  const position = positionOf(editor, request.block)
  const element = position === null ? null : editor.view.nodeDOM(position)
  if (!(element instanceof HTMLElement)) return null
  const chips = [...element.querySelectorAll<HTMLElement>('.chip')]
  return chips.find((chip) => isFixTrigger(chip, request)) ?? chips[0] ?? null
}

/** The element to focus when the form closes: its anchor, or the nearest replacement. */
export function focusAfter(request: FixRequest, origin: FormOrigin, editor: Editor): HTMLElement {
  const { anchor, block } = request
  // The fields beside a block lead back into its text.
  if (anchor.isConnected && anchor.tabIndex >= 0 && !anchor.closest('.block-fields')) return anchor
  if (origin === 'table') {
    const button = document.querySelector<HTMLElement>(`[data-row^="${CSS.escape(block)} "] [data-cell=more]`)
    if (button !== null) return button
  }
  // With a mouse the cursor is already in the block. On a phone, focusing the text would open the keyboard.
  if (!matchMedia('(pointer: coarse)').matches) return editor.view.dom
  return findChip(request, editor) ?? document.querySelector<HTMLElement>('.plan-more') ?? editor.view.dom
}
