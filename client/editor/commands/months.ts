import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { fieldEdit, isFieldLine } from '#shared/plan/fields.ts'
import { correct, type Fix, withoutFields } from '#shared/plan/fix.ts'
import { fixChanges, fixIn } from '#shared/plan/fixAttributes.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Part } from '#shared/plan/plan.ts'
import { understood } from '#shared/reading/reader/fields/readFields.ts'
import { NO_BLOCK_CONTEXT, readBlock } from '#shared/reading/reader/readBlock.ts'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from './replaceText.ts'
import { setFix } from '../readings/setFix.ts'

/**
 * A run is a sequence of items under one month heading. An item whose month changes moves to the end of that month's
 * run and keeps its id, in one undo step.
 */
type Item = {
  node: Node
  position: number
  months: number[]
  /** The part of the month in the run's heading (四月下旬). */
  part: Part | null
}

const MONTHS_PER_YEAR = 12

/** The calendar months of an item, 1 to 12. */
export const monthsOf = (node: Node): number[] =>
  String(node.attrs['months'] ?? '')
    .split(',')
    .filter((part) => part !== '')
    .map(Number)

function itemsOf(doc: Node): Item[] {
  const items: Item[] = []
  doc.forEach((node, position) => {
    if (node.type.name !== NODES.monthlyItem) return
    const previous = items.at(-1)
    const months = monthsOf(node)
    const heading: unknown = node.attrs['monthHeading']
    const continuesRun =
      previous !== undefined &&
      previous.position + previous.node.nodeSize === position &&
      previous.months.join() === months.join()
    const part =
      typeof heading === 'string' && heading !== ''
        ? (monthPhrases(heading)[0]?.part ?? null)
        : continuesRun
          ? previous.part
          : null
    items.push({ node, position, months, part })
  })
  return items
}

/** The run that this item's month heading covers. */
export function runFrom(doc: Node, block: BlockId): Item[] {
  const run: Item[] = []
  for (const item of itemsOf(doc)) {
    const last = run.at(-1)
    const belongs =
      last === undefined
        ? item.node.attrs['id'] === block
        : last.position + last.node.nodeSize === item.position &&
          last.months.join() === item.months.join() &&
          !item.node.attrs['monthHeading']
    if (belongs) run.push(item)
  }
  return run
}

/**
 * The insert position for an item. In order of preference: after the run with the same month and part, after the
 * month's run without a part, before the month's first run, before the first later month, after the last item, at the
 * end of the text. `order` lists the period's months; items without a month sort last.
 */
function insertPosition(
  doc: Node,
  items: readonly Item[],
  month: number | null,
  part: Part | null,
  order: readonly number[],
): number {
  const end = (item: Item | undefined): number | null =>
    item === undefined ? null : item.position + item.node.nodeSize
  const ofMonth = items.filter(({ months }) => (months[0] ?? null) === month)
  const lastOfRun =
    ofMonth.findLast((item) => item.part === part) ?? ofMonth.findLast((item) => item.part === null)
  const rank = (m: number): number => (order.includes(m) ? order.indexOf(m) : order.length + m)
  const later = items.find(({ months: [first] }) => {
    return month !== null && first !== undefined && rank(first) > rank(month)
  })
  return end(lastOfRun) ?? ofMonth[0]?.position ?? later?.position ?? end(items.at(-1)) ?? doc.content.size
}

const CALENDAR_ORDER = Array.from({ length: MONTHS_PER_YEAR }, (_, index) => index + 1)

/** Adds month and part corrections only where the block's text or heading would give other values. */
function withMonthFix(
  node: Node,
  fix: Fix,
  months: readonly number[],
  part: Part | null,
  headingPart: Part | null,
): Fix {
  const block = {
    id: node.attrs['id'] as BlockId,
    kind: 'monthlyItem',
    text: inlineText(node),
    months,
  } as const
  const [uncorrected] = readBlock(block, { ...NO_BLOCK_CONTEXT, part: headingPart }).monthly
  if (uncorrected === undefined) return withoutFields(fix, ['months', 'part'])
  return correct(
    withoutFields(fix, ['months', 'part']),
    {
      ...(uncorrected.months.join() === months.join() ? {} : { months: [...months] }),
      ...(uncorrected.part === part ? {} : { part }),
    },
    [uncorrected],
  )
}

