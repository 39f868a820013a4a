import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { patchFragment } from '../../../shared/text/patchFragment.ts'
import { BODY } from '../../../shared/text/schema.ts'
import { asOneUndo } from './undo.ts'

/**
 * Restores a version as one local, undoable edit (RULES W15). Writes to Yjs directly, because the binding would reuse
 * the elements of neighbouring blocks.
 */
export function restoreText(editor: Editor, doc: Y.Doc, then: Y.Doc): void {
  asOneUndo(editor, () =>
    doc.transact(() => patchFragment(doc.getXmlFragment(BODY), then.getXmlFragment(BODY)), ySyncPluginKey),
  )
}
