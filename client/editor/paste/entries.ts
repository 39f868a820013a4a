/** Pastes lines into a list. It needs no reader, so it loads with the editor. */
import type { Editor } from '@tiptap/core'
import { Fragment, type Node, type ResolvedPos } from '@tiptap/pm/model'
import { TextSelection, type Transaction } from '@tiptap/pm/state'
import { printNumber, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from '../commands/replaceText.ts'
import {
  insertAbove,
  isListNode,
  lineLike,
  markerOf,
  SUPPLIES_NUMBERS,
  textMarker,
  withMarker,
} from '../commands/listLines.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** `marker` is the number or bullet that `content` had, if it was in a list. `entry` is a copied goal or item. */
export type PastedLine = { content: Fragment; marker?: string | undefined; entry?: Node | undefined }

export function pastedLinesOf(nodes: readonly Node[], isInList = false): PastedLine[] {
  return nodes.flatMap((node) => {
    if (!node.isTextblock) return pastedLinesOf(node.children, isInList || node.type.name === NODES.listItem)
    const text = inlineText(node)
    const marker = listMarker(text)
    const start = text.length - text.slice(marker.length).trimStart().length
    const listed = marker || (node.attrs['number'] as string | null) || (isInList ? '' : undefined)
    return start === text.length ? [] : { content: node.content.cut(start), marker: listed }
  })
}

/**
 * Sections, months, tables and pictures bring their own structure.
 * Levels 3 and 4 are numbered like a list, and any first line may look like a title.
 */
const isStructure = ({ type, attrs }: Node): boolean =>
  type.name === NODES.heading
    ? attrs['level'] === 1 || attrs['level'] === 2
    : [NODES.table, NODES.monthlyItem, NODES.image].some((name) => name === type.name)

/** Whether these nodes would continue the list at the cursor. */
export const continuesList = ({ state: { selection } }: Editor, nodes: readonly Node[]): boolean =>
  selection.$from.depth === 1 && isListNode(selection.$from.parent) && !nodes.some(isStructure)

/** The first line of a list that has no marker yet takes the pasted one, or that of the nearest list of its kind. */
function markerFor($from: ResolvedPos, { marker }: PastedLine): string | null {
  const { parent, doc } = $from
  const [own, index] = [markerOf(parent), $from.index(0)]
  const isAlone = doc.maybeChild(index + 1)?.attrs['months'] !== parent.attrs['months']
  if (own || parent.childCount > 0 || !parent.attrs['monthHeading'] || !isAlone) return own
  const model = doc.children.findLast((node, at) => at < index && node.type === parent.type)
  const style = marker || (model ? markerOf(model) : null)
  return style && typedNumber(style) ? printNumber(style, 1) : style
}

/** Makes each line one of the list at the cursor. Whole lines never split the text there. */
export function insertLines(
  tr: Transaction,
  lines: readonly PastedLine[],
  isWhole = lines[0]?.marker !== undefined,
): void {
  const { $from } = tr.deleteSelection().setMeta(SUPPLIES_NUMBERS, true).selection
  const { parent, parentOffset } = $from
  const [first, skip, start] = [lines[0], textMarker(parent).length, $from.before()]
  if (first === undefined) return
  const marker = markerFor($from, first)
  const nodes = lines.map(({ content, entry }) =>
    entry ? withMarker(entry, marker, content) : lineLike(parent, marker, content),
  )
  const words = parent.content.cut(skip)
  const at = Math.max(0, parentOffset - skip)
  let end = start + Fragment.from(nodes).size - 1
  if (!isWhole && words.size > 0) {
    const last = nodes.pop()
    const own = withMarker(parent, marker, words.cut(0, at).append(first.content))
    const all = [own, ...nodes.slice(1), ...(last ? [last.copy(last.content.append(words.cut(at)))] : [])]
    tr.replaceWith(start, $from.after(), all)
    end = start + Fragment.from(all).size - 1 - words.cut(at).size
  } else if (at > 0) {
    tr.insert($from.after(), nodes)
    end += parent.nodeSize
  } else {
    insertAbove(tr, start, nodes)
    // An empty line is filled, so that her cursor has it to return to after an undo.
    if (words.size === 0)
      tr.delete(end + 1, end + 1 + parent.nodeSize).setNodeAttribute(start, 'id', parent.attrs['id'])
  }
  tr.setSelection(TextSelection.create(tr.doc, end))
}

export function dispatch(editor: Editor, change: (tr: Transaction) => void, tr = editor.state.tr): true {
  change(tr)
  asOneUndo(editor, () => editor.view.dispatch(tr.scrollIntoView()))
  return true
}

/** Returns false unless the nodes are several lines that continue the list at the cursor. */
export function pasteEntries(editor: Editor, nodes: readonly Node[]): boolean {
  const { $from, $to } = editor.state.selection
  if (!$from.sameParent($to) || !continuesList(editor, nodes)) return false
  const lines = pastedLinesOf(nodes)
  return lines.length > 1 && dispatch(editor, (tr) => insertLines(tr, lines))
}
