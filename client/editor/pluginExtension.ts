import { type Editor, Extension } from '@tiptap/core'
import { Plugin, type PluginSpec } from '@tiptap/pm/state'

/** An extension that is one ProseMirror plugin, with the default priority. `specFor` runs for each editor. */
export const pluginExtension = <State>(
  name: string,
  specFor: (editor: Editor) => PluginSpec<State>,
): Extension =>
  Extension.create({
    name,
    addProseMirrorPlugins() {
      return [new Plugin(specFor(this.editor))]
    },
  })
