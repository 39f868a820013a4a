import type { Node } from '@tiptap/pm/model'
import { TextSelection } from '@tiptap/pm/state'
import { Decoration, DecorationSet, type EditorView } from '@tiptap/pm/view'
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { isCorrected } from '#shared/plan/decisions/correction.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { type Reading, valueSpans } from '#shared/reading/reader/entries.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import { noteDecorations, type AnnexNoteRanges } from './annexNotes.ts'
import { type Chip, goalChips, itemChips } from './chips.ts'
import { entryRefOf } from './entryRefs.ts'
import { type EntryRef, LABELLED_AS, markFixTrigger, requestFix } from './fixRequest.ts'
import { sumDecorations, type SumMark } from './lineMarks.ts'

type EntryChip = Chip & { entry: EntryRef }

/** Renders corrections and questions, which the text does not show, at the end of their block. Clicking one opens its correction form. */
const chipElement =
  (chips: readonly EntryChip[]) =>
  (view: EditorView, place: () => number | undefined): HTMLElement => {
    const element = document.createElement('span')
    element.className = 'chips'
    element.contentEditable = 'false'
    for (const { words, field, entry, isOpen, why } of chips) {
      const chip = document.createElement('span')
      chip.className = isOpen ? 'chip chip-open' : 'chip'
      chip.textContent = words
      chip.title = why ?? words
      markFixTrigger(chip, field, entry.index)
      // On a phone, focus returns here when the form closes.
      chip.tabIndex = -1
      const ask = (): void => {
        if (view.editable) requestFix(chip, entry, field)
      }
      chip.addEventListener('click', ask)
      chip.addEventListener('keydown', (event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return
        event.preventDefault()
        event.stopPropagation()
        ask()
      })
      element.append(chip)
    }
    // Clicking non-editable content would move the cursor to the start of the text.
    element.addEventListener('mousedown', (event) => {
      event.preventDefault()
      const position = place()
      if (position === undefined || !view.editable) return
      view.dispatch(view.state.tr.setSelection(TextSelection.create(view.state.doc, position)))
      // On a phone that would bring up the keyboard.
      if (!matchMedia('(pointer: coarse)').matches) view.focus()
    })
    return element
  }

const isUnwritten = (reading: Reading, { field, why }: Chip): boolean =>
  field === null || why !== undefined || isCorrected(reading, LABELLED_AS[field])

/** The chip's own words in its block's text. */
function spanOf(
  text: string,
  reading: Reading,
  spans: ReturnType<typeof valueSpans>,
  chip: Chip,
): Span | undefined {
  const { field, quote } = chip
  if (field === null || isUnwritten(reading, chip)) return undefined
  const span = spans[LABELLED_AS[field]]
  if (quote === undefined) return span
  // Owners may be named in several places, each with its role.
  const start = [span?.start ?? reading.start, 0]
    .map((from) => text.indexOf(quote, from))
    .find((at) => at >= 0)
  return start === undefined ? undefined : { start, end: start + quote.length }
}

/** Splits what was read in a block into marks on its own words, and chips for what the text does not say. */
export function marksAndChips(
  text: string,
  readings: readonly Reading[],
  headingMonths?: unknown,
): { marks: (Chip & Span)[]; chips: EntryChip[] } {
  const marks: (Chip & Span)[] = []
  const chips: EntryChip[] = []
  for (const reading of readings) {
    const [entry, spans] = [entryRefOf(reading, readings), valueSpans(text, reading)]
    const earlier = new Set([...marks, ...chips].map(({ words }) => words))
    for (const chip of 'metric' in reading ? goalChips(reading) : itemChips(reading, headingMonths)) {
      const span = spanOf(text, reading, spans, chip)
      if (span && !marks.some(({ start, end }) => start < span.end && span.start < end))
        marks.push({ ...chip, ...span })
      // Running text gets no chips, and the goals of a block share deadlines and owners.
      else if (
        reading.source === 'block' &&
        isUnwritten(reading, chip) &&
        (chip.field === 'figure' || !earlier.has(chip.words))
      )
        chips.push({ ...chip, entry })
    }
  }
  return { marks, chips }
}

/** A block's decorations, at positions relative to its content. `notes` is null in a plan without an annex. */
export function decorateReadings(
  node: Node,
  id: BlockId,
  readings: readonly Reading[],
  notes: AnnexNoteRanges | null,
  sums: readonly SumMark[],
): DecorationSet {
  const { size } = node.content
  const text = node.textBetween(0, size, '', '\n')
  const { marks, chips } = marksAndChips(text, readings, node.attrs['months'])
  const decorations = marks.map(({ start, end, words, isOpen }) =>
    Decoration.inline(start, end, { class: isOpen ? 'reading reading-open' : 'reading', title: words }),
  )
  decorations.push(...sumDecorations(sums, size))
  if (notes) decorations.push(...noteDecorations(text, notes))
  else if (readings.length > 0)
    for (const { start, end } of tailsIn(text))
      // A label that opens its block, as in 目标：发展会员30人, introduces the sentence itself.
      if (start > 0) decorations.push(Decoration.inline(start, end, { class: 'tail' }))
  if (chips.length > 0) {
    const key = `chips ${id} ${JSON.stringify(chips)}`
    decorations.push(Decoration.widget(size, chipElement(chips), { side: 1, key, ignoreSelection: true }))
  }
  return DecorationSet.create(node, decorations)
}
