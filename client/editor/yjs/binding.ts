/** Private API: reads `binding` and `undoManager` in y-tiptap's plugin states. */
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { EditorState, Transaction } from '@tiptap/pm/state'
import { type ProsemirrorBinding, ySyncPluginKey, yUndoPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'

export const bindingOf = (state: EditorState): ProsemirrorBinding | undefined =>
  (ySyncPluginKey.getState(state) as { binding: ProsemirrorBinding } | undefined)?.binding

export const undoManagerOf = (state: EditorState): Y.UndoManager | undefined =>
  (yUndoPluginKey.getState(state) as { undoManager: Y.UndoManager } | undefined)?.undoManager

/** Whether the user changed the text in this editor, as opposed to a change that came from Yjs. */
export const isLocalEdit = (transaction: Transaction): boolean =>
  transaction.docChanged && !isChangeOrigin(transaction)
