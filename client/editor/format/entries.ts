/** Goals and monthly items as words in the editor: finding, editing and adding them. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/term.ts'
import { fieldLinesBelow } from '#shared/reading/reader/fields/readFields.ts'
import type { Entry } from '#shared/reading/reader/fields/entry.ts'
import { withoutStruck } from '#shared/reading/reader/struck.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { NODES } from '#shared/text/schema.ts'
import { signatureIds } from '../readings/blockDecorations.ts'
import { type NewEntry, openFields } from '../readings/fixRequest.ts'
import { typedPlanOf, type TypedPlanState } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { isBlankPlan } from '../commands/blank.ts'
import { linesByBlock } from '../commands/fixPlaces.ts'
import { positionInMonth } from '../commands/months.ts'
import { isTitle } from '../commands/title.ts'

/**
 * A block's text with the field lines below it, without struck words; null if it was deleted. `positions` has the place
 * in the document of each UTF-16 unit of the text, and of its end.
 */
export function entryText({ state }: Editor, block: BlockId): { text: string; positions: number[] } | null {
  const blocks = withoutStruck(typedPlanOf(state)?.blocks ?? [])
  const at = blocks.findIndex(({ id }) => id === block)
  const own = blocks[at]
  if (own === undefined) return null
  const parts: typeof blocks = [own, ...fieldLinesBelow(blocks, at)]
  const linesOf = linesByBlock(state.doc)
  const positions = parts.flatMap(({ id, text, offsets }) => {
    const lines = linesOf.get(id) ?? []
    const written = lines
      .filter((line) => line.text !== '')
      .flatMap((line) => Array.from({ length: line.text.length + 1 }, (_, unit) => line.start + unit))
    const units = Array.from({ length: text.length }, (_, unit) => written[offsets?.[unit] ?? unit] ?? 0)
    return [...units, (units.at(-1) ?? (lines[0]?.start ?? 0) - 1) + 1]
  })
  return { text: parts.map(({ text }) => text).join('\n'), positions }
}

/** Applies edits of an entry's text one after another, each in its own transaction (see `replaceText`). */
export function editEntry(editor: Editor, block: BlockId, edits: readonly TextEdit[]): void {
  for (const { from, to, text } of edits) {
    const positions = entryText(editor, block)?.positions ?? []
    const [start, end] = [positions[from], positions[to]]
    if (start === undefined || end === undefined) return
    editor.view.dispatch(editor.state.tr.insertText(text, start, end).setMeta('preventAutolink', true))
  }
}

/** Starts a new block of the same kind at this offset of an entry's text. */
export function splitEntry(editor: Editor, block: BlockId, offset: number): void {
  const position = entryText(editor, block)?.positions[offset]
  if (position === undefined) return
  const { doc, tr } = editor.state
  const $at = doc.resolve(position)
  const nodes = $at.node(-1).type.name === NODES.listItem ? [$at.node(-1), $at.parent] : [$at.parent]
  const types = nodes.map(({ type, attrs: { months, level, textAlign, indent, number } }) => ({
    type,
    // An automatic number would repeat the next typed one.
    attrs: { id: newBlockId(), months, level, textAlign, indent, number: number === null ? null : '' },
  }))
  editor.view.dispatch(tr.split(position, types.length, types))
}

const HEADINGS: Record<Plan['lang'], Record<Entry['kind'], string>> = {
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

/** Where a plan keeps such entries: with the others, at the end of their section, or in a new section. */
function usualPlace(
  doc: Node,
  { plan, blocks }: TypedPlanState,
  { kind, months }: NewEntry,
): { at: number; isNewSection: boolean } {
  const { children } = doc
  const indexOf = (block: BlockId | undefined): number =>
    children.findIndex(({ attrs }) => attrs['id'] === block)
  const last = children.findLastIndex(({ type }) => type.name === NODES[kind])
  if (last >= 0) {
    const at =
      kind === 'goal' ? endOf(doc, last + 1) : positionInMonth(doc, months[0] ?? null, monthOrder(plan))
    return { at, isNewSection: false }
  }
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

/** Opens the fields of a new goal or item next to `anchor`. */
export function requestEntry(
  anchor: HTMLElement,
  kind: NewEntry['kind'],
  { months = [], atCursor = false }: Partial<NewEntry> = {},
): void {
  const adding = { kind, months, atCursor }
  openFields({ block: newBlockId(), kind, index: 0, field: null, anchor, keepsCursor: false, adding })
}

/** The top-level block that the cursor is in. */
export function cursorElement({ view, state }: Editor): HTMLElement {
  const { $from } = state.selection
  const element = view.nodeDOM($from.posAtIndex($from.index(0), 0))
  return element instanceof HTMLElement ? element : view.dom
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
