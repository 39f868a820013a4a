import type { Command, Editor } from '@tiptap/core'
import type { Attrs, Node } from '@tiptap/pm/model'
import { hasSignatureLayout, SIGNATURE_LAYOUT } from '#shared/plan/blocks/layout.ts'
import { MARKS, NODES } from '#shared/text/schema.ts'
import { editorWords } from '../messages/editor.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { makeTitle } from '../commands/title.ts'
import { textMarker } from '../commands/listLines.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { selectedBlocks } from '../commands/selectedBlocks.ts'

export type BlockStyle = { label: string; type: string; level?: number; isSignature?: true }

const isSigned = ({ type, attrs }: Node): boolean =>
  type.name === NODES.paragraph && hasSignatureLayout({ align: attrs['textAlign'], indent: attrs['indent'] })

export function blockStyles(): BlockStyle[] {
  const words = messagesNow(editorWords)
  return [
    { label: words.paragraph, type: NODES.paragraph },
    ...[words.title, ...words.heading].map((label, level) => ({ label, type: NODES.heading, level })),
    { label: words.goal, type: NODES.goal },
    { label: words.monthlyItem, type: NODES.monthlyItem },
    { label: words.signature, type: NODES.paragraph, isSignature: true },
  ]
}

/** The index in `blockStyles` of the first selected block's style. */
export function currentStyle({ state }: Editor): number {
  const { parent } = state.selection.$from
  return Math.max(
    0,
    blockStyles().findIndex(
      ({ type, level, isSignature = false }) =>
        type === parent.type.name && level === parent.attrs['level'] && isSignature === isSigned(parent),
    ),
  )
}

/** Unlike TipTap's `setNode`, keeps each block's id and layout. A typed number becomes an automatic one. */
export const convertBlocks =
  (type: string, attrs: Attrs = {}): Command =>
  ({ tr, editor }) => {
    for (const { node, pos } of selectedBlocks(tr).toReversed()) {
      const isSame = node.type.name === type && node.attrs['level'] === attrs['level']
      // Headings, goals and monthly items are read only at the top level.
      if (isSame || tr.doc.resolve(pos).depth > 0) continue
      tr.delete(pos + 1, pos + 1 + textMarker(node).length)
      tr.setNodeMarkup(pos, editor.schema.nodes[type], { ...node.attrs, ...attrs, number: null })
    }
    return true
  }

/** Sets the 落款 style's layout, or takes it off the blocks that have it. */
const setSigned =
  (isOn: boolean): Command =>
  ({ tr }) => {
    for (const { node, pos } of selectedBlocks(tr)) {
      if (isSigned(node) === isOn || tr.doc.resolve(pos).depth > 0) continue
      tr.setNodeAttribute(pos, 'textAlign', isOn ? SIGNATURE_LAYOUT.align : null)
      tr.setNodeAttribute(pos, 'indent', isOn ? SIGNATURE_LAYOUT.indent : null)
    }
    return true
  }

export function setBlockStyle(editor: Editor, { type, level, isSignature }: BlockStyle): void {
  asOneUndo(editor, () => {
    for (let { depth } = editor.state.selection.$from; depth > 1; depth -= 2)
      editor.commands.liftListItem(NODES.listItem)
    editor.commands.command(setSigned(isSignature === true))
    if (level === 0) makeTitle(editor)
    else editor.commands.command(convertBlocks(type, { level }))
  })
}

/** Resets marks, alignment and indent of the selection, or of the block at the cursor. Links and block types stay. */
export const clearFormatting: Command = ({ tr, editor }) => {
  const { empty, $from, ranges } = tr.selection
  if (empty && !$from.parent.isTextblock) return false
  const spans = empty
    ? [{ from: $from.start(), to: $from.end() }]
    : ranges.map((range) => ({ from: range.$from.pos, to: range.$to.pos }))
  for (const { from, to } of spans)
    for (const name of MARKS) if (name !== 'link') tr.removeMark(from, to, editor.schema.marks[name])
  for (const { node, pos } of selectedBlocks(tr)) {
    if (!spans.some(({ from, to }) => from <= pos + 1 && to >= pos + node.nodeSize - 1)) continue
    for (const name of ['textAlign', 'indent'])
      if (node.attrs[name] !== null) tr.setNodeAttribute(pos, name, null)
  }
  tr.setStoredMarks(null)
  return true
}
