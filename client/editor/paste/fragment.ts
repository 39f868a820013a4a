/** Pastes a few words, lines or cells so that they fit the block at the cursor, and leave its text whole. */
import type { Editor } from '@tiptap/core'
import { type Attrs, Fragment, type Node, Slice } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { itemMonths, withMonths } from '../commands/months.ts'
import { isItem, isListEntry, isListNode, isParagraph, PLACE, textMarker } from '../commands/listLines.ts'
import { newBlockId } from '../schema/ids.ts'
import { noteReworded } from './cutLines.ts'
import { dispatch, insertLines, type PastedLine, pastedLinesOf, pasteEntries } from './entries.ts'
import { insertNodes } from './insertBlocks.ts'

type Origin = {
  /** The content was copied in this editor, so it keeps its block types, except in a list of goals or items. */
  isOwn: boolean
  /** The content is a list, heading or table, which the usual paste would wrap around the cursor. */
  isStructured: boolean
}

const textBlocksOf = (nodes: readonly Node[]): Node[] =>
  nodes.flatMap((node) =>
    node.isTextblock ? (node.childCount > 0 ? node : []) : textBlocksOf(node.children),
  )

const isTable = (node: Node | undefined): boolean => node?.type.name === NODES.table

const NO_PLACE: Attrs = Object.fromEntries([...PLACE, 'tail'].map((name) => [name, null]))

/** A copied goal or item keeps its kind and its corrections, unless it joins entries of the other kind. */
function entryBeside(host: Node, node: Node): Node | undefined {
  if (!isListEntry(node) || (isListEntry(host) && node.type !== host.type)) return undefined
  const isSameMonth = node.attrs['months'] === host.attrs['months']
  const { type, attrs, content } = isSameMonth ? node : withMonths(node, itemMonths(host))
  return type.create({ ...attrs, ...NO_PLACE, id: newBlockId() }, content)
}

/** Whether a month was cut with its heading: nothing of it is left. `start` is the first of the cut nodes. */
function isCutMonth(doc: Node, first: Node, start: Node | undefined): boolean {
  const { months, monthHeading } = first.attrs
  const heading = String(monthHeading ?? '').trim()
  return (
    isItem(first) &&
    (heading !== '' || start?.attrs['months'] !== months) &&
    doc.children.every(
      ({ attrs, textContent }) => attrs['months'] !== months && (!heading || textContent !== heading),
    )
  )
}

/** Lines of one list that were copied in this editor join the list at the cursor. Whole months of several tasks stay months. */
function pasteOwnLines(editor: Editor, nodes: readonly Node[], tr: Transaction): boolean {
  const { doc, selection } = tr
  const { parent, depth } = selection.$from
  // A selection of whole lines ends at the start of the next one, or begins at the end of the one before.
  const isLineEnd = (node: Node, index: number): boolean =>
    node.isTextblock && node.childCount === 0 && (index === 0 || index === nodes.length - 1)
  const copied = nodes.filter((node, index) => !isLineEnd(node, index))
  const [first] = copied
  if (depth !== 1 || first === undefined || !isListNode(parent)) return false
  const isWhole = copied.length < nodes.length
  const hasMonths = new Set(copied.filter(isItem).map(({ attrs }) => attrs['months'] as unknown)).size > 1
  if (isItem(parent) && ((isWhole && hasMonths) || (copied.length > 1 && isCutMonth(doc, first, nodes[0]))))
    return dispatch(editor, () => insertNodes(tr, copied), tr)
  const isLine = (node: Node): boolean =>
    isParagraph(node) || (isListEntry(node) && (!isItem(node) || isListEntry(parent)))
  if (hasMonths || !copied.every(isLine)) return false
  const lines = copied.flatMap((node): PastedLine[] => {
    const entry = entryBeside(parent, node)
    if (entry) noteReworded(tr, node, entry)
    return entry ? [{ content: entry.content, entry }] : pastedLinesOf([node])
  })
  if (isWhole || lines.length > 1)
    return dispatch(editor, () => insertLines(tr, lines, isWhole || undefined), tr)
  if (parent.childCount === 0 && lines[0]?.entry) return dispatch(editor, () => insertLines(tr, lines), tr)
  return pasteLine(editor, lines[0]?.entry ?? first, isListEntry(first), tr)
}

/** The only line of the pasted nodes, if they have one line and are no table of several cells. */
function onlyLineOf(nodes: readonly Node[]): Node | undefined {
  const lines = textBlocksOf(nodes)
  const cellCount = nodes.flatMap(({ children }) => children.flatMap((row) => row.children)).length
  return lines.length === 1 && (!nodes.some(isTable) || cellCount === 1) ? lines[0] : undefined
}

/** One line is pasted as words, without the list, heading or cell that held it. */
function pasteLine(editor: Editor, line: Node, isStructured: boolean, tr = editor.state.tr): boolean {
  const { $from } = tr.selection
  // At the start of an entry or list item, the pasted number would be printed beside its own.
  const isLabelled =
    $from.parentOffset === textMarker($from.parent).length &&
    (isListNode($from.parent) || $from.node(-1).type.name === NODES.listItem)
  if (!isStructured && !isLabelled) return false
  const content = isLabelled ? (pastedLinesOf([line])[0]?.content ?? line.content) : line.content
  return dispatch(editor, () => tr.replaceSelection(new Slice(content, 0, 0)), tr)
}

/** Several lines become entries of the list at the cursor, or else stay whole blocks where merging would harm them. */
function pasteLines(editor: Editor, nodes: readonly Node[], { isOwn, isStructured }: Origin): boolean {
  const { parent, depth } = editor.state.selection.$from
  // The usual paste would pull the text behind the cursor into the last cell, or the first cell out of its table.
  const hasTableAtEdge = isTable(nodes[0]) || isTable(nodes.at(-1))
  if (depth !== 1) {
    if (!hasTableAtEdge || nodes.length === 1) return false
    return dispatch(editor, (tr) => tr.replaceSelection(new Slice(Fragment.from(nodes), 0, 0)))
  }
  if (pasteEntries(editor, nodes)) return true
  const splitsEntry = nodes.some(isTable) && parent.type.name !== NODES.paragraph
  const isBlocks = hasTableAtEdge || splitsEntry || (isStructured && !isOwn)
  return isBlocks && dispatch(editor, (tr) => insertNodes(tr, nodes))
}

/** Lines that are dragged as words to `target` land as if they were pasted there. False leaves it to ProseMirror. */
export function dropLines(editor: Editor, nodes: readonly Node[], target: number, isMove: boolean): boolean {
  const { selection, tr } = editor.state
  if (!(selection instanceof TextSelection) || (target >= selection.from && target <= selection.to))
    return false
  if (isMove) tr.deleteSelection()
  tr.setSelection(TextSelection.near(tr.doc.resolve(tr.mapping.map(target)))).setMeta('uiEvent', 'drop')
  return !nodes.some(isTable) && pasteOwnLines(editor, nodes, tr)
}

/** Pastes the nodes, or returns false if ProseMirror's usual paste is right for them. */
export function pasteFragment(editor: Editor, nodes: readonly Node[], origin: Origin): boolean {
  const { selection, tr } = editor.state
  const isInOneBlock = selection instanceof TextSelection && selection.$from.sameParent(selection.$to)
  if (!isInOneBlock || nodes.length === 0) return false
  if (origin.isOwn && !nodes.some(isTable)) return pasteOwnLines(editor, nodes, tr)
  const line = onlyLineOf(nodes)
  return line ? pasteLine(editor, line, origin.isStructured) : pasteLines(editor, nodes, origin)
}
