/** The edits that typing in a month's heading stands for. The heading is an attribute of the month's first item. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { type EditorState, TextSelection, type Transaction } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { monthHeadingOf, monthPhrases } from '#shared/reading/reader/values.ts'
import { NODES } from '#shared/text/schema.ts'
import { labelledTextOf, readerOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { asOneUndo } from '../yjs/undo.ts'
import { changeOfMonths, itemMonths } from './months.ts'
import { replaceText } from './replaceText.ts'
import { isItem } from './listLines.ts'

export type MonthTask = { id: BlockId; node: Node; position: number }
/** A heading as it is drawn, and the items below it. */
export type DrawnMonth = { words: string; tasks: [MonthTask, ...MonthTask[]] }

/** All drawn headings, those of items without a month (全年：) included. A month goes on past a note or a picture. */
export function drawnMonths(state: EditorState): DrawnMonth[] {
  const text = labelledTextOf(state)
  if (text === undefined) return []
  const monthless = readerOf(state)?.monthlessHeadings(text) ?? []
  const headings = new Map(
    text.blocks.map(({ id }, index) => [id, monthless[index] || text.labels[index]?.monthHeading.trim()]),
  )
  const months: DrawnMonth[] = []
  let current: DrawnMonth | undefined
  state.doc.forEach((node, position) => {
    if (node.type.name === NODES.heading) current = undefined
    if (!isItem(node)) return
    const task = { id: node.attrs['id'] as BlockId, node, position }
    const words = headings.get(task.id)
    if (words) months.push((current = { words, tasks: [task] }))
    else if (node.attrs['months'] === current?.tasks[0].node.attrs['months']) current?.tasks.push(task)
  })
  return months
}

export const drawnMonthWith = (state: EditorState, item: unknown): DrawnMonth | undefined =>
  drawnMonths(state).find(({ tasks }) => tasks.some(({ id }) => id === item))

function taskOf({ doc }: EditorState, id: BlockId): MonthTask {
  const index = doc.children.findIndex(({ attrs }) => attrs['id'] === id)
  return { id, node: doc.child(index), position: doc.resolve(0).posAtIndex(index) }
}

function setAttributes(tr: Transaction, position: number, attrs: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(attrs))
    if (tr.doc.nodeAt(position)?.attrs[name] !== value) tr.setNodeAttribute(position, name, value)
}

/** Puts a new first task before this item, with the cursor in it. It takes over the heading and the page break. */
export function addFirstTask(editor: Editor, first: BlockId, words = ''): void {
  const { node, position } = taskOf(editor.state, first)
  const { months, number, monthHeading, lead, page } = node.attrs
  const attrs = { id: newBlockId(), months, number, monthHeading, lead, page }
  const task = node.type.create(attrs, words === '' ? null : editor.schema.text(words))
  const { tr } = editor.state
  setAttributes(tr, position, { monthHeading: null, lead: null, page: null })
  tr.insert(position, task).setSelection(TextSelection.create(tr.doc, position + task.nodeSize - 1))
  editor.view.dispatch(tr)
}

/** Puts a paragraph above this item and its heading. It takes over the page break. */
export function addLineAbove(editor: Editor, first: BlockId, words = ''): void {
  const { node, position } = taskOf(editor.state, first)
  const { schema, state } = editor
  const { tr } = state
  const attrs = { id: newBlockId(), page: node.attrs['page'] as unknown }
  setAttributes(tr, position, { page: null })
  editor.view.dispatch(
    tr.insert(position, schema.node(NODES.paragraph, attrs, words === '' ? [] : schema.text(words))),
  )
}

/** Removes an empty paragraph directly above this item's heading. False if there is none. */
export function removeLineAbove(editor: Editor, first: BlockId): boolean {
  const { position } = taskOf(editor.state, first)
  const { doc, tr } = editor.state
  const line = doc.resolve(position).nodeBefore
  if (line?.type.name !== NODES.paragraph || line.content.size > 0) return false
  if (line.attrs['page']) setAttributes(tr, position, { page: line.attrs['page'] })
  editor.view.dispatch(tr.delete(position - line.nodeSize, position))
  return true
}

