/** Opens the form for a new goal or item. */
import type { Editor } from '@tiptap/core'
import { type NewEntry, openFields } from '../readings/fixRequest.ts'
import { newBlockId } from '../schema/ids.ts'

/** Opens the fields of a new goal or item next to `anchor`. */
export function requestEntry(
  anchor: HTMLElement,
  kind: NewEntry['kind'],
  { months = [], atCursor = false }: Partial<NewEntry> = {},
): void {
  const adding = { kind, months, atCursor }
  openFields({ block: newBlockId(), kind, index: 0, field: null, anchor, adding })
}

/** The top-level block that the cursor is in. */
export function cursorElement({ view, state }: Editor): HTMLElement {
  const { $from } = state.selection
  const element = view.nodeDOM($from.posAtIndex($from.index(0), 0))
  return element instanceof HTMLElement ? element : view.dom
}
