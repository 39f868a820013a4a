/** Pastes a few words, lines or cells so that they fit the block at the cursor, and leave its text whole. */
import type { Editor } from '@tiptap/core'
import { type Attrs, Fragment, type Node, Slice } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { monthsOf, withMonths } from '../commands/months.ts'
import { newBlockId } from '../schema/ids.ts'
import { dispatch, insertEntries, isListEntry, linesOf, pasteEntries } from './entries.ts'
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

/** The attributes that belong to an entry's place in its list, and not to its words. */
const PLACE = ['monthHeading', 'number', 'page', 'lead'] as const
const NO_PLACE: Attrs = Object.fromEntries(PLACE.map((name) => [name, null]))

/** Whether copied nodes are goals, or items of one month. Several months bring their own structure. */
const isOneList = (nodes: readonly Node[]): boolean =>
  nodes.length > 0 &&
  nodes.every((node) => isListEntry(node) && node.attrs['months'] === nodes[0]?.attrs['months'])

/** A copied goal or item as an entry of the list that `host` is in. One of the same kind keeps its corrections. */
function entryLike(host: Node, node: Node): Node {
  const { months } = host.attrs
  if (node.type !== host.type) return host.type.create({ id: newBlockId(), months }, node.content)
  const { attrs, content } = node.attrs['months'] === months ? node : withMonths(node, monthsOf(host))
  return host.type.create({ ...attrs, ...NO_PLACE, tail: null, id: newBlockId() }, content)
}

/** Pastes copied goals or items into the list at the cursor. `isWhole` if the copy includes a line end beside them. */
function insertCopiedEntries(tr: Transaction, nodes: readonly Node[], isWhole: boolean): void {
  const { $from } = tr.deleteSelection().selection
  const { parent } = $from
  const entries = nodes.map((node) => entryLike(parent, node))
  const isEmpty = parent.childCount === 0
  if (isEmpty || (isWhole && $from.parentOffset === 0)) {
    // The first pasted entry takes over the number and month heading of the entry that it replaces or pushes down.
    const start = $from.before()
    if (!isEmpty) for (const name of PLACE) if (name in parent.attrs) tr.setNodeAttribute(start, name, null)
    tr.replaceWith(start, isEmpty ? $from.after() : start, entries)
    for (const name of isEmpty ? [...PLACE, 'id', 'tail'] : PLACE)
      if (name in parent.attrs) tr.setNodeAttribute(start, name, parent.attrs[name])
    tr.setSelection(TextSelection.create(tr.doc, start + Fragment.from(entries).size - 1))
  } else if (isWhole || entries.length > 1)
    insertEntries(
      tr,
      entries.map(({ content, attrs }) => ({ content, attrs, isListed: isWhole })),
    )
  else tr.replaceSelection(new Slice(entries[0]?.content ?? Fragment.empty, 0, 0))
}

const isTable = (node: Node | undefined): boolean => node?.type.name === NODES.table

/** Goals or items that were copied in this editor join the list at the cursor. */
function pasteOwnEntries(editor: Editor, nodes: readonly Node[]): boolean {
  const { parent, depth } = editor.state.selection.$from
  // A selection of whole lines ends at the start of the next one, or begins at the end of the one before.
  const isLineEnd = (node: Node, index: number): boolean =>
    node.isTextblock && node.childCount === 0 && (index === 0 || index === nodes.length - 1)
  const copied = nodes.filter((node, index) => !isLineEnd(node, index))
  const isWhole = copied.length < nodes.length
  if (depth !== 1 || !isListEntry(parent) || !isOneList(copied)) return false
  return dispatch(editor, (tr) => insertCopiedEntries(tr, copied, isWhole))
}

/** The only line of the pasted nodes, if they have one line and are no table of several cells. */
function onlyLineOf(nodes: readonly Node[]): Node | undefined {
  const lines = textBlocksOf(nodes)
  const cellCount = nodes.flatMap(({ children }) => children.flatMap((row) => row.children)).length
  return lines.length === 1 && (!nodes.some(isTable) || cellCount === 1) ? lines[0] : undefined
}

/** One line is pasted as words, without the list, heading or cell that held it. */
function pasteLine(editor: Editor, line: Node, isStructured: boolean): boolean {
  const { $from } = editor.state.selection
  // At the start of an entry or list item, the pasted number would be printed beside its own.
  const isLabelled =
    $from.parentOffset === 0 && (isListEntry($from.parent) || $from.node(-1).type.name === NODES.listItem)
  if (!isStructured && !isLabelled) return false
  const content = isLabelled ? (linesOf([line])[0]?.content ?? line.content) : line.content
  return dispatch(editor, (tr) => tr.replaceSelection(new Slice(content, 0, 0)))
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

/** Pastes the nodes, or returns false if ProseMirror's usual paste is right for them. */
export function pasteFragment(editor: Editor, nodes: readonly Node[], origin: Origin): boolean {
  const { selection } = editor.state
  const isInOneBlock = selection instanceof TextSelection && selection.$from.sameParent(selection.$to)
  if (!isInOneBlock || nodes.length === 0) return false
  if (origin.isOwn && !nodes.some(isTable)) return pasteOwnEntries(editor, nodes)
  const line = onlyLineOf(nodes)
  return line ? pasteLine(editor, line, origin.isStructured) : pasteLines(editor, nodes, origin)
}
