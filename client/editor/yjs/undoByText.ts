/**
 * Takes a table edit back from its texts (`TextStep`) where Yjs's own undo would miss some of it.
 * Private API: sets the undo manager's `undoing` and `redoing`, so that it files the edit as the opposite step.
 */
import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import { EXCLUSIVE } from '#shared/text/exclusive.ts'
import { FRONT } from '#shared/text/schema.ts'
import { snapshotOf, type TextStep, textSteps } from './undo.ts'
import { type UndoStep, UndoPreview } from './undoPreview.ts'

export type UndoAction = 'undo' | 'redo'

/** Whether the step's blocks are no longer as it left them. A list or a table counts as a whole, for its totals and numbers. */
function isRewritten({ state }: Editor, doc: Y.Doc, step: UndoStep, { before, after }: TextStep): boolean {
  const { isOverwritten, isOrphaned } = new UndoPreview(doc, step)
  if (isOverwritten || isOrphaned) return true
  // A decision names its row's words, so a merge may have stored it again.
  if (JSON.stringify(before.front) !== JSON.stringify(after.front)) return !after.body.eq(state.doc)
  const [old, now] = [new Set(before.body.children), state.doc.children]
  return after.body.children.some((node) => !old.has(node) && !now.some((other) => other.eq(node)))
}

export class UndoByText {
  private readonly editor: Editor
  private readonly manager: Y.UndoManager
  private readonly onLeft: (names: readonly string[]) => void

  /** `onLeft` hears that some or all of a step stays, with the names of those rows if they are known. */
  constructor(editor: Editor, manager: Y.UndoManager, onLeft: (names: readonly string[]) => void) {
    this.editor = editor
    this.manager = manager
    this.onLeft = onLeft
  }

  /** Takes a step back that colleagues' edits have followed. False if that is left to Yjs. */
  take(action: UndoAction, step: UndoStep, isRefused: boolean): boolean {
    const { editor, manager } = this
    const { doc } = manager
    const texts = textSteps.get(step)
    if (texts === undefined || !(isRefused || isRewritten(editor, doc, step, texts))) return false
    const reversal = texts.reverse(doc, texts)
    const flag = `${action}ing` as const
    manager.addToScope(doc.getMap(FRONT))
    manager.stopCapturing()
    manager[flag] = true
    try {
      this.record(action, step, () => doc.transact(reversal.write, manager))
    } finally {
      manager[flag] = false
      manager.stopCapturing()
    }
    const left = reversal.left()
    if (left !== null) this.onLeft(left)
    // Lets the undo buttons see the stacks, also if nothing changed.
    else editor.view.dispatch(editor.state.tr)
    return true
  }

  /** Runs the undo or redo of a step. That of a table edit is one too: it is exclusive, and has its texts. */
  record<T>(action: UndoAction, step: UndoStep, run: () => T): T {
    const { editor, manager } = this
    const texts = textSteps.get(step)
    const opposite = (): object | undefined => manager[action === 'undo' ? 'redoStack' : 'undoStack'].at(-1)
    if (texts === undefined) return run()
    const [before, last] = [snapshotOf(editor, manager.doc), opposite()]
    manager.doc.once('beforeTransaction', ({ meta }) => meta.set(EXCLUSIVE, true))
    const result = run()
    const added = opposite()
    if (added && added !== last)
      textSteps.set(added, { ...texts, before, after: snapshotOf(editor, manager.doc) })
    return result
  }
}
