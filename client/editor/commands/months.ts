import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { correct, type Fix, withoutFields } from '#shared/plan/fix.ts'
import { fixChanges, fixIn } from '#shared/plan/fixAttributes.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Part } from '#shared/plan/plan.ts'
import { readItemBlock } from '#shared/reading/reader/items/itemBlock.ts'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { NODES } from '#shared/text/schema.ts'
import { newBlockId } from '../schema/ids.ts'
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
  { textContent }: Node,
  fix: Fix,
  months: readonly number[],
  part: Part | null,
  headingPart: Part | null,
): Fix {
  const uncorrected = readItemBlock(textContent, { months, part: headingPart })
  return correct(
    withoutFields(fix, ['months', 'part']),
    {
      ...(uncorrected.months.join() === months.join() ? {} : { months: [...months] }),
      ...(uncorrected.part === part ? {} : { part }),
    },
    [uncorrected],
  )
}

/**
 * Copies an item for other months, without its explicit number and old month heading. `fix` holds its other
 * corrections.
 */
export function withMonths(
  node: Node,
  months: readonly number[],
  part: Part | null,
  fix: Fix = fixIn(node.attrs),
): Node {
  const number = node.attrs['number'] === '' ? '' : null
  const changes = Object.fromEntries(fixChanges(node.attrs, withMonthFix(node, fix, months, part, null)))
  const attributes = { ...node.attrs, ...changes, months: months.join(), number, lead: null, tail: null }
  return node.type.create({ ...attributes, monthHeading: null }, node.content)
}

/**
 * Sets an item's months and part and moves it there; `[]` means no month yet. Its month heading stays with the old run.
 * `otherFixes` replaces its other corrections. Returns false if the item no longer exists.
 */
export function moveToMonth(
  editor: Editor,
  block: BlockId,
  months: readonly number[],
  part: Part | null,
  order: readonly number[] = CALENDAR_ORDER,
  otherFixes?: Fix,
): boolean {
  const { doc, tr } = editor.state
  const items = itemsOf(doc)
  const item = items.find(({ node }) => node.attrs['id'] === block)
  if (item === undefined) return false
  const { node, position } = item
  const fix = otherFixes ?? fixIn(node.attrs)
  const end = position + node.nodeSize
  if (months.join() === node.attrs['months']) {
    editor.view.dispatch(setFix(tr, position, withMonthFix(node, fix, months, part, item.part)))
    return true
  }
  const heading = node.attrs['monthHeading'] as string | null
  const next = items.find((other) => other.position === end)
  if (heading !== null && next?.months.join() === item.months.join()) {
    tr.setNodeAttribute(end, 'monthHeading', next.node.attrs['monthHeading'] ?? heading)
  }
  const others = items.filter((other) => other !== item)
  const target = insertPosition(doc, others, months[0] ?? null, part, order)
  const moved = withMonths(node, months, part, fix)
  tr.delete(position, end)
  tr.insert(tr.mapping.map(target), moved)
  editor.view.dispatch(tr)
  return true
}

/** Appends an empty item to a month, focuses it and returns its id. */
export function addToMonth(
  editor: Editor,
  month: number,
  order: readonly number[] = CALENDAR_ORDER,
): BlockId {
  const { doc } = editor.state
  const id = newBlockId()
  const at = insertPosition(doc, itemsOf(doc), month, null, order)
  editor
    .chain()
    .insertContentAt(at, { type: NODES.monthlyItem, attrs: { id, months: `${month}` } })
    .setTextSelection(at + 1)
    .focus()
    .run()
  return id
}
