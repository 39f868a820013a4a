/**
 * Sets a field by writing words: in the span that was read, in a cell of its row, or in a labelled field. Each edit is
 * read back first; if none gives the value and leaves the rest alone, the sentence goes to the author.
 */
import { applyEdit, FIELD_LABELS, type FieldName } from '#shared/plan/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import type { Span } from '#shared/reading/reader/text/clauses.ts'
import { editBetween, type Entry, placedOf, readingOf, sentenceOf, withText, wordsOfField } from './entry.ts'
import { firstField, withoutLastField } from './firstField.ts'
import type { Placed } from '#shared/reading/reader/fields/placed.ts'
import { changedOthers, hasWords, isWritten, isWrittenInRow } from './readBack.ts'
import { type CellEdit, cellEdits, editsInLine, waysInRow } from './row.ts'
import { overlap } from '#shared/reading/reader/fields/spans.ts'
import { FIELDS_OF, parseField } from '#shared/reading/reader/fields/values.ts'
import { unshownWords, type Wanted, waysToWrite } from './ways.ts'

/** The words of the fields that the author changed. '' empties a field. */
export type Changes = Partial<Record<FieldName | 'what', string>>

/** `entry` has the resulting text. */
export type Rewrite = { entry: Entry } & (
  | {
      outcome: 'written'
      /** To apply one after another. */
      edits: TextEdit[]
      text: string
      /** The other cells of its row that change. */
      cells: CellEdit[]
      /** The titles of other entries that take a new value too. */
      alsoChanges: string[]
      /** Splitting the new text here leaves those entries as they were. */
      splitAt: number | null
    }
  | { outcome: 'manual'; field: FieldName; text: string; marked: Span[] }
)

/** Whether another entry may take the new value too. */
export type MayShare = (other: Entry) => boolean

type Step = { entry: Entry; edits: TextEdit[]; others: Entry[] }

/** The other entries of the same text, as they are placed in it. */
const placedBeside = ({ block }: Entry, others: readonly Entry[]): Placed[] =>
  others.flatMap((other) => (other.block.id === block.id && placedOf(other)) || [])

/** The ways that read back right, best first. They are read one by one, because the first is usually taken. */
function* stepsFor(entry: Entry, own: Placed, wanted: Wanted): Generator<Step> {
  const { name, words, inPlace } = wanted
  for (const next of own.spans[name] ? [] : waysInRow(entry, name, words)) {
    const others = isWrittenInRow(entry, next, name, words) ? changedOthers(entry, next, name) : null
    if (others !== null) yield { entry: next, edits: [], others }
  }
  for (const edit of own.spans[name] ? [] : editsInLine(entry, name, words)) {
    const next = withText(entry, applyEdit(entry.text, edit))
    const others = isWrittenInRow(entry, next, name, words) ? changedOthers(entry, next, name) : null
    if (others !== null) yield { entry: next, edits: [edit], others }
  }
  const dated = name === 'due' ? parseField(entry.kind, name, words, entry.context)?.months : undefined
  const isCleared = name === 'due' && words === '' && entry.kind === 'monthlyItem'
  const months = isCleared ? [] : (dated ?? entry.months)
  for (const edits of waysToWrite(entry, own, wanted)) {
    const next = withText({ ...entry, months }, edits.reduce(applyEdit, entry.text))
    const [now, others] = [placedOf(next), inPlace ? changedOthers(entry, next, name) : []]
    if (now === undefined || others === null || !isWritten(entry, next, name, words)) continue
    // Words that several clauses share (到年底，…，…) are for the author to divide.
    const isShared =
      [own, now].every(({ spans }) => spans[name]?.[0]?.label === undefined) &&
      placedBeside(next, others).some((one) => !overlap(one, now))
    if (!isShared) yield { entry: next, edits, others }
  }
}

