/** Pastes a few words, lines or cells so that they fit the block at the cursor, and leave its text whole. */
import type { Editor } from '@tiptap/core'
import { type Attrs, Fragment, type Node, Slice } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { monthsOf, withMonths } from '../commands/months.ts'
import { newBlockId } from '../schema/ids.ts'
import { dispatch, insertEntries, isListEntry, linesOf, pasteEntries } from './entries.ts'
import { insertNodes } from './insertBlocks.ts'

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

/**
 * Returns false if the usual paste is right. `isOwn` content was copied in this editor and keeps its block types,
 * except in a list of goals or items.
 * `isStructured` content is a list, heading or table, which the usual paste would wrap around the cursor.
 */
export function pasteFragment(
  editor: Editor,
  nodes: readonly Node[],
  { isOwn, isStructured }: { isOwn: boolean; isStructured: boolean },
): boolean {
  const { selection } = editor.state
  const { $from, $to } = selection
  if (!(selection instanceof TextSelection) || !$from.sameParent($to) || nodes.length === 0) return false
  const { parent, depth } = $from
  const blocks = textBlocksOf(nodes)
  const hasTable = nodes.some(({ type }) => type.name === NODES.table)
  const cellCount = nodes.flatMap(({ children }) => children.flatMap((row) => row.children)).length
  if (isOwn && !hasTable) {
    // A selection of whole lines ends at the start of the next one, or begins at the end of the one before.
    const isLineEnd = (node: Node, index: number): boolean =>
      node.isTextblock && node.childCount === 0 && (index === 0 || index === nodes.length - 1)
    const copied = nodes.filter((node, index) => !isLineEnd(node, index))
    const isWhole = copied.length < nodes.length
    if (depth !== 1 || !isListEntry(parent) || !isOneList(copied)) return false
    return dispatch(editor, (tr) => insertCopiedEntries(tr, copied, isWhole))
  }
  const [only] = blocks
  if (only !== undefined && blocks.length === 1 && (!hasTable || cellCount === 1)) {
    // At the start of an entry or list item, the pasted number would be printed beside its own.
    const isLabelled =
      $from.parentOffset === 0 && (isListEntry(parent) || $from.node(-1).type.name === NODES.listItem)
    if (!isStructured && !isLabelled) return false
    const content = isLabelled ? (linesOf([only])[0]?.content ?? only.content) : only.content
    return dispatch(editor, (tr) => tr.replaceSelection(new Slice(content, 0, 0)))
  }
  // The usual paste would pull the text behind the cursor into the last cell, or the first cell out of its table.
  const hasTableAtEdge = [nodes[0], nodes.at(-1)].some((node) => node?.type.name === NODES.table)
  if (depth !== 1)
    return (
      hasTableAtEdge &&
      nodes.length > 1 &&
      dispatch(editor, (tr) => tr.replaceSelection(new Slice(Fragment.from(nodes), 0, 0)))
    )
  if (pasteEntries(editor, nodes)) return true
  const splitsEntry = hasTable && parent.type.name !== NODES.paragraph
  const isBlocks = hasTableAtEdge || splitsEntry || (isStructured && !isOwn)
  return isBlocks && dispatch(editor, (tr) => insertNodes(tr, nodes))
}
