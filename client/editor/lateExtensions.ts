import type { Editor, Extensions } from '@tiptap/core'
import { PluginKey } from '@tiptap/pm/state'
import { pluginExtension } from './pluginExtension.ts'

const key = new PluginKey('lateExtensions')

/** Marks where in the list of extensions those that load later belong. */
export const LateExtensions = pluginExtension('lateExtensions', () => ({ key }))

/**
 * Puts the extensions' plugins in the place of `LateExtensions`, if the editor has it. It
 * keeps its DOM, selection, composition and undo history.
 * They must have the default priority, and no schema, commands or storage.
 */
export function addExtensions(editor: Editor, extensions: Extensions): void {
  const { extensionManager, view } = editor
  const at = view.state.plugins.findIndex(({ spec }) => spec.key === key)
  if (at < 0) return
  const late = Object.create(extensionManager, {
    extensions: { value: extensions },
  }) as typeof extensionManager
  // Any transaction reads a cursor move that the browser has not reported yet (localCursor.ts). Drawing would undo it.
  view.dispatch(view.state.tr)
  const { state } = view
  view.updateState(state.reconfigure({ plugins: state.plugins.toSpliced(at, 1, ...late.plugins) }))
}
