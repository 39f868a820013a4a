import type { Editor } from '@tiptap/core'
import { indexOfCursor, topLevelPosition } from '../commands/move.ts'

/** A top-level block's index and bounds in pixels. */
export type BlockRect = { index: number; top: number; bottom: number }

/** A block's id, which is stable under remote edits. Lists and tables have none. */
export function idAt(editor: Editor, index: number): string | null {
  const id: unknown = editor.state.doc.maybeChild(index)?.attrs['id']
  return typeof id === 'string' ? id : null
}

/** The block's current index, or null if it was deleted. */
export function indexById(editor: Editor, id: string): number | null {
  const index = editor.state.doc.children.findIndex(({ attrs }) => attrs['id'] === id)
  return index < 0 ? null : index
}

/** The block's element, excluding its month heading. */
export function blockElementOf(editor: Editor, index: number): HTMLElement | null {
  const { doc } = editor.state
  if (index < 0 || index >= doc.childCount) return null
  const element = editor.view.nodeDOM(topLevelPosition(doc, index))
  return element instanceof HTMLElement ? element : null
}

export function rectOf(editor: Editor, index: number): BlockRect | null {
  const element = blockElementOf(editor, index)
  if (element === null) return null
  const { top, bottom } = element.getBoundingClientRect()
  return { index, top, bottom }
}

/** The block at a y coordinate, if any. */
export function blockAt(editor: Editor, y: number): BlockRect | null {
  const { left, right } = editor.view.dom.getBoundingClientRect()
  const hit = document.elementFromPoint((left + right) / 2, y)?.closest('.tiptap > *')
  if (!(hit instanceof HTMLElement) || hit.matches('.month-heading, .budget-foot')) return null
  if (!editor.view.dom.contains(hit)) return null
  const index = editor.state.doc.resolve(editor.view.posAtDOM(hit, 0)).index(0)
  return rectOf(editor, index)
}

export const blockOfCursor = (editor: Editor): BlockRect | null => rectOf(editor, indexOfCursor(editor))
