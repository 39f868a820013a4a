import { type Editor, Extension, InputRule } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { ENGLISH_MONTHS } from '#shared/plan/lang.ts'
import { blockLabels, printNumber, typedNumber } from '#shared/plan/numbering.ts'
import { valueOf } from '#shared/plan/numerals.ts'
import { NODES } from '#shared/text/schema.ts'
import { newBlockId } from '../schema/ids.ts'
import { markdownHeading, NUMBER_SIGNS } from '../schema/nodes.ts'
import type { MonthLine } from '../readings/monthLine.ts'
import { labelledTextOf, readerOf } from '../readings/typedPlan.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** The month heading that a block is. Until the reader has loaded, only one month alone on its line is recognised. */
function typedMonthLine({ state }: Editor, node: Node): MonthLine | null {
  const [reader, text] = [readerOf(state), labelledTextOf(state)]
  if (reader && text) return reader.monthLine(text, node)
  const heading = node.textContent
  const [, numeral, name = ''] = /^(?:(.{1,2})月(?:份[:：]?|[:：])|([A-Z][a-z]+):?)$/u.exec(heading) ?? []
  const month = numeral ? valueOf(numeral) : ENGLISH_MONTHS.findIndex((one) => one === name) + 1
  const isMonth =
    month !== null && month >= 1 && month <= 12 && (isItem(node) || node.type.name === NODES.paragraph)
  return isMonth ? { months: `${month}`, heading, number: null, rest: heading.length, isAlone: true } : null
}

const isItem = (node: Node | null): boolean => node?.type.name === NODES.monthlyItem

/** Whether the next block is under the same month heading. */
const continuesRun = (item: Node, next: Node | null): boolean =>
  isItem(next) && next?.attrs['months'] === item.attrs['months'] && next?.attrs['monthHeading'] === null

/** The current top-level block, if the cursor is at its end. */
function lineEndingAtCursor(editor: Editor): { node: Node; start: number; next: Node | null } | null {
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
  const line = schema.nodes[NODES.paragraph]?.create(
    { id: newBlockId() },
    text === '' ? null : schema.text(text),
  )
  return text === '' || line === undefined ? [] : [line]
}

/** Converts a typed month line into the month's first item and its heading. */
function beginMonth(editor: Editor, { node, start }: { node: Node; start: number }, line: MonthLine): void {
  const { months, heading, number, rest, isAlone } = line
  const { id, lead, tail } = node.attrs
  const type = editor.schema.nodes[NODES.monthlyItem]
  if (type === undefined) return
  const attributes = { id, lead, months, monthHeading: isAlone ? `${heading.trimEnd()}\n` : heading, number }
  const item = type.create({ ...attributes, tail: isAlone ? tail : null }, node.content.cut(rest))
  const nextItem = isAlone ? [] : [type.create({ id: newBlockId(), months, tail, number: null })]
  asOneUndo(editor, () =>
    replaceBlock(editor, start, node, [...headingLine(editor, node), item, ...nextItem]),
  )
}

/** Continues an explicit number's style at the end of a run. Null means automatic numbering. */
function nextNumber(node: Node, next: Node | null): string | null {
  const ownNumber: unknown = node.attrs['number']
  const parsed = typeof ownNumber === 'string' ? typedNumber(ownNumber) : null
  const isLast = isItem(node) ? !continuesRun(node, next) : next?.type !== node.type
  return typeof ownNumber === 'string' && parsed !== null && isLast
    ? printNumber(ownNumber, parsed.value + 1)
    : null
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
  const line = editor.schema.nodes[NODES.paragraph]?.create({ id, lead, tail })
  if (line === undefined) return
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

/** The displayed number of the previous sibling heading, or 0. */
function lastNumber(editor: Editor, position: number, level: number): number {
  const plan = labelledTextOf(editor.state)
  const labels = plan === undefined ? [] : blockLabels(plan.front, plan.blocks)
  const until = editor.state.doc.nodeAt(position)?.attrs['id'] as unknown
  let last = 0
  for (const [index, block] of plan?.blocks.entries() ?? []) {
    if (block.id === until) break
    if (block.kind !== 'heading' || block.level === undefined || block.level > level) continue
    last = block.level < level ? 0 : (typedNumber(labels[index]?.number ?? '')?.value ?? last)
  }
  return last
}

/** The heading that typed characters start, if they do so at this position. */
type HeadingOf = (typed: string, position: number) => { level: number; number: string | null } | null

/** Turns a goal or item into a heading when `find` is typed at its start. Its month keeps its heading. */
const sectionRule = (editor: Editor, find: RegExp, headingOf: HeadingOf): InputRule =>
  new InputRule({
    find,
    handler: ({ state, range, match }) => {
      const $from = state.doc.resolve(range.from)
      const node = $from.parent
      if ($from.depth !== 1 || !(isItem(node) || node.type.name === NODES.goal)) return null
      const start = $from.before(1)
      const attributes = headingOf(match[0], start)
      if (attributes === null) return null
      const { id, lead, tail } = node.attrs
      const heading = editor.schema.nodes[NODES.heading]?.create(
        { id, lead, tail, ...attributes },
        node.content.cut(range.to - start - 1),
      )
      if (heading === undefined) return null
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

const SECTION_NUMBER = /^(?:第?[一二三四五六七八九十]{1,3}、|[（(][一二三四五六七八九十]{1,3}[)）])$/u

/** Only the next section's number (二、) starts it, because any other may be a month's. */
const nextSection =
  (editor: Editor): HeadingOf =>
  (typed, position) => {
    const number = typedNumber(typed)
    if (number === null || number.value !== lastNumber(editor, position, number.level) + 1) return null
    return { level: number.level, number: null }
  }

/**
 * Keyboard entry of goals and items: 三月份： and Enter starts March, Enter adds the next one, and Enter on an empty one
 * ends the list.
 */
export const ItemTyping = Extension.create({
  name: 'itemTyping',
  addInputRules() {
    const { editor } = this
    return [
      sectionRule(editor, SECTION_NUMBER, nextSection(editor)),
      sectionRule(editor, NUMBER_SIGNS, markdownHeading),
    ]
  },
  addKeyboardShortcuts() {
    const { editor } = this
    return {
      Enter: () => {
        const line = lineEndingAtCursor(editor)
        if (line === null) return false
        const { node } = line
        if (node.type.name === NODES.heading) {
          const month = typedMonthLine(editor, node)
          if (month !== null) beginMonth(editor, line, month)
          return month !== null
        }
        const isGoalOrItem = isItem(node) || node.type.name === NODES.goal
        if (!isGoalOrItem && node.type.name !== NODES.paragraph) return false
        const month = typedMonthLine(editor, node)
        if (month !== null && (month.isAlone || month.months !== node.attrs['months']))
          beginMonth(editor, line, month)
        else if (isGoalOrItem && node.content.size === 0) exitList(editor, line, false)
        else if (isGoalOrItem) beginNext(editor, line)
        else return false
        return true
      },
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