type Read = { months: readonly number[]; length: number }

/** A heading behind its list number: （二）四月份, or the 2 and the tab of a typed table. */
function numberedHeading(words: string): Read | null {
  const skip = (typedNumber(words)?.text ?? /^\d+\t/u.exec(words)?.[0])?.length
  const heading = skip === undefined ? null : monthHeadingOf(words.slice(skip))
  return heading && { months: heading.months, length: (skip ?? 0) + heading.length }
}

/** Reads her words in the way that the old ones were read: 1、2月份 may be two months, or February with its number. */
function readHeading(words: string, { words: old, tasks: [{ node }] }: DrawnMonth): Read | null {
  const months = itemMonths(node).join()
  if (months === '' || monthHeadingOf(old)?.months.join() === months)
    return monthHeadingOf(words) ?? numberedHeading(words)
  const heading = numberedHeading(words) ?? monthHeadingOf(words)
  if (heading !== null || numberedHeading(old) !== null) return heading
  // An imported heading may be a day, such as 5月10日-20日.
  const [date] = monthPhrases(words)
  return date ? { months: date.months, length: words.length } : null
}

/** Gives the tasks these months where they stand. Their own words follow, as when they are dragged to that month. */
function setMonths(
  editor: Editor,
  { tasks }: DrawnMonth,
  months: readonly number[],
  monthHeading: string | null,
): void {
  const { tr } = editor.state
  const moved = tasks.filter(({ node }) => node.attrs['months'] !== months.join())
  const edits = moved.flatMap(({ node, position }) => {
    const change = changeOfMonths(node, months)
    setAttributes(tr, position, change.attrs)
    return change.edits.map(({ from, to, text }) => ({
      from: position + 1 + from,
      to: position + 1 + to,
      text,
    }))
  })
  setAttributes(tr, tasks[0].position, { monthHeading })
  // The next month's automatic heading would vanish if it now named the same month.
  const { node, position } = tasks.at(-1) ?? tasks[0]
  const next = drawnMonths(editor.state).find(({ tasks: [one] }) => one.position === position + node.nodeSize)
  const { attrs } = next?.tasks[0].node ?? {}
  if (next && monthHeading !== null && attrs?.['months'] === months.join() && !attrs['monthHeading'])
    setAttributes(tr, next.tasks[0].position, { monthHeading: `${next.words}\n` })
  editor.view.dispatch(tr)
  replaceText(editor, edits)
}

/**
 * Makes `typed` the heading of this month, as one undo step.
 * - 五月份： moves its tasks to May, and 五月份：拔河比赛 also gives May a new first task.
 * - Nothing joins them to the month directly above, or else leaves them without a month.
 * - Words that are no month become a line above the heading, which stays. Only then is the result false.
 */
export function retypeMonth(editor: Editor, month: DrawnMonth, typed: string): boolean {
  const words = typed.trim()
  if (words === month.words) return true
  const [{ id, node, position }] = month.tasks
  const heading = readHeading(words, month)
  asOneUndo(editor, () => {
    if (words === '') {
      const above = editor.state.doc.resolve(position).nodeBefore
      setMonths(editor, month, above && isItem(above) ? itemMonths(above) : [], null)
    } else if (heading === null) addLineAbove(editor, id, words)
    else {
      const rest = words.slice(heading.length)
      const task = /[\p{L}\p{N}]/u.test(rest) ? rest.slice(typedNumber(rest)?.text.length) : ''
      const own = task === '' ? words : words.slice(0, heading.length).trimEnd()
      const ending = /\s+$/u.exec(String(node.attrs['monthHeading'] ?? ''))?.[0] ?? '\n'
      setMonths(editor, month, heading.months, own + ending)
      if (task !== '') addFirstTask(editor, id, task)
    }
  })
  return words === '' || heading !== null
}
