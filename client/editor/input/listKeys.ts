/** Enter, Backspace and Delete in lists and headings. What a typed line is, the reader decides (lineReading.ts). */
import { type Editor, Extension, InputRule } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker, nextMarker, paragraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import { NODES } from '#shared/text/schema.ts'
import { shownLabelOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { markdownHeading, NUMBER_SIGNS } from '../schema/nodes.ts'
import {
  isListEntry,
  isListNode,
  isParagraph,
  insertAbove,
  lineLike,
  markerOf,
  textMarker,
} from '../commands/listLines.ts'
import { afterBrackets } from './brackets.ts'
import { followIds, forgetReadLines, newLinesOf, trackLine } from './newLines.ts'
import { singlesOf } from './tidyLists.ts'

/** Whether the next block is another line of the same list, under the same month heading. */
const continuesList = (node: Node, next: Node | null): boolean =>
  isListNode(next) && next?.attrs['months'] === node.attrs['months'] && !next?.attrs['monthHeading']

/** Replaces the goal or item at the cursor with other text. The heading of a month that is left empty stays as a line. */
function leaveList(tr: Transaction, nodes: readonly Node[]): void {
  const { $from } = tr.selection
  const { parent: node, doc } = $from
  const { schema } = node.type
  const month = String(node.attrs['monthHeading'] ?? '').trim()
  const heading =
    month === '' || continuesList(node, doc.maybeChild($from.index(0) + 1))
      ? []
      : [schema.node(NODES.paragraph, { id: newBlockId() }, schema.text(month))]
  const start = $from.before()
  tr.replaceWith(start, $from.after(), [...heading, ...nodes]).setNodeAttribute(
    start,
    'page',
    node.attrs['page'],
  )
  tr.setSelection(
    TextSelection.create(tr.doc, start + (heading[0]?.nodeSize ?? 0) + (nodes.length > 0 ? 1 : -1)),
  )
}

/** Enter in a line of a list. Returns the line that it starts, or null if it ends the list. */
function splitListLine(tr: Transaction): Node | null {
  const { $from } = tr.selection
  const { parent: node, parentOffset, pos } = $from
  const [marker, skip] = [markerOf(node), textMarker(node).length]
  const { id, lead, tail } = node.attrs
  if (node.content.size === skip) {
    leaveList(tr, [node.type.schema.node(NODES.paragraph, { id, lead, tail })])
    return null
  }
  if (parentOffset <= skip) {
    const line = lineLike(node, marker)
    insertAbove(tr, $from.before(), [line])
    return line
  }
  const words = node.content.cut(parentOffset)
  // Splitting "1、… 2、…" needs no new number.
  const hasNumber = isParagraph(node) && paragraphNumber(words.textBetween(0, words.size))
  const line = lineLike(node, hasNumber ? '' : marker && nextMarker(marker), words)
  tr.delete(pos, $from.end()).insert(pos + 1, line)
  tr.setSelection(TextSelection.create(tr.doc, pos + 2 + line.content.size - words.size))
  return line
}

/** Enter at the top level. A list goes on, and the words behind the cursor in a heading become a paragraph. */
export function endLineOnEnter(editor: Editor): boolean {
  const { empty, $head } = editor.state.selection
  const end = empty && $head.parent.isTextblock ? afterBrackets($head) : $head.pos
  if (end !== $head.pos) editor.commands.setTextSelection(end)
  const { tr, selection, schema } = editor.state
  if (!(selection instanceof TextSelection) || selection.$from.depth !== 1 || selection.$to.depth !== 1)
    return false
  const { $from } = tr.deleteSelection().selection
  const { parent, parentOffset, pos } = $from
  const isLast = !continuesList(parent, tr.doc.maybeChild($from.index(0) + 1))
  if (markerOf(parent) === null && !shownLabelOf(editor.state, parent).marker)
    singlesOf(schema).add(parent.attrs['id'])
  let line: Node | null = null
  if (isListNode(parent)) line = splitListLine(tr)
  else if (parentOffset > 0 && !isParagraph(parent) && parentOffset < $from.parent.content.size)
    tr.split(pos, 1, [{ type: schema.node(NODES.paragraph).type, attrs: { id: newBlockId() } }])
  else return isParagraph(parent) && pos === $from.end() && endParagraph(editor)
  editor.view.dispatch(tr.scrollIntoView())
  const id: unknown = (line ?? tr.selection.$from.parent).attrs['id']
  const node = editor.state.doc.children.find(({ attrs }) => attrs['id'] === id) ?? parent
  const isEmpty = node.content.size === textMarker(node).length
  const keepsKind = line !== null && !(isLast && isEmpty && node === editor.state.selection.$from.parent)
  if (keepsKind) forgetReadLines(editor)
  const supplied = shownLabelOf(editor.state, node).marker
  newLinesOf(editor).set(id, {
    node,
    state: isEmpty ? 'empty' : 'typed',
    supplied,
    endsList: !line && isEmpty,
    keepsKind,
  })
  return true
}

function endParagraph(editor: Editor): true {
  const endsList = editor.state.selection.$from.parent.content.size === 0
  editor.commands.splitBlock()
  const node = editor.state.selection.$from.parent
  newLinesOf(editor).set(node.attrs['id'], { node, state: 'empty', supplied: '', endsList })
  return true
}

/** Backspace at the start of a line of a list, or Delete at the end of the line above it. */
function joinLines(editor: Editor, isBackspace: boolean): boolean {
  const { state, view } = editor
  const { tr, doc, selection } = state
  const { $from, empty } = selection
  if (!empty || $from.depth !== 1) return false
  const start = isBackspace ? $from.before() : $from.after()
  const { nodeBefore: above, nodeAfter: node } = doc.resolve(start)
  if (!node || !isListNode(node)) return false
  const skip = textMarker(node).length
  if (isBackspace ? $from.parentOffset > 0 && $from.parentOffset !== skip : $from.pos < $from.end())
    return false
  // An empty line above goes, as anywhere.
  if (above?.isTextblock && above.content.size === 0 && !isListEntry(above) && $from.parentOffset === 0)
    return false
  const { marker, monthHeading } = shownLabelOf(state, node)
  const isAboveEmpty = above !== null && isListNode(above) && above.content.size === textMarker(above).length
  if (monthHeading && isBackspace && node.content.size === 0) {
    if (continuesList(node, doc.maybeChild($from.index(0) + 1))) tr.delete(start, $from.after())
    else if (node.attrs['monthHeading']) leaveList(tr, [])
    else return false
  } else if (isAboveEmpty && !(monthHeading && isBackspace)) tr.delete(start - above.nodeSize, start)
  // Words never pass a month's heading.
  else if (monthHeading) return true
  else if (isListNode(above) || (!isBackspace && above?.isTextblock)) tr.delete(start - 1, start + 1 + skip)
  else if (skip > 0) tr.delete(start + 1, start + 1 + skip)
  else if (marker && node.content.size > 0) tr.setNodeAttribute(start, 'number', '')
  else return false
  view.dispatch(tr.scrollIntoView())
  return true
}

/** Turns a goal or item into a heading when ## is typed at its start. */
const headingRule = (editor: Editor): InputRule =>
  new InputRule({
    find: NUMBER_SIGNS,
    handler: ({ state, range, match }) => {
      const { depth, parent: node } = state.selection.$from
      if (depth !== 1 || !isListEntry(node)) return null
      const { id, lead, tail } = node.attrs
      const words = node.content.cut(range.to - range.from)
      leaveList(state.tr, [
        editor.schema.node(NODES.heading, { id, lead, tail, ...markdownHeading(match[0]) }, words),
      ])
      return undefined
    },
  })

/** In a new line, a number or dash that she types replaces the one that Enter supplied. */
const markerRule = (editor: Editor): InputRule =>
  new InputRule({
    // A match is costly, since the editor then prepares all its commands.
    find: (text) =>
      /^.{1,40}$/u.test(text) &&
      newLinesOf(editor).get(editor.state.selection.$from.parent.attrs['id'])?.supplied
        ? { index: 0, text }
        : null,
    handler: ({ state, range, match: [text] }) => {
      const $from = state.doc.resolve(range.from)
      const line = newLinesOf(editor).get($from.parent.attrs['id'])
      if (!line?.supplied || line.state === 'read') return null
      const skip = isParagraph($from.parent) ? line.supplied.length : 0
      const words = text.slice(skip)
      const number = typedNumber(words)
      // 2. may be the start of 2.5公里.
      if (!(number || listMarker(words) || (skip > 0 && /^#[# ]/u.test(words))) || /^\d+[.:]$/u.test(words))
        return null
      const { tr } = state
      tr.insertText(text.slice(range.to - range.from), range.to).delete(range.from, range.from + skip)
      if (skip === 0) tr.setNodeAttribute($from.before(), 'number', '')
      Object.assign(line, { supplied: '', state: 'typed' })
      return undefined
    },
  })

export const ListKeys = Extension.create({
  name: 'listKeys',
  onTransaction({ transaction, appendedTransactions }) {
    trackLine(this.editor, transaction)
    for (const appended of appendedTransactions) followIds(this.editor, appended)
  },
  addInputRules() {
    return [headingRule(this.editor), markerRule(this.editor)]
  },
  addKeyboardShortcuts() {
    const { editor } = this
    return {
      Enter: () => endLineOnEnter(editor),
      Backspace: () => joinLines(editor, true),
      Delete: () => joinLines(editor, false),
    }
  },
})
