/** Private API: uses `ySyncPluginKey` as a transaction's origin, and sets the selection that y-tiptap keeps in an undo step. */
import type { Editor } from '@tiptap/core'
import { getRelativeSelection, ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { bindingOf, undoManagerOf } from './binding.ts'
import { restoreSelection, saveSelection } from './savedSelection.ts'
import { asOneUndo } from './undo.ts'

/**
 * Writes to Yjs directly, as one local, undoable edit. The binding would reuse the elements of neighbouring blocks.
 * The cursor stays with its words, also if they move.
 */
export function editDirectly(editor: Editor, doc: Y.Doc, write: () => void): void {
  const { state } = editor
  const [binding, manager] = [bindingOf(state), undoManagerOf(state)]
  const [saved, relative] = [saveSelection(state), binding && getRelativeSelection(binding, state)]
  const lastStep = manager?.undoStack.at(-1)
  asOneUndo(editor, () => doc.transact(write, ySyncPluginKey))
  // y-tiptap looked the old selection up in the new text.
  const step = manager?.undoStack.at(-1)
  if (step !== lastStep) step?.meta.set(binding, relative)
  if (saved === null || editor.state.doc === state.doc) return
  const selection = restoreSelection(saved, editor.state)
  if (!selection.eq(editor.state.selection)) editor.view.dispatch(editor.state.tr.setSelection(selection))
}
