/**
 * Scoped fields (本目标经费, This task’s lead) are one entry's alone. The block is read without them, so they can change
 * no other entry, and they are applied last, so they always hold.
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import {
  FIELD_NAMES,
  fieldDeletions,
  fieldsIn,
  type LabelledField,
  tailsIn,
} from '#shared/plan/fields/fields.ts'
import { sentencesIn, type Span } from '../text/clauses.ts'
import { described, withFields } from './applyFields.ts'
import {
  cutOut,
  labelledItem,
  type PlacedEntry,
  type PlacedReadings,
  type Readings,
  withEntries,
} from './placed.ts'
import { type FieldSpans, kindOf, overlap, quoteSpan } from './spans.ts'
import { FIELDS_OF } from './values.ts'
import { withValues } from './withValues.ts'

/** More are read as ordinary fields, as they would take quadratic time. */
const MAX_SCOPED = 400

/** The last entry of the field's kind that starts before it and reaches its sentence; without one, of the other kind. */
function holderOf(
  entries: readonly PlacedEntry[],
  { name, scope }: LabelledField,
  sentence: Span,
): PlacedEntry | undefined {
  const near = entries
    .filter((one) => overlap(one, sentence) && FIELDS_OF[kindOf(one.reading)].includes(name))
    .toSorted((a, b) => a.start - b.start)
  const ofKind = near.filter(({ reading }) => kindOf(reading) === scope?.kind)
  const last = ofKind.at(-1) ?? near.at(-1)
  return (scope?.nth && last && ofKind.filter((one) => overlap(one, last))[scope.nth - 1]) || last
}

/** Moves an entry from the text without scoped fields to the text as written. */
function asWritten(entry: PlacedEntry, text: string, offsetOf: (at: number) => number): PlacedEntry {
  const move = ({ start, end }: Span): Span => ({
    start: offsetOf(start),
    end: end > start ? offsetOf(end - 1) + 1 : offsetOf(start),
  })
  const spans: FieldSpans = {}
  for (const name of FIELD_NAMES)
    if (entry.spans[name])
      spans[name] = entry.spans[name].map((span) => ({
        ...move(span),
        ...(span.label !== undefined && { label: offsetOf(span.label) }),
      }))
  const { start, end } = move(quoteSpan(entry.reading))
  return {
    ...move(entry),
    spans,
    tails: entry.tails.map((tail) => ({ ...tail, ...move(tail) })),
    reading: { ...entry.reading, start, quote: text.slice(start, end) },
  }
}

/** Reads a block as `withFields` does, and then applies its scoped fields. */
export function withScopedFields<T extends Readings>(
  block: Block,
  context: Parameters<typeof withFields>[1],
  read: (block: Block) => T,
): PlacedReadings<T> {
  const fields = fieldsIn(block.text).filter(({ scope }) => scope)
  if (fields.length === 0 || fields.length > MAX_SCOPED) return withFields(block, context, read)
  const { rest, kept } = cutOut(block, fieldDeletions(block.text, fields))
  const { readings, entries: found } = withFields(rest, context, read)
  const sentences = sentencesIn(rest.text)
  const text = block.text + context.below
  const tails = tailsIn(text)
  const inRest = (offset: number): number => kept.findLastIndex((at) => at < offset) + 1
  const taken = new Map<PlacedEntry, LabelledField[]>()
  for (const field of fields.filter(({ from, to }) => from < to)) {
    const end = inRest(field.start)
    // A semicolon between the fields of a bracket ends no sentence.
    const bracket = tails.find(
      (tail) => tail.isBracketed && tail.start < field.start && field.start < tail.end,
    )
    const before = inRest(bracket?.start ?? field.start)
    const sentence = { start: sentences.findLast(({ start }) => start < before)?.start ?? 0, end }
    let holder = holderOf(found, field, sentence)
    // A task's field makes an item of words that have none.
    if (holder === undefined && field.scope?.kind === 'monthlyItem' && end > 0) {
      const item = labelledItem(rest, sentence)
      holder = { ...item, reading: described(item, rest.text) }
      found.push(holder)
    }
    if (holder !== undefined) taken.set(holder, [...(taken.get(holder) ?? []), field])
  }

  const source = { text, tails, months: block.months ?? [], context }
  const offsetOf = (at: number): number => kept[at] ?? at + block.text.length - rest.text.length
  const entries = found.map((one): PlacedEntry => {
    const moved = asWritten(one, text, offsetOf)
    const own = taken.get(one) ?? []
    const places = [...moved.tails, ...own.map(({ start, to }) => ({ start, end: to }))]
    const entry = { ...moved, tails: tails.filter((tail) => places.some((place) => overlap(place, tail))) }
    const valued = own.length > 0 ? withValues(entry, own, source) : entry
    const { words } = described(valued, text)
    const isBlockItem = block.kind === 'monthlyItem' && one.reading.quote === rest.text
    return {
      ...valued,
      reading: { ...valued.reading, ...(words && { words }), ...(isBlockItem && { quote: block.text }) },
    }
  })
  if (found.length > readings.goals.length + readings.monthly.length)
    entries.sort((a, b) => a.start - b.start)
  return withEntries(readings, entries)
}
