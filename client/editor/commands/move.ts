import { type Editor, Extension } from '@tiptap/core'
import { Fragment, type Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import {
  insertAbove,
  isItem,
  isListNode,
  isParagraph,
  markerOf,
  SUPPLIES_NUMBERS,
  withMarker,
} from './listLines.ts'
import { itemMonths, withMonths } from './months.ts'

/** A range of top-level blocks. */
export type BlockRange = { first: number; count: number }

/** The level of a heading below the plan's title, 1 to 4; 0 for everything else. */
const levelOf = (node: Node | null): number =>
  node?.type.name === NODES.heading ? Number(node.attrs['level']) : 0

/** A heading with everything below it, up to the next heading of its level or above; any other block alone. */
export function sectionAt(doc: Node, first: number): BlockRange {
  const level = levelOf(doc.maybeChild(first))
  let end = first + 1
  if (level > 0) {
    while (end < doc.childCount && (levelOf(doc.child(end)) === 0 || levelOf(doc.child(end)) > level)) end++
  }
  return { first, count: end - first }
}

/** The position of a top-level block. */
export const topLevelPosition = (doc: Node, index: number): number => doc.resolve(0).posAtIndex(index)

/** The index of the top-level block with the cursor. */
export const indexOfCursor = (editor: Editor): number => editor.state.selection.$from.index(0)

const isSameMonth = (a: Node, b: Node): boolean => a.attrs['months'] === b.attrs['months']

/** A line as it joins the list of `host`. It takes that month, and in another list also its kind of marker. */
function lineBeside(line: Node, host: Node, isOtherSection: boolean): Node {
  const areItems = isItem(line) && isItem(host)
  const isOtherMonth = areItems && !isSameMonth(line, host)
  const moved = isOtherMonth ? withMonths(line, itemMonths(host)) : line
  const attrs = areItems ? { ...moved.attrs, monthHeading: null } : moved.attrs
  const hostMarker = markerOf(host) ?? (isParagraph(line) ? markerOf(line) : null)
  return withMarker(moved, isOtherMonth || isOtherSection ? hostMarker : markerOf(line), undefined, attrs)
}

/**
 * Moves blocks before index `to`, keeping their ids and the cursor (RULES T4). A single line joins the list on the side
 * that `joins` names, so an item can change its month without changing its index. Returns false if nothing moves.
 */
export function moveSpan(
  editor: Editor,
  { first, count }: BlockRange,
  to: number,
  joins: 'above' | 'below' = 'above',
): boolean {
  const { doc, selection, tr } = editor.state
  const only = count === 1 ? doc.maybeChild(first) : null
  const neighbours = [to - 1, to].flatMap((at) => (at === first ? [] : (doc.maybeChild(at) ?? [])))
  const hosts = isListNode(only)
    ? neighbours.filter((node) => isListNode(node) && isItem(node) === isItem(only))
    : []
  const host = hosts.at(joins === 'above' ? 0 : -1)
  const isBelow = host === doc.maybeChild(to)
  const changesMonth = only && host && isBelow === (joins === 'below') && !isSameMonth(only, host)
  if (first < 0 || to < 0 || to > doc.childCount || (to >= first && to <= first + count && !changesMonth))
    return false
  const start = topLevelPosition(doc, first)
  const { content } = doc.slice(start, topLevelPosition(doc, first + count))
  const isInside = selection.from > start && selection.from < start + content.size
  const isOtherSection = headingAbove(doc, first) !== headingAbove(doc, to - 1)
  const nodes = only && host ? Fragment.from(lineBeside(only, host, isOtherSection)) : content
  const at = tr.delete(start, start + content.size).mapping.map(topLevelPosition(doc, to))
  if (isBelow && isItem(host)) insertAbove(tr, at, nodes.content)
  else tr.insert(at, nodes)
  // Markers and months change at the start of a line, so the cursor keeps its distance from the end.
  const offset = isInside ? Math.max(1, selection.from - start + nodes.size - content.size) : 1
  tr.setSelection(TextSelection.near(tr.doc.resolve(at + offset)))
  editor.view.dispatch(tr.setMeta(SUPPLIES_NUMBERS, true).scrollIntoView())
  return true
}

/** Whether a task is the first (-1) or the last (1) of its section. */
function endsSchedule(doc: Node, index: number, direction: -1 | 1): boolean {
  if (!isItem(doc.maybeChild(index))) return false
  for (let at = index + direction; at >= 0 && at < doc.childCount; at += direction) {
    if (isItem(doc.child(at))) return false
    if (doc.child(at).type.name === NODES.heading) break
  }
  return true
}

/** Moves a block up (-1) or down (1) by one line. A month's heading counts as a line, and a task stays in its schedule. */
export function moveBlock(editor: Editor, index: number, direction: -1 | 1): boolean {
  if (endsSchedule(editor.state.doc, index, direction)) return false
  const span = { first: index, count: 1 }
  return direction === -1
    ? moveSpan(editor, span, index, 'above') || moveSpan(editor, span, index - 1, 'below')
    : moveSpan(editor, span, index + 1, 'below') || moveSpan(editor, span, index + 2, 'above')
}

/** Swaps a section with its previous (-1) or next (1) sibling. */
export function moveSection(editor: Editor, index: number, direction: -1 | 1): boolean {
  const { doc } = editor.state
  const level = levelOf(doc.maybeChild(index))
  if (level === 0) return false
  const span = sectionAt(doc, index)
  if (direction === 1) {
    const next = index + span.count
    if (levelOf(doc.maybeChild(next)) !== level) return false
    return moveSpan(editor, span, next + sectionAt(doc, next).count)
  }
  for (let above = index - 1; above >= 0; above--) {
    const found = levelOf(doc.child(above))
    if (found === level) return moveSpan(editor, span, above)
    if (found > 0 && found < level) return false
  }
  return false
}

/** The index of the nearest heading at or above a block, or -1. */
export function headingAbove(doc: Node, index: number): number {
  let at = Math.min(index, doc.childCount - 1)
  while (at >= 0 && levelOf(doc.child(at)) === 0) at--
  return at
}

/** Promotes (-1) or demotes (1) all headings of a section. Returns false outside levels 1 to 4. */
export function changeLevel(editor: Editor, index: number, direction: -1 | 1): boolean {
  const { doc, tr } = editor.state
  const { first, count } = sectionAt(doc, index)
  const levels = Array.from({ length: count }, (_, at) => levelOf(doc.child(first + at)))
  if (
    levels[0] === 0 ||
    levels.some((level) => level > 0 && (level + direction < 1 || level + direction > 4))
  )
    return false
  let position = topLevelPosition(doc, first)
  for (const [at, level] of levels.entries()) {
    const node = doc.child(first + at)
    if (level > 0) tr.setNodeMarkup(position, null, { ...node.attrs, level: level + direction, number: null })
    position += node.nodeSize
  }
  editor.view.dispatch(tr.scrollIntoView())
  return true
}

/** Shortcuts: Alt+↑↓ moves a block, Alt+Shift+↑↓ its section; Tab and Shift+Tab change a heading's level. */
export const MoveBlock = Extension.create({
  name: 'moveBlock',
  addKeyboardShortcuts() {
    const { editor } = this
    const section = (direction: -1 | 1) =>
      moveSection(editor, headingAbove(editor.state.doc, indexOfCursor(editor)), direction)
    const level = (direction: -1 | 1) =>
      levelOf(editor.state.doc.child(indexOfCursor(editor))) > 0 &&
      (changeLevel(editor, indexOfCursor(editor), direction) || true)
    // Where a line stops, the browser must not move the cursor off it.
    const line = (direction: -1 | 1) => moveBlock(editor, indexOfCursor(editor), direction) || true
    return {
      'Alt-ArrowUp': () => line(-1),
      'Alt-ArrowDown': () => line(1),
      'Alt-Shift-ArrowUp': () => section(-1),
      'Alt-Shift-ArrowDown': () => section(1),
      Tab: () => level(1),
      'Shift-Tab': () => level(-1),
    }
  },
})
