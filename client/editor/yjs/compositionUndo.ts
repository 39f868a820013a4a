/** Private API: sets the undo manager's `lastChange`, and reads ProseMirror's `composition` meta. */
import { PluginKey } from '@tiptap/pm/state'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { isLocalEdit, undoManagerOf } from './binding.ts'
import { isInOneUndo } from './undo.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** The meta key with which ProseMirror marks the transactions of a composition. */
export const COMPOSITION = 'composition'

/** Whether the last local edit was part of a composition. The final one can be read after the composition has ended. */
const key = new PluginKey<boolean>('compositionUndo')

/**
 * Makes each IME composition one undo step, however long its pauses (RULES T6). Undo does not restore what a step both
 * inserted and deleted, so the letters never come back.
 */
export const CompositionUndo = pluginExtension<boolean>('compositionUndo', (editor) => {
  let hasStep = false
  let isStarting = false
  return {
    key,
    state: {
      init: () => false,
      apply: (transaction, wasComposed) =>
        isLocalEdit(transaction) && transaction.getMeta('appendedTransaction') === undefined
          ? transaction.getMeta(COMPOSITION) !== undefined
          : wasComposed,
    },
    props: {
      handleDOMEvents: {
        compositionstart: () => {
          hasStep = false
          // ProseMirror deletes a selection of several blocks before it reports the composition.
          isStarting = true
          queueMicrotask(() => (isStarting = false))
        },
      },
    },
    view: (view) => {
      const manager = undoManagerOf(view.state)
      if (manager === undefined) return {}
      // Runs just before the manager decides, by the time of its last change, whether to extend the last step.
      const group = ({ origin, changed }: Y.Transaction): void => {
        if (changed.size === 0) return
        if (origin === manager) hasStep = false
        // A command that writes to Yjs directly comes before its transaction, so the state is still the last key's.
        const wasComposed = key.getState(view.state) === true && !isInOneUndo(editor)
        const isComposed = isStarting || view.composing || wasComposed
        if (origin !== ySyncPluginKey || !isComposed) return
        manager.lastChange = hasStep ? Date.now() : 0
        hasStep = true
      }
      manager.doc.on('beforeObserverCalls', group)
      return { destroy: () => manager.doc.off('beforeObserverCalls', group) }
    },
  }
})
