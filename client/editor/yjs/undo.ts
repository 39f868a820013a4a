import type { Editor } from '@tiptap/core'
import { undoManagerOf } from './binding.ts'

const capturing = new WeakSet<Editor>()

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
  capturing.add(editor)
  try {
    change()
  } finally {
    capturing.delete(editor)
    manager.captureTimeout = captureTimeout
    manager.stopCapturing()
  }
}
