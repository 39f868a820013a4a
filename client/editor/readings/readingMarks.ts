import type { Node } from '@tiptap/pm/model'
import { Decoration, DecorationSet, type EditorView } from '@tiptap/pm/view'
import { BlockId } from '#shared/plan/ids.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import type { Span } from '#shared/reading/reader/phrases/clauses.ts'
import { chipElement } from './chipElement.ts'
import { type Chip, goalChips, itemChips } from './chips.ts'
import { FIX_FIELDS, requestFix } from './fixRequest.ts'
import { locate } from './locate.ts'

export type Reading = Goal | MonthlyItem

/** Splits what was read in a block into marks on its own words, and chips for the rest. */
export function marksAndChips(
  text: string,
  readings: readonly Reading[],
  headingMonths?: unknown,
): { marks: (Chip & Span)[]; chips: Chip[] } {
  const marks: (Chip & Span)[] = []
  const chips: Chip[] = []
  for (const [index, reading] of readings.entries()) {
    const earlier = new Set([...marks, ...chips].map(({ words }) => words))
    for (const chip of 'metric' in reading ? goalChips(reading, index) : itemChips(reading, headingMonths)) {
      const span = locate(text, reading, chip, marks)
      if (span !== null) marks.push({ ...chip, ...span })
      // Running text gets no chips, and the goals of a block share deadlines and owners.
      else if (reading.source === 'block' && (chip.field === 'figure' || !earlier.has(chip.words)))
        chips.push(chip)
    }
  }
  return { marks, chips }
}

/** A block's decorations, at positions relative to its content. */
export function decorateReadings(node: Node, id: BlockId, readings: readonly Reading[]): DecorationSet {
  const { size } = node.content
  const { marks, chips } = marksAndChips(node.textBetween(0, size, '', '\n'), readings, node.attrs['months'])
  const decorations = marks.map(({ start, end, words, field, goal, isOpen }) =>
    Decoration.inline(start, end, {
      class: isOpen ? 'reading reading-open' : 'reading',
      title: words,
      'data-fix-block': id,
      'data-fix-field': field ?? '',
      'data-fix-goal': `${goal}`,
    }),
  )
  if (chips.length > 0) {
    const key = `chips ${id} ${JSON.stringify(chips)}`
    decorations.push(Decoration.widget(size, chipElement(id, chips), { side: 1, key, ignoreSelection: true }))
  }
  return DecorationSet.create(node, decorations)
}

const markOf = (view: EditorView, { target }: Event): HTMLElement | null =>
  view.editable && target instanceof Element ? target.closest('.reading') : null
const isTouch = (): boolean => matchMedia('(pointer: coarse)').matches

/**
 * A click on marked words opens their correction and leaves the cursor in them, so they can still be retyped. A phone
 * has no room for both: there a tap opens the correction unless the keyboard is up.
 */
export const readingEvents = {
  mousedown(view: EditorView, event: MouseEvent): boolean {
    if (markOf(view, event) === null || !isTouch() || view.hasFocus()) return false
    event.preventDefault()
    return true
  },
  click(view: EditorView, event: MouseEvent): boolean {
    const mark = markOf(view, event)
    if (mark === null || (isTouch() ? view.hasFocus() : getSelection()?.isCollapsed !== true)) return false
    const { fixBlock, fixField, fixGoal } = mark.dataset
    const block = BlockId.safeParse(fixBlock).data
    const field = FIX_FIELDS.find((name) => name === fixField) ?? null
    if (block !== undefined) requestFix(mark, block, field, Number(fixGoal), !isTouch())
    return false
  },
}
