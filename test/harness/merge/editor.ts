/** The product's editor without a DOM: its schema, commands, key bindings and Yjs binding. */
import { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { EditorState, type Plugin } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { initProseMirrorDoc, ySyncPlugin } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { BODY } from '#shared/text/schema.ts'
import { extensionsOf } from './clientModules.ts'

const BEHAVIOURS = [
  'starterKit',
  'sourceAttributes',
  'textAlign',
  'alignment',
  'indent',
  'pages',
  'columnAttributes',
  'writableCells',
  'uniqueID',
  'typedPlan',
  'tidyLists',
  'listKeys',
]
const session = { doc: new Y.Doc() }
const extensions = extensionsOf(session as PlanSession, '')
const create = (names: readonly string[]): Editor =>
  new Editor({
    element: null,
    content: { type: 'doc', content: [{ type: 'paragraph' }] },
    enableCoreExtensions: { delete: false },
    extensions: extensions.filter(({ type, name }) => type !== 'extension' || names.includes(name)),
  })

// Building an editor is slow, so one is bound to each document in turn.
const editor = create(BEHAVIOURS)
const { plugins } = editor.extensionManager
const bindingPatches = extensions
  .filter(({ name }) => name === 'writeBlock')
  .flatMap(({ config }) => (config.addProseMirrorPlugins as () => Plugin[])())

const view = {
  get state() {
    return editor.state
  },
  dispatch: editor.view.dispatch.bind(null),
  hasFocus: () => false,
  endOfTextblock: () => editor.state.selection.$from.parentOffset === 0,
} as unknown as EditorView
Object.defineProperty(editor, 'view', {
  value: Object.assign(view, { updateState: editor.view.updateState.bind(null) }),
})

export type Edit = (editor: Editor) => unknown

/** The document as the editor shows it. */
export const shown = (doc: Y.Doc): Node => initProseMirrorDoc(doc.getXmlFragment(BODY), editor.schema).doc

/** Opens the document in the editor and makes the edits. */
export function edit(doc: Y.Doc, ...edits: Edit[]): void {
  session.doc = doc
  const body = doc.getXmlFragment(BODY)
  const { doc: content, mapping } = initProseMirrorDoc(body, editor.schema)
  const binding = [ySyncPlugin(body, { mapping }) as Plugin, ...bindingPatches]
  view.updateState(EditorState.create({ doc: content, plugins: [...binding, ...plugins] }))
  const views = binding.map(({ spec }) => spec.view?.(view))
  editor.on('update', () => views.forEach((one) => one?.update?.(view, editor.state)))
  try {
    for (const run of edits) run(editor)
  } finally {
    editor.off('update')
    for (const one of views) one?.destroy?.()
  }
}

export function press(key: 'Enter' | 'Backspace', position: number): void {
  editor.commands.setTextSelection(position)
  plugins.some((plugin) => plugin.props.handleKeyDown?.call(plugin, view, { key } as KeyboardEvent))
}

export function type(text: string, from: number, to = from): void {
  view.dispatch(editor.state.tr.insertText(text, from, to))
}
