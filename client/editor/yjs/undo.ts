/** Private API: replaces the undo manager's `stopCapturing` while a change runs. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type * as Y from 'yjs'
import { FRONT } from '#shared/text/schema.ts'
import { undoManagerOf } from './binding.ts'

export type UndoSnapshot = { body: Node; front: Record<string, unknown> }

/**
 * Prepares taking a step back from its texts. After `write`, `left` names the rows that stayed because
 * a colleague has edited them, or gives null if all was taken back.
 */
export type Reverse = (doc: Y.Doc, step: TextStep) => { write: () => void; left: () => string[] | null }

/** An undo step that knows the text on both sides of it. The editor's nodes are shared, so that costs little. */
export type TextStep = { before: UndoSnapshot; after: UndoSnapshot; reverse: Reverse }

/** By the undo manager's own steps. */
export const textSteps = new WeakMap<object, TextStep>()

export const snapshotOf = ({ state }: Editor, doc: Y.Doc): UndoSnapshot => ({
  body: state.doc,
  front: doc.getMap(FRONT).toJSON(),
})

const capturing = new WeakMap<Editor, { reverse: Reverse | undefined }>()

/** Whether a command is writing now. What it writes to Yjs reaches the editor as a colleague's edit does. */
export const isInOneUndo = (editor: Editor): boolean => capturing.has(editor)

/**
 * Runs a change as one separate undo step, however long it takes. Inside another, it is part of that step.
 * `reverse` takes the whole step back once colleagues have rewritten its words.
 */
export function asOneUndo(editor: Editor, change: () => void, reverse?: Reverse): void {
  const [manager, outer] = [undoManagerOf(editor.state), capturing.get(editor)]
  if (outer) outer.reverse ??= reverse
  if (manager === undefined || outer) {
    change()
    return
  }
  const { captureTimeout, doc } = manager
  const [own, before, lastStep] = [{ reverse }, snapshotOf(editor, doc), manager.undoStack.at(-1)]
  manager.stopCapturing()
  manager.captureTimeout = Infinity
  // y-tiptap ends the step if the cursor is set after a direct write.
  manager.stopCapturing = () => undefined
  capturing.set(editor, own)
  try {
    change()
  } finally {
    capturing.delete(editor)
    manager.captureTimeout = captureTimeout
    Reflect.deleteProperty(manager, 'stopCapturing')
    manager.stopCapturing()
  }
  const step = manager.undoStack.at(-1)
  if (own.reverse && step && step !== lastStep)
    textSteps.set(step, { before, after: snapshotOf(editor, doc), reverse: own.reverse })
}

/** Runs a change that she cannot see as a part of her last undo step. On its own, Ctrl+Z would seem to do nothing. */
export function inLastUndo(editor: Editor, change: () => void): void {
  const manager = undoManagerOf(editor.state)
  if (isInOneUndo(editor)) return change()
  asOneUndo(editor, () => {
    if (manager) manager.lastChange = Date.now()
    change()
  })
}