/** An item without a labelled date in other months, which would contradict its new heading. */
function withoutOtherDate(node: Node, months: readonly number[]): Node {
  const text = inlineText(node)
  const dated = understood('monthlyItem', text).values.months
  if (dated === undefined || dated.join() === months.join()) return node
  const { from, to } = fieldEdit(text, 'due', '', '')
  return node.copy(node.content.cut(0, from).append(node.content.cut(to)))
}

/** Copies an item for another heading, without its explicit number and old month heading. */
function underHeading(node: Node, months: readonly number[], changes = {}): Node {
  const number = node.attrs['number'] === '' ? '' : null
  const attributes = { ...node.attrs, ...changes, months: months.join(), number, lead: null, tail: null }
  return node.type.create({ ...attributes, monthHeading: null }, node.content)
}

/** Copies an item so that it is read in other months, whatever its words say. */
export function withMonths(item: Node, months: readonly number[], part: Part | null): Node {
  const node = withoutOtherDate(item, months)
  const fix = withMonthFix(node, fixIn(item.attrs), months, part, null)
  return underHeading(node, months, Object.fromEntries(fixChanges(node.attrs, fix)))
}

/**
 * Sets an item's months and part and moves it there; `[]` means no month yet. Its month heading stays with the old run.
 * Its field lines and the cursor go with it. Returns false if the item no longer exists.
 */
export function moveToMonth(
  editor: Editor,
  block: BlockId,
  months: readonly number[],
  part: Part | null,
  order: readonly number[] = CALENDAR_ORDER,
  /** Its words give this time already, so they stay and need no correction. */
  isWritten = false,
): boolean {
  const { doc, tr, selection } = editor.state
  const items = itemsOf(doc)
  const item = items.find(({ node }) => node.attrs['id'] === block)
  if (item === undefined) return false
  const { node, position } = item
  const fix = fixIn(node.attrs)
  const copy = (one: Node, own: Part | null): Node =>
    isWritten ? underHeading(one, months) : withMonths(one, months, own)
  const below: Node[] = []
  let end = position + node.nodeSize
  for (
    let line = doc.nodeAt(end);
    line?.isTextblock && isFieldLine(line.textContent);
    line = doc.nodeAt(end)
  ) {
    below.push(line.type === node.type ? copy(line, null) : line)
    end += line.nodeSize
  }
  if (months.join() === node.attrs['months']) {
    if (!isWritten)
      editor.view.dispatch(setFix(tr, position, withMonthFix(node, fix, months, part, item.part)))
    return true
  }
  const heading = node.attrs['monthHeading'] as string | null
  const next = items.find((other) => other.position === end)
  if (heading !== null && next?.months.join() === item.months.join()) {
    tr.setNodeAttribute(end, 'monthHeading', next.node.attrs['monthHeading'] ?? heading)
  }
  const others = items.filter((other) => other.position < position || other.position >= end)
  const target = others.length === 0 ? position : insertPosition(doc, others, months[0] ?? null, part, order)
  const moved = [copy(node, part), ...below]
  tr.delete(position, end)
  const start = tr.mapping.map(target)
  tr.insert(start, moved)
  if (selection.from > position && selection.to < end) {
    const size = moved.reduce((sum, one) => sum + one.nodeSize, 0)
    tr.setSelection(TextSelection.near(tr.doc.resolve(start + Math.min(selection.head - position, size - 1))))
  }
  editor.view.dispatch(tr)
  return true
}

/** Where a new item of this month goes among those between two positions; null is no month. */
export function positionInMonth(
  doc: Node,
  month: number | null,
  order: readonly number[],
  { from, to }: { from: number; to: number } = { from: 0, to: Infinity },
): number {
  const items = itemsOf(doc).filter(({ position }) => position >= from && position < to)
  return insertPosition(doc, items, month, null, order)
}
