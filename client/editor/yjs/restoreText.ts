import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { asOneUndo } from './undo.ts'

/** Writes to Yjs directly, as one local, undoable edit. The binding would reuse the elements of neighbouring blocks. */
export function editDirectly(editor: Editor, doc: Y.Doc, write: () => void): void {
  asOneUndo(editor, () => doc.transact(write, ySyncPluginKey))
}

/** Restores a whole version (RULES W15). */
export function restoreText(editor: Editor, doc: Y.Doc, then: Y.Doc): void {
  editDirectly(editor, doc, () => writeTree(doc, { ...readTree(doc), body: readTree(then).body }))
}