/** The way that changes the fewest other entries. Its `others` leaves out those that may share the value. */
function writeField(entry: Entry, wanted: Wanted, mayShare: MayShare | undefined): Step | null {
  const own = placedOf(entry)
  if (own === undefined) return firstField(entry, wanted)
  let best: Step | null = null
  for (const step of stepsFor(entry, own, wanted)) {
    const others = step.others.filter((one) => !(hasWords(one, wanted.name, wanted.words) && mayShare?.(one)))
    if (others.length < (best?.others.length ?? Infinity)) best = { ...step, others }
    if (others.length === 0) break
  }
  return best ?? withoutLastField(entry, own, wanted)
}

/** The start of the entry's sentence or clause, if all of `others` stand before it. */
function splitPoint(entry: Entry, others: readonly Placed[]): number | null {
  const own = placedOf(entry)
  const apart = others.filter((one) => own && !overlap(one, own))
  if (own === undefined || entry.block.kind === 'cell') return null
  if (apart.length === 0 || apart.some(({ start }) => start > own.start)) return null
  const from = Math.max(...apart.flatMap(({ end, tails }) => [end, ...tails.map((tail) => tail.end)]))
  const between = entry.text.slice(from, own.start)
  const separator = /^.*(?:[。；;！!]|\. )\s*/su.exec(between) ?? /^.*[，,]\s*/su.exec(between)
  return separator && from + separator[0].length
}

function reword(entry: Entry, what: string): { entry: Entry; edits: TextEdit[] } {
  const { start, end } = sentenceOf(entry)
  const own = editBetween(entry.text.slice(start, end), what)
  const edit = { ...own, from: start + own.from, to: start + own.to }
  const span = entry.span && { start, end: start + what.length }
  return { entry: withText({ ...entry, ...(span && { span }) }, applyEdit(entry.text, edit)), edits: [edit] }
}

/**
 * Gives an entry another sentence and these fields. Without `mayShare`, a tail that ends a paragraph stays the whole
 * paragraph's. With it, other entries keep their values if the text can say so.
 */
export function rewriteEntry(
  original: Entry,
  changes: Changes,
  lang: Plan['lang'],
  mayShare?: MayShare,
): Rewrite {
  const { entry: reworded, edits } =
    changes.what === undefined
      ? { entry: withText(original, original.text), edits: [] }
      : reword(original, changes.what)
  let entry = reworded
  let failed: FieldName | null = null
  let isShared = false
  for (const name of FIELDS_OF[entry.kind]) {
    // A value's closing punctuation would be its tail's.
    const words = changes[name]?.trim().replace(/[。；;，,]$|(?<!\.\w)\.$/u, '')
    if (words === undefined || words === wordsOfField(entry, name) || (entry.span && words === '')) continue
    // A figure that was just typed in the sentence was not shown in the field, so it stays.
    const inPlace = wordsOfField(entry, name) === null || wordsOfField(original, name) !== null
    const wanted = { name, words, labels: FIELD_LABELS[lang], inPlace, divides: mayShare !== undefined }
    const step = writeField(entry, wanted, mayShare)
    if (step === null) failed ??= name
    isShared ||= !inPlace || Boolean(step?.others.length)
    edits.push(...(step?.edits ?? []))
    entry = step?.entry ?? entry
  }
  const { text } = entry
  if (failed !== null) {
    const own = placedOf(entry)
    const marked = own ? [...(own.spans[failed] ?? []), ...unshownWords(entry, own, failed)] : []
    const spans = marked.map(({ start, end }) => ({ start, end })).toSorted((a, b) => a.start - b.start)
    return {
      outcome: 'manual',
      field: failed,
      text,
      marked: spans.length > 0 ? spans : [sentenceOf(entry)],
      entry,
    }
  }
  const others = (isShared && changedOthers(reworded, entry)) || []
  return {
    outcome: 'written',
    edits,
    text,
    entry,
    cells: cellEdits(original, entry),
    alsoChanges: others.flatMap((other) => readingOf(other) ?? []).map(({ title, quote }) => title || quote),
    splitAt: splitPoint(entry, placedBeside(entry, others)),
  }
}
