/** Cut and paste within one `HeadlessEditor`, as the page does them without the clipboard's HTML. */
import { Fragment, type Node, Slice } from '@tiptap/pm/model'
import { pasteFragment } from './clientModules.ts'
import type { HeadlessEditor } from './headlessEditor.ts'

/** Pasted blocks get new ids. */
const withoutIds = (nodes: readonly Node[]): Node[] =>
  nodes.map((node) =>
    node.isText ? node : node.type.create({ ...node.attrs, id: null }, withoutIds(node.children), node.marks),
  )

/** Cuts the selection. */
export function cut({ editor }: HeadlessEditor): Slice {
  const { content, openStart, openEnd } = editor.state.selection.content()
  editor.view.dispatch(editor.state.tr.deleteSelection())
  return new Slice(Fragment.from(withoutIds(content.content)), openStart, openEnd)
}

export function paste({ editor }: HeadlessEditor, slice: Slice): void {
  if (!pasteFragment(editor, slice.content.content, { isOwn: true, isStructured: false }))
    editor.view.dispatch(editor.state.tr.replaceSelection(slice))
}
