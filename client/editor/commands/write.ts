/** Runs the writer's operations (shared/writing) on the editor's text. */
import type { Editor } from '@tiptap/core'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type { Verdicts } from '#shared/plan/verdicts.ts'
import { FRONT } from '#shared/text/schema.ts'
import { writeVerdicts } from '#shared/text/verdicts.ts'
import type { Change } from '#shared/writing/change.ts'
import type { Operation, Refusal } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { undoManagerOf } from '../yjs/binding.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { applySteps } from './applySteps.ts'

function storeVerdicts(editor: Editor, verdicts: Verdicts): void {
  const undoManager = undoManagerOf(editor.state)
  if (undoManager === undefined || Object.keys(verdicts).length === 0) return
  const { doc } = undoManager
  undoManager.addToScope(doc.getMap(FRONT))
  doc.transact(() => writeVerdicts(doc, verdicts), ySyncPluginKey)
}

/** Applies a change that was made for the editor's current text, as one undo step. */
export function applyToEditor(editor: Editor, { steps, verdicts }: Change): void {
  asOneUndo(editor, () => {
    applySteps(editor, steps)
    storeVerdicts(editor, verdicts)
  })
}

/** Does the operations as one undo step. Returns those that were refused, by their index. */
export function runOperations(editor: Editor, operations: readonly Operation[]): Map<number, Refusal> {
  const typed = typedPlanOf(editor.state)
  if (typed === undefined) throw new Error('The reader has not loaded')
  const { change, refused } = write(typed, operations, newBlockId)
  applyToEditor(editor, change)
  return refused
}
