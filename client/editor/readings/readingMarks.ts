/** Underlines the words that a block's values were read from. */
import type { Node } from '@tiptap/pm/model'
import { Decoration } from '@tiptap/pm/view'
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { isCorrected } from '#shared/plan/decisions/correction.ts'
import { type Reading, valueSpans } from '#shared/reading/reader/entries.ts'
import { pricesIn } from '#shared/reading/reader/sums.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import { type FieldLabel, goalLabels, itemLabels } from './fieldLabels.ts'
import { LABELLED_AS } from './fixRequest.ts'

/** A row's price needs no currency and no label, and may be a rate that its cost is a multiple of. */
function priceOf(text: string, reading: Reading): Span | undefined {
  const prices = pricesIn(text)
  return (
    prices.find(({ amount }) => amount.value === reading.amount?.value) ??
    prices.find(({ amount }) => amount.per !== undefined)
  )
}

/** The label's own words in its block's text. A corrected value has none. */
function spanOf(
  text: string,
  reading: Reading,
  spans: ReturnType<typeof valueSpans>,
  { field, quote }: FieldLabel,
): Span | undefined {
  if (isCorrected(reading, LABELLED_AS[field])) return undefined
  const span = spans[LABELLED_AS[field]]
  if (field === 'amount') return span ?? priceOf(text, reading)
  if (quote === undefined) return span
  // Owners may be named in several places, each with its role.
  const start = [span?.start ?? reading.start, 0]
    .map((from) => text.indexOf(quote, from))
    .find((at) => at >= 0)
  return start === undefined ? undefined : { start, end: start + quote.length }
}

/** What was read in a block, with the words that say it. */
export function readingMarksIn(
  text: string,
  readings: readonly Reading[],
  headingMonths?: unknown,
): (FieldLabel & Span)[] {
  const marks: (FieldLabel & Span)[] = []
  for (const reading of readings) {
    const spans = valueSpans(text, reading)
    for (const label of 'metric' in reading ? goalLabels(reading) : itemLabels(reading, headingMonths)) {
      const span = spanOf(text, reading, spans, label)
      if (span && !marks.some(({ start, end }) => start < span.end && span.start < end))
        marks.push({ ...label, start: span.start, end: span.end })
    }
  }
  return marks
}

export const readingDecorations = (node: Node, text: string, readings: readonly Reading[]): Decoration[] =>
  readingMarksIn(text, readings, node.attrs['months']).map(({ start, end, words }) =>
    Decoration.inline(start, end, { class: 'reading', title: words }),
  )

/** A label that opens its block, as in 目标：发展会员30人, introduces the sentence itself. */
export const tailDecorations = (text: string): Decoration[] =>
  tailsIn(text).flatMap(({ start, end }) =>
    start > 0 ? Decoration.inline(start, end, { class: 'tail' }) : [],
  )
