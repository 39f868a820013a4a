import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { patchFragment } from '#shared/text/patchFragment.ts'
import { BODY } from '#shared/text/schema.ts'
import { asOneUndo } from './undo.ts'

/** Writes to Yjs directly, as one local, undoable edit. The binding would reuse the elements of neighbouring blocks. */
export function editDirectly(editor: Editor, doc: Y.Doc, write: () => void): void {
  asOneUndo(editor, () => doc.transact(write, ySyncPluginKey))
}

/** Restores a whole version (RULES W15). */
export function restoreText(editor: Editor, doc: Y.Doc, then: Y.Doc): void {
  editDirectly(editor, doc, () => patchFragment(doc.getXmlFragment(BODY), then.getXmlFragment(BODY)))
}
