import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type { Front } from '#shared/plan/blocks/block.ts'
import { FRONT } from '#shared/text/roots.ts'
import { undoManagerOf } from '../yjs/binding.ts'

/** Sets where the plan prints its fields, as an edit that can be undone. Call it inside `asOneUndo`. */
export function setFieldPlacement(editor: Editor, placement: Front['fields']): void {
  const undoManager = undoManagerOf(editor.state)
  const front = undoManager?.doc.getMap(FRONT)
  if (!undoManager || !front || front.get('fields') === placement) return
  undoManager.addToScope(front)
  undoManager.doc.transact(() => {
    if (placement === undefined) front.delete('fields')
    else front.set('fields', placement)
  }, ySyncPluginKey)
}
