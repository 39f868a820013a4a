/** Pastes lines into a list of goals or items. It needs no reader, so it loads with the editor. */
import type { Editor } from '@tiptap/core'
import { type Attrs, Fragment, type Node } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import { listMarker } from '#shared/plan/paragraphNumbers.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from '../commands/replaceText.ts'
import { newBlockId } from '../schema/ids.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** `isListed` if it had a number or bullet, which `content` no longer has. `attrs` are those of a copied entry. */
type Line = { content: Fragment; isListed: boolean; attrs?: Attrs }

export function linesOf(nodes: readonly Node[], isInList = false): Line[] {
  return nodes.flatMap((node) => {
    if (!node.isTextblock) return linesOf(node.children, isInList || node.type.name === NODES.listItem)
    const text = inlineText(node)
    const marker = listMarker(text)
    const start = text.length - text.slice(marker.length).trimStart().length
    const isListed = isInList || marker !== '' || Boolean(node.attrs['number'])
    return start === text.length ? [] : { content: node.content.cut(start), isListed }
  })
}

export const isListEntry = ({ type }: Node): boolean =>
  type.name === NODES.goal || type.name === NODES.monthlyItem

/** Sections, months, tables and pictures bring their own structure. Levels 3 and 4 are numbered like a list. */
const isStructure = ({ type, attrs }: Node): boolean =>
  type.name === NODES.heading
    ? Number(attrs['level']) < 3
    : [NODES.table, NODES.monthlyItem, NODES.image].some((name) => name === type.name)

/** Whether these nodes would continue the list of goals or items at the cursor. */
export const continuesList = ({ state: { selection } }: Editor, nodes: readonly Node[]): boolean =>
  selection.$from.depth === 1 && isListEntry(selection.$from.parent) && !nodes.some(isStructure)

/** Makes each line a goal or item like the one at the cursor. Numbered lines never split its text. */
export function insertEntries(tr: Transaction, lines: readonly Line[]): void {
  const { $from } = tr.deleteSelection().selection
  const { parent, parentOffset } = $from
  const contents = lines.map(({ content }) => content)
  const entry = (content: Fragment, attrs: Attrs = {}): Node =>
    parent.type.create({ ...attrs, id: newBlockId(), months: parent.attrs['months'] }, content)
  const isWhole = parent.childCount > 0 && lines[0]?.isListed === true
  const rest = isWhole ? Fragment.empty : parent.content.cut(parentOffset)
  const [first = Fragment.empty, ...others] = isWhole ? [Fragment.empty, ...contents] : contents
  const entries = others.map((content, index) =>
    entry(
      index === others.length - 1 ? content.append(rest) : content,
      lines.at(index - others.length)?.attrs,
    ),
  )
  const end = $from.after() + Fragment.from(entries).size - 1
  tr.insert($from.after(), entries).replaceWith($from.end() - rest.size, $from.end(), first)
  tr.setSelection(TextSelection.create(tr.doc, end + first.size - 2 * rest.size))
}

export function dispatch(editor: Editor, change: (tr: Transaction) => void): true {
  const { tr } = editor.state
  change(tr)
  asOneUndo(editor, () => editor.view.dispatch(tr.scrollIntoView()))
  return true
}

/** Returns false unless the nodes are several lines that continue the list at the cursor. */
export function pasteEntries(editor: Editor, nodes: readonly Node[]): boolean {
  const { $from, $to } = editor.state.selection
  if (!$from.sameParent($to) || !continuesList(editor, nodes)) return false
  const lines = linesOf(nodes)
  return lines.length > 1 && dispatch(editor, (tr) => insertEntries(tr, lines))
}
