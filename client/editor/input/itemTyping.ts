import { type Editor, Extension, InputRule } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { typedNumber } from '#shared/plan/numbering.ts'
import { listMarker, nextMarker } from '#shared/plan/paragraphNumbers.ts'
import { NODES } from '#shared/text/schema.ts'
import { isListEntry } from '../paste/entries.ts'
import { labelledTextOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { markdownHeading, NUMBER_SIGNS } from '../schema/nodes.ts'
import { isParagraph, newLinesOf, trackLine } from './newLines.ts'
import { continueList } from './numberedParagraphs.ts'

const isItem = (node: Node | null): boolean => node?.type.name === NODES.monthlyItem

/** Whether the next block is under the same month heading. */
const continuesRun = (item: Node, next: Node | null): boolean =>
  isItem(next) && next?.attrs['months'] === item.attrs['months'] && next?.attrs['monthHeading'] === null

/** The current top-level block, if the cursor is at its end. */
export function lineEndingAtCursor(editor: Editor): { node: Node; start: number; next: Node | null } | null {
  const { doc, selection } = editor.state
  const { $from, empty } = selection
  if (!empty || $from.depth !== 1 || $from.parentOffset !== $from.parent.content.size) return null
  return { node: $from.parent, start: $from.before(1), next: doc.maybeChild($from.index(0) + 1) }
}

/** Replaces a block and moves the cursor to the end of the replacement. */
function replaceBlock(
  editor: Editor,
  start: number,
  old: Node,
  nodes: readonly Node[],
  tr = editor.state.tr,
): void {
  tr.replaceWith(start, start + old.nodeSize, nodes)
  if (old.attrs['page']) tr.setNodeAttribute(start, 'page', old.attrs['page'])
  const end = start + nodes.reduce((sum, node) => sum + node.nodeSize, 0)
  editor.view.dispatch(tr.setSelection(TextSelection.create(tr.doc, end - 1)).scrollIntoView())
}

/** The item's typed month heading as a paragraph, if it has one. */
function headingLine(editor: Editor, item: Node): Node[] {
  const heading: unknown = item.attrs['monthHeading']
  const text = typeof heading === 'string' ? heading.trim() : ''
  const { schema } = editor
  return text === '' ? [] : [schema.node(NODES.paragraph, { id: newBlockId() }, schema.text(text))]
}

/** Continues a dash or no number anywhere, and an explicit number at the end of a run. Null is automatic. */
function nextNumber(node: Node, next: Node | null): string | null {
  const own = node.attrs['number'] as string | null
  const isLast = isItem(node) ? !continuesRun(node, next) : next?.type !== node.type
  return own !== null && (isLast || typedNumber(own) === null) ? nextMarker(own) : null
}

/** Enter after a goal or item starts the next one, in the same month. */
function beginNext(
  editor: Editor,
  { node, start, next }: { node: Node; start: number; next: Node | null },
): void {
  const attributes = { id: newBlockId(), number: nextNumber(node, next) }
  const months = isItem(node) ? { months: node.attrs['months'] as string } : {}
  const { tr } = editor.state
  const after = start + node.nodeSize
  tr.insert(after, node.type.create({ ...attributes, ...months }))
  editor.view.dispatch(tr.setSelection(TextSelection.create(tr.doc, after + 1)).scrollIntoView())
}

/** Converts an empty goal or item to a paragraph and keeps its month heading's text. */
function exitList(
  editor: Editor,
  { node, start, next }: { node: Node; start: number; next: Node | null },
  isBackspace: boolean,
): void {
  const { id, lead, tail, monthHeading } = node.attrs
  const line = editor.schema.node(NODES.paragraph, { id, lead, tail })
  if (continuesRun(node, next)) {
    const { tr } = editor.state
    replaceBlock(
      editor,
      start,
      node,
      [line],
      tr.setNodeAttribute(start + node.nodeSize, 'monthHeading', monthHeading),
    )
    return
  }
  const heading = isItem(node) ? headingLine(editor, node) : []
  replaceBlock(editor, start, node, isBackspace && heading.length > 0 ? heading : [...heading, line])
}

/** Turns a goal or item into a heading when ## is typed at its start. Its month keeps its heading. */
const headingRule = (editor: Editor): InputRule =>
  new InputRule({
    find: NUMBER_SIGNS,
    handler: ({ state, range, match }) => {
      const $from = state.doc.resolve(range.from)
      const node = $from.parent
      if ($from.depth !== 1 || !isListEntry(node)) return null
      const start = $from.before(1)
      const { id, lead, tail } = node.attrs
      const heading = editor.schema.node(
        NODES.heading,
        { id, lead, tail, ...markdownHeading(match[0]) },
        node.content.cut(range.to - start - 1),
      )
      const next = state.doc.maybeChild($from.index(0) + 1)
      const keepsMonth = isItem(node) && !continuesRun(node, next)
      const nodes = [...(keepsMonth ? headingLine(editor, node) : []), heading]
      const { tr } = state
      if (isItem(node) && continuesRun(node, next))
        tr.setNodeAttribute(start + node.nodeSize, 'monthHeading', node.attrs['monthHeading'])
      tr.replaceWith(start, start + node.nodeSize, nodes).setNodeAttribute(start, 'page', node.attrs['page'])
      const before = nodes.length > 1 ? (nodes[0]?.nodeSize ?? 0) : 0
      tr.setSelection(TextSelection.create(tr.doc, start + before + 1))
      return undefined
    },
  })

/** In a new line, a number or dash that she types replaces the one that Enter supplied. */
const markerRule = (editor: Editor): InputRule =>
  new InputRule({
    find: /^.{1,40}$/u,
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

/** Enter at the end of a line starts another like it. On an empty entry of a list, it ends the list. */
export function endLine(editor: Editor): boolean {
  const line = lineEndingAtCursor(editor)
  if (line === null || !(isListEntry(line.node) || isParagraph(line.node))) return false
  if (isParagraph(line.node))
    editor.commands.first(({ commands }) => [continueList, () => commands.splitBlock()])
  else if (line.node.content.size === 0) exitList(editor, line, false)
  else beginNext(editor, line)
  const node = editor.state.selection.$from.parent
  const id: unknown = node.attrs['id']
  const { blocks = [], labels = [] } = labelledTextOf(editor.state) ?? {}
  const supplied = labels[blocks.findIndex((block) => block.id === id)]?.number || node.textContent
  const endsList = id === line.node.attrs['id'] || line.node.content.size === 0
  newLinesOf(editor).set(id, { node, state: 'empty', supplied, endsList })
  return true
}

/** The keys of lists. What a typed line is, the reader decides (lineReading.ts). */
export const ItemTyping = Extension.create({
  name: 'itemTyping',
  onTransaction({ transaction }) {
    trackLine(this.editor, transaction)
  },
  addInputRules() {
    return [headingRule(this.editor), markerRule(this.editor)]
  },
  addKeyboardShortcuts() {
    const { editor } = this
    return {
      Enter: () => endLine(editor),
      Backspace: () => {
        const line = lineEndingAtCursor(editor)
        if (line === null || !isItem(line.node) || line.node.content.size > 0) return false
        if (headingLine(editor, line.node).length === 0) return false
        exitList(editor, line, true)
        return true
      },
    }
  },
})
