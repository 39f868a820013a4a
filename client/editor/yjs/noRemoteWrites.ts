/** Private API: the binding must hold `mux` while it dispatches a change from Yjs. */
import type { EditorState } from '@tiptap/pm/state'
import { bindingOf, isLocalEdit } from './binding.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** The binding holds its mutex while it brings a change from Yjs into the editor. */
function isSyncing(state: EditorState): boolean {
  let isHeld = false
  bindingOf(state)?.mux(
    () => undefined,
    () => void (isHeld = true),
  )
  return isHeld
}

/**
 * Drops each edit that a plugin or listener makes in response to a change from Yjs, such as a link or a table's repair
 * (RULES T3). Every device that watches would write it, a reader's too.
 */
export const NoRemoteWrites = pluginExtension('noRemoteWrites', () => ({
  filterTransaction: (transaction, state) => !isLocalEdit(transaction) || !isSyncing(state),
}))
