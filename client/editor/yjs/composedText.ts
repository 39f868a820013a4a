import type { EditorView } from '@tiptap/pm/view'
import * as Y from 'yjs'
import { sharedEnd, sharedStart } from '#shared/text/findQuote.ts'
import { itemsOf, textOf } from './items.ts'

/**
 * Copies a colleague's edit of `block` into the DOM text node that holds the composition. `replaceData` keeps the
 * browser's composition range, and ProseMirror leaves a node alone that already has the right text.
 * False if the edit touches the composed text or is not one plain replacement, or if that text is formatted.
 */
export function patchComposedText(view: EditorView, block: Y.XmlElement, composed: string): boolean {
  const selection = view.dom.ownerDocument.getSelection()
  const node = selection?.focusNode
  if (selection === null || !(node instanceof Text)) return false
  const { $head } = view.state.selection
  // ProseMirror may rebuild a mark's element when the text beside it changes.
  if (($head.nodeBefore?.marks.length ?? 0) > 0) return false
  const before = $head.parent.textBetween(0, $head.parent.content.size, undefined, '\n')
  const after = block
    .toArray()
    .map((child) =>
      child instanceof Y.XmlText
        ? [...itemsOf(child)].map((item) => (item.deleted ? '' : textOf(item))).join('')
        : '\n',
    )
    .join('')
  const nodeStart = view.posAtDOM(node, 0) - $head.start()
  const composedAt = selection.focusOffset - composed.length
  if (before === after || !before.startsWith(node.data, nodeStart)) return false
  if (composedAt < 0 || !node.data.startsWith(composed, composedAt)) return false

  const prefix = sharedStart(before, after)
  const suffix = sharedEnd(before.slice(prefix), after.slice(prefix))
  const [from, to] = [prefix - nodeStart, before.length - suffix - nodeStart]
  if (to <= 0 || from >= node.length) return true
  if (from < 0 || to > node.length || (to >= composedAt && from <= selection.focusOffset)) return false
  node.replaceData(from, to - from, after.slice(prefix, after.length - suffix))
  return true
}
