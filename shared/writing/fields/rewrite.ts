/**
 * Sets a field by writing words: in the span that was read, in a cell of its row, or in a labelled field. Each edit is
 * read back first; if none gives the value and leaves the rest alone, the sentence goes to the author.
 */
import { applyEdit, FIELD_LABELS, type FieldName, withoutLabelled } from '#shared/plan/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { editBetween, type Entry, placedOf, sentenceOf, withText, wordsOfField } from './entry.ts'
import { firstField, withoutLastField } from './firstField.ts'
import type { Placed } from '#shared/reading/reader/fields/placed.ts'
import { changedOthers, isWritten, isWrittenInRow } from './readBack.ts'
import { type CellEdit, cellEdits, editsInLine, waysInRow } from './row.ts'
import { overlap } from '#shared/reading/reader/fields/spans.ts'
import { FIELDS_OF, parseField } from '#shared/reading/reader/fields/values.ts'
import { type Wanted, waysToWrite } from './ways.ts'

/** The words of the fields that the author changed. '' empties a field. */
export type Changes = Partial<Record<FieldName | 'what', string>>

export type Rewrite = {
  /** The entry with its new text. An item block belongs under the heading of its `months`. */
  entry: Entry
  text: string
  /** To apply one after another. */
  edits: TextEdit[]
  /** The other cells of its row that change. */
  cells: CellEdit[]
  /** Whether a value replaced words of the author's sentence or row, which `keepsSentence` would leave. */
  replacesWords: boolean
}

export type RewriteOptions = {
  /** 保留原句: every value becomes a labelled field, because the reader misread the sentence. */
  keepsSentence?: boolean
}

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

function writeField(entry: Entry, wanted: Wanted): Step | null {
  const own = placedOf(entry)
  if (own === undefined) return firstField(entry, wanted)
  for (const step of stepsFor(entry, own, wanted)) if (step.others.length === 0) return step
  return withoutLastField(entry, own, wanted)
}

function reword(entry: Entry, what: string): { entry: Entry; edits: TextEdit[] } {
  const { start, end } = sentenceOf(entry)
  const own = editBetween(entry.text.slice(start, end), what)
  const edit = { ...own, from: start + own.from, to: start + own.to }
  const span = entry.span && { start, end: start + what.length }
  return { entry: withText({ ...entry, ...(span && { span }) }, applyEdit(entry.text, edit)), edits: [edit] }
}

/** Gives an entry another sentence and these fields. No other entry changes. */
export function rewriteEntry(
  original: Entry,
  changes: Changes,
  lang: Plan['lang'],
  { keepsSentence = false }: RewriteOptions = {},
): Rewrite {
  const { entry: reworded, edits } =
    changes.what === undefined
      ? { entry: withText(original, original.text), edits: [] }
      : reword(original, changes.what)
  let entry = reworded
  for (const name of FIELDS_OF[entry.kind]) {
    // A value's closing punctuation would be its tail's.
    const words = changes[name]?.trim().replace(/[。；;，,]$|(?<!\.\w)\.$/u, '')
    if (words === undefined || words === wordsOfField(entry, name) || (entry.span && words === '')) continue
    // A figure that was just typed in the sentence was not shown in the field, so it stays.
    const inPlace =
      !keepsSentence && (wordsOfField(entry, name) === null || wordsOfField(original, name) !== null)
    const step = writeField(entry, { name, words, labels: FIELD_LABELS[lang], inPlace, divides: true })
    edits.push(...(step?.edits ?? []))
    entry = step?.entry ?? entry
  }
  const cells = cellEdits(original, entry)
  const replacesWords =
    withoutLabelled(entry.text) !== withoutLabelled(reworded.text) ||
    cells.some(({ before }) => before !== '')
  return { entry, text: entry.text, edits, cells, replacesWords }
}
