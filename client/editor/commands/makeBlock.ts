import type { Editor } from '@tiptap/core'
import { Fragment, type Node } from '@tiptap/pm/model'
import type { BlockId } from '#shared/plan/ids.ts'
import { beginsWithMonths } from '#shared/reading/reader/items/monthNumbers.ts'
import { markerLength } from '#shared/reading/reader/items/proseTask.ts'
import { NODES } from '#shared/text/schema.ts'

/** A copy of the list with items `from` to `to` (exclusive), or nothing if that is empty. */
const sliceList = (list: Node, from: number, to: number): Node[] => {
  const items = list.children.slice(from, to)
  return items.length === 0 ? [] : [list.copy(Fragment.from(items))]
}

/** A paragraph's leading number or bullet. The 3、 in 3、4月… is a month, not a marker. */
const leadingMarker = (text: string): string =>
  beginsWithMonths(text) ? '' : text.slice(0, markerLength(text))

/**
 * Converts a text block or list item to a goal or monthly item, keeping its id, text and number. A list is split
 * around it. Returns false if the block was deleted or converted meanwhile.
 */
export function makeBlock(editor: Editor, id: BlockId, kind: 'goal' | 'monthlyItem'): boolean {
  const { state, schema } = editor
  const type = schema.nodes[NODES[kind]]
  if (type === undefined) return false
  const transaction = state.tr
  state.doc.forEach((node, position) => {
    if (transaction.docChanged) return
    if (node.type.name === NODES.bulletList || node.type.name === NODES.orderedList) {
      const index = node.children.findIndex((item) => item.attrs['id'] === id)
      const item = node.children[index]
      const paragraph = item?.firstChild
      if (item === undefined || !paragraph?.isTextblock) return
      const block = type.create(
        { id, number: '', textAlign: paragraph.attrs['textAlign'] },
        paragraph.content,
      )
      const nested = item.children.slice(1)
      const nodes = [
        ...sliceList(node, 0, index),
        block,
        ...nested,
        ...sliceList(node, index + 1, node.childCount),
      ]
      transaction.replaceWith(position, position + node.nodeSize, nodes)
      return
    }
    const isConvertible = node.type.name === NODES.paragraph || node.type.name === NODES.heading
    if (!isConvertible || node.attrs['id'] !== id) return
    const { lead, tail, textAlign, indent, page } = node.attrs
    // A heading's number is an attribute, while a paragraph's is part of its text.
    const marker = node.type.name === NODES.paragraph ? leadingMarker(node.textContent) : ''
    const number: unknown = node.type.name === NODES.paragraph ? marker : node.attrs['number']
    transaction.delete(position + 1, position + 1 + marker.length)
    transaction.setNodeMarkup(position, type, { id, lead, tail, number, textAlign, indent, page })
  })
  if (!transaction.docChanged) return false
  editor.view.dispatch(transaction)
  return true
}
