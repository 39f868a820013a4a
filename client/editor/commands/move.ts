import { type Editor, Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { NODES } from '#shared/text/schema.ts'
import { monthsOf, withMonths } from './months.ts'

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
export function startOf(doc: Node, index: number): number {
  let position = 0
  for (let at = 0; at < index; at++) position += doc.child(at).nodeSize
  return position
}

/** The index of the top-level block with the cursor. */
export const indexOfCursor = (editor: Editor): number => editor.state.selection.$from.index(0)

const isItem = (node: Node | null | undefined): node is Node => node?.type.name === NODES.monthlyItem

const isSameMonth = (a: Node | null | undefined, b: Node | null | undefined): boolean =>
  isItem(a) && isItem(b) && monthsOf(a).join() === monthsOf(b).join()

/** Gives a moved item the month of its new position. */
function itemBetween(item: Node, above: Node | null, below: Node | null): Node {
  const keepsMonth = !isItem(above) || isSameMonth(above, item) || isSameMonth(below, item)
  return keepsMonth ? item : withMonths(item, monthsOf(above))
}

/**
 * Moves blocks before index `to`, keeping their ids and the cursor (RULES T4). A month heading stays on the first item
 * of its month. Returns false if nothing moves.
 */
export function moveSpan(editor: Editor, { first, count }: BlockRange, to: number): boolean {
  const { doc, selection, tr } = editor.state
  if (first < 0 || to < 0 || to > doc.childCount || (to >= first && to <= first + count)) return false
  const nodes = Array.from({ length: count }, (_, index) => doc.child(first + index))
  const start = startOf(doc, first)
  const size = nodes.reduce((sum, node) => sum + node.nodeSize, 0)
  const target = startOf(doc, to)
  const cursorOffset = selection.from > start && selection.from < start + size ? selection.from - start : 1
  const after = doc.maybeChild(first + count)
  const above = to === 0 ? null : doc.child(to - 1)
  const below = doc.maybeChild(to)
  const [only] = nodes
  if (count === 1 && isItem(only)) {
    const item = itemBetween(only, above, below)
    const heading: unknown = only.attrs['monthHeading']
    if (heading !== null && isSameMonth(only, after) && after?.attrs['monthHeading'] === null)
      tr.setNodeAttribute(start + size, 'monthHeading', heading)
    const startsRun = isSameMonth(item, below) && !isSameMonth(item, above)
    if (startsRun && below !== null) {
      nodes[0] = withHeading(item, below.attrs['monthHeading'])
      tr.setNodeAttribute(target, 'monthHeading', null)
    } else {
      nodes[0] = isSameMonth(item, above) ? withHeading(item, null) : item
    }
  }
  tr.delete(start, start + size)
  const insertAt = tr.mapping.map(target)
  tr.insert(insertAt, nodes)
  editor.view.dispatch(
    tr.setSelection(TextSelection.near(tr.doc.resolve(insertAt + cursorOffset))).scrollIntoView(),
  )
  return true
}

const withHeading = (item: Node, monthHeading: unknown): Node =>
  item.type.create({ ...item.attrs, monthHeading }, item.content)

/** Moves a block up (-1) or down (1) by one block. */
export function moveBlock(editor: Editor, index: number, direction: -1 | 1): boolean {
  return moveSpan(editor, { first: index, count: 1 }, direction === -1 ? index - 1 : index + 2)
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
  let position = startOf(doc, first)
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
    return {
      'Alt-ArrowUp': () => moveBlock(editor, indexOfCursor(editor), -1),
      'Alt-ArrowDown': () => moveBlock(editor, indexOfCursor(editor), 1),
      'Alt-Shift-ArrowUp': () => section(-1),
      'Alt-Shift-ArrowDown': () => section(1),
      Tab: () => level(1),
      'Shift-Tab': () => level(-1),
    }
  },
})
