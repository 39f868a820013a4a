/** Runs the writer's operations (shared/writing) on the editor's text. */
import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import { FRONT } from '#shared/text/schema.ts'
import type { Change, Step } from '#shared/writing/change/change.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { Operation, OperationRefusal } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { bindingOf, undoManagerOf } from '../yjs/binding.ts'
import { editDirectly } from '../yjs/editDirectly.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { reverseByMerge } from './mergeUndo.ts'

declare module '@tiptap/core' {
  interface EditorEvents {
    /** She has chosen which row these lines are. */
    rowsChosen: ReadonlySet<BlockId>
  }
}

/** The cursor goes to the end of the last new goal or item. */
function selectNewEntry(editor: Editor, steps: readonly Step[]): void {
  const entry = steps
    .flatMap((step) => (step.type === 'insert' ? step.blocks.slice(-1) : []))
    .findLast(({ kind }) => kind !== 'paragraph')
  if (entry === undefined) return
  editor.state.doc.forEach(({ attrs, nodeSize }, position) => {
    if (attrs['id'] === entry.id) editor.commands.setTextSelection(position + nodeSize - 1)
  })
}

/** Applies a change that was made for the editor's current text, as one undo step. */
export function applyToEditor(editor: Editor, change: Change): void {
  const doc = bindingOf(editor.state)?.doc
  if (doc === undefined) throw new Error('The editor has no document')
  if (Object.keys(change.decisions).length > 0) undoManagerOf(editor.state)?.addToScope(doc.getMap(FRONT))
  asOneUndo(
    editor,
    () => editDirectly(editor, doc, () => applyToDoc(doc, change, newBlockId)),
    reverseByMerge,
  )
  selectNewEntry(editor, change.steps)
  const chosen = change.steps.flatMap((step) =>
    step.type === 'set' && step.attributes.row ? step.block : [],
  )
  if (chosen.length > 0) editor.emit('rowsChosen', new Set(chosen))
}

/** Does the operations as one undo step. Returns those that were refused, by their index. */
export function runOperations(
  editor: Editor,
  operations: readonly Operation[],
): Map<number, OperationRefusal> {
  const typed = typedPlanOf(editor.state)
  if (typed === undefined) throw new Error('The reader has not loaded')
  const { change, refused } = write(typed, operations, newBlockId)
  applyToEditor(editor, change)
  return refused
}
