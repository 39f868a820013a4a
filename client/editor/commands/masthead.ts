import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { type Masthead, MASTHEAD_FIELDS } from '#shared/plan/blocks/masthead.ts'
import { FRONT } from '#shared/text/roots.ts'
import { undoManagerOf } from '../yjs/binding.ts'

/** Stores the given fields as typed. An empty one is removed. */
export function writeMasthead(doc: Y.Doc, masthead: Masthead): void {
  const front = doc.getMap(FRONT)
  doc.transact(() => {
    for (const field of MASTHEAD_FIELDS)
      if (masthead[field]) front.set(field, masthead[field])
      else if (field in masthead) front.delete(field)
  }, ySyncPluginKey)
}

/** The same, as an edit that can be undone. */
export function setMasthead(editor: Editor, masthead: Masthead): void {
  const undoManager = undoManagerOf(editor.state)
  if (undoManager === undefined) return
  undoManager.addToScope(undoManager.doc.getMap(FRONT))
  writeMasthead(undoManager.doc, masthead)
}

/** Dispatched on the window to show the red head's fields and focus the first. */
export const EDIT_MASTHEAD = 'gongni-edit-masthead'
