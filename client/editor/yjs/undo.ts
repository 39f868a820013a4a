/** Private API: replaces the undo manager's `stopCapturing` while a change runs. */
import type { Editor } from '@tiptap/core'
import { undoManagerOf } from './binding.ts'

const capturing = new WeakSet<Editor>()

/** Whether a command is writing now. What it writes to Yjs reaches the editor as a colleague's edit does. */
export const isInOneUndo = (editor: Editor): boolean => capturing.has(editor)

/** Runs a change as one separate undo step, however long it takes. Inside another, it is part of that step. */
export function asOneUndo(editor: Editor, change: () => void): void {
  const manager = undoManagerOf(editor.state)
  if (manager === undefined || capturing.has(editor)) {
    change()
    return
  }
  const { captureTimeout } = manager
  manager.stopCapturing()
  manager.captureTimeout = Infinity
  // y-tiptap ends the step if the cursor is set after a direct write.
  manager.stopCapturing = () => undefined
  capturing.add(editor)
  try {
    change()
  } finally {
    capturing.delete(editor)
    manager.captureTimeout = captureTimeout
    Reflect.deleteProperty(manager, 'stopCapturing')
    manager.stopCapturing()
  }
}
