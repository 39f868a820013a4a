/** The list buttons. At the top level they give the list that typing gives, and only cells and stored lists get nodes. */
import { type Command, Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { EditorState } from '@tiptap/pm/state'
import { printNumber, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { nextMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { NODES } from '#shared/text/schema.ts'
import { isListEntry, isListNode, markerOf, SUPPLIES_NUMBERS, textMarker } from './listLines.ts'
import { shownLabelOf, shownPlanOf } from '../readings/typedPlan.ts'
import { selectedBlocks } from './selectedBlocks.ts'

type ListName = typeof NODES.bulletList | typeof NODES.orderedList

const listOf = (marker: string): ListName | null =>
  marker === '' ? null : typedNumber(marker) ? NODES.orderedList : NODES.bulletList

const markerIn = (state: EditorState, node: Node | null): string =>
  node && isListNode(node) ? (markerOf(node) ?? shownLabelOf(state, node).marker) : ''

/** The kind of list that the cursor's line is in, at the top level. */
export const listAt = (state: EditorState): ListName | null =>
  state.selection.$from.depth === 1 ? listOf(markerIn(state, state.selection.$from.parent)) : null

/** A list goes on from the line above, or has the style of the line below, of the nearest list above or of the plan. */
function firstMarker(state: EditorState, name: ListName): string {
  const { doc, selection } = state
  const [first, last] = [selection.$from.index(0), selection.$to.index(0)]
  const above = markerIn(state, doc.maybeChild(first - 1))
  if (listOf(above) === name && !shownLabelOf(state, doc.child(first)).monthHeading) return nextMarker(above)
  const model = [doc.maybeChild(last + 1), ...doc.children.slice(0, first).reverse()].find(
    (node) => listOf(markerIn(state, node)) === name,
  )
  if (name === NODES.bulletList) return model ? markerIn(state, model) : '• '
  return printNumber(model ? markerIn(state, model) : shownPlanOf(state)?.front.numbering[2] || '1. ', 1)
}

export const toggleList =
  (name: ListName): Command =>
  ({ tr, editor, commands }) => {
    const { state } = editor
    const selected = selectedBlocks(tr)
    if (selected.some(({ pos }) => tr.doc.resolve(pos).depth > 0))
      return commands.toggleList(name, NODES.listItem)
    if (selected.every(({ node }) => node.type.name === NODES.heading))
      for (const { node, pos } of selected)
        tr.setNodeMarkup(pos, editor.schema.nodes[NODES.paragraph], node.attrs)
    const lines = selectedBlocks(tr).filter(
      ({ node }) => node.type.name !== NODES.heading && (node.content.size > 0 || selected.length === 1),
    )
    const isOff = lines.every(({ node }) => listOf(markerIn(state, node)) === name)
    const first = isOff ? '' : firstMarker(state, name)
    for (const { node, pos } of lines.toReversed()) {
      if (isListEntry(node)) tr.setNodeAttribute(pos, 'number', first)
      else tr.insertText(first, pos + 1, pos + 1 + textMarker(node).length)
    }
    tr.setMeta(SUPPLIES_NUMBERS, true)
    return true
  }

export const ListShortcuts = Extension.create({
  name: 'listShortcuts',
  addKeyboardShortcuts() {
    return {
      'Mod-Shift-7': () => this.editor.commands.command(toggleList(NODES.orderedList)),
      'Mod-Shift-8': () => this.editor.commands.command(toggleList(NODES.bulletList)),
    }
  },
})
