/** Adds a goal or an item as a block of its own. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/term.ts'
import { isFieldLine } from '#shared/plan/fields.ts'
import { NODES } from '#shared/text/schema.ts'
import { signatureIds } from '../readings/blockDecorations.ts'
import { cachedBlocks } from '../readings/blocks.ts'
import type { NewEntry } from '../readings/fixRequest.ts'
import { typedPlanOf, type TypedPlanState } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { isBlankPlan } from './blank.ts'
import { positionInMonth } from './months.ts'
import { isTitle } from './title.ts'

const HEADINGS: Record<Plan['lang'], Record<NewEntry['kind'], string>> = {
  'zh-Hans': { goal: '工作目标', monthlyItem: '月度安排' },
  'zh-Hant': { goal: '工作目標', monthlyItem: '月度安排' },
  en: { goal: 'Goals', monthlyItem: 'Schedule' },
}

const isEmptyLine = (node: Node | null | undefined): boolean =>
  node?.type.name === NODES.paragraph && node.content.size === 0

/** The position after the first `count` blocks, but before the empty lines that they end with. */
function endOf(doc: Node, count: number): number {
  const last = doc.children.findLastIndex((node, index) => index < count && !isEmptyLine(node))
  return doc.children.slice(0, last + 1).reduce((size, node) => size + node.nodeSize, 0)
}

/** Indexes of top-level nodes; `to` is the first one after them. */
type Range = { from: number; to: number }

/** The nodes from the heading above a block to the next heading or the signature. Null if the block is gone. */
function sectionAround({ children }: Node, { blocks }: TypedPlanState, block: BlockId): Range | null {
  const at = children.findIndex((node) => cachedBlocks(node).some(({ id }) => id === block))
  if (at < 0) return null
  const signature = signatureIds(blocks)
  const isBoundary = ({ type, attrs }: Node): boolean =>
    type.name === NODES.heading || signature.has(attrs['id'])
  const to = children.findIndex((node, index) => index > at && isBoundary(node))
  return {
    from: children.findLastIndex((node, index) => index <= at && isBoundary(node)) + 1,
    to: to < 0 ? children.length : to,
  }
}

/** The place among the entries of its kind in a range; null if that has none. */
function amongOthers(doc: Node, plan: Plan, { kind, months }: NewEntry, { from, to }: Range): number | null {
  const { children } = doc
  const last = children.findLastIndex(
    ({ type }, index) => index >= from && index < to && type.name === NODES[kind],
  )
  if (last < 0) return null
  const range = { from: endOf(doc, from), to: endOf(doc, to) }
  const at =
    kind === 'goal' ? endOf(doc, last + 1) : positionInMonth(doc, months[0] ?? null, monthOrder(plan), range)
  // The field lines below an entry stay with it.
  const index = doc.resolve(at).index(0)
  const next = children.findIndex(
    (node, place) => place >= index && !(node.type.name === NODES.paragraph && isFieldLine(node.textContent)),
  )
  return next === index ? at : endOf(doc, next < 0 ? children.length : next)
}

/** Where a plan keeps such entries: with the others, at the end of their section, or in a new section. */
function usualPlace(
  doc: Node,
  typed: TypedPlanState,
  entry: NewEntry,
): { at: number; isNewSection: boolean } {
  const { plan, blocks } = typed
  const { kind, after } = entry
  const { children } = doc
  const asked = after && sectionAround(doc, typed, after)
  const at = asked
    ? (amongOthers(doc, plan, entry, asked) ?? endOf(doc, asked.to))
    : amongOthers(doc, plan, entry, { from: 0, to: children.length })
  if (at !== null) return { at, isNewSection: false }
  const indexOf = (block: BlockId | undefined): number =>
    children.findIndex(({ attrs }) => attrs['id'] === block)
  const own = plan.sections.find((section) => section.kind === (kind === 'goal' ? 'goals' : 'schedule'))
  const later = plan.sections.find(({ level, kind: other, block }) =>
    own
      ? level <= own.level && indexOf(block) > indexOf(own.block)
      : level === 1 &&
        (kind === 'goal' ? !['guiding', 'principles', 'other'].includes(other) : other === 'closing'),
  )
  const signature = signatureIds(blocks)
  const end = children.findIndex(({ attrs }) =>
    later ? attrs['id'] === later.block : signature.has(attrs['id']),
  )
  return { at: endOf(doc, end < 0 ? children.length : end), isNewSection: own === undefined }
}

/** Adds a goal or an item, and puts the cursor at its end. */
export function addEntry(
  editor: Editor,
  id: BlockId,
  entry: NewEntry,
  text: string,
  lang: Plan['lang'],
): void {
  const { doc, tr, schema, selection } = editor.state
  const typed = typedPlanOf(editor.state)
  if (typed === undefined) return
  const { kind, months, atCursor } = entry
  const index = selection.$from.index(0)
  const current = doc.maybeChild(index)
  // A schedule keeps its order, and has no goals in it.
  const isInSchedule =
    current?.type.name === NODES.monthlyItem ||
    (kind === 'monthlyItem' && doc.children.some(({ type }) => type.name === NODES.monthlyItem))
  const isHere = atCursor && current !== null && !isInSchedule && !isTitle(current) && !isBlankPlan(doc)
  const here = selection.$from.posAtIndex(index, 0) + (isEmptyLine(current) ? 0 : (current?.nodeSize ?? 0))
  const { at, isNewSection } = isHere ? { at: here, isNewSection: false } : usualPlace(doc, typed, entry)
  const node = schema.node(NODES[kind], { id, months: months.join() }, schema.text(text))
  const heading = schema.node(
    NODES.heading,
    { id: newBlockId(), level: 1 },
    schema.text(HEADINGS[lang][kind]),
  )
  const end = at + node.nodeSize + (isNewSection ? heading.nodeSize : 0)
  tr.replaceWith(at, at + (isEmptyLine(doc.nodeAt(at)) ? 2 : 0), isNewSection ? [heading, node] : node)
  editor.view.dispatch(tr.setSelection(TextSelection.create(tr.doc, end - 1)))
}
