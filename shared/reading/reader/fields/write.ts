/**
 * Sets a field by writing words. It replaces the span that was read, or edits one labelled field. Each edit is read
 * back first; if none gives the value and leaves the rest alone, the sentence goes to the author.
 */
import { applyEdit, FIELD_LABELS, type FieldName } from '#shared/plan/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { isPending } from '../items/items.ts'
import type { Span } from '../phrases/clauses.ts'
import { editBetween, entriesOf, type Entry, placedOf, sentenceOf, withText, wordsOfField } from './entry.ts'
import type { Placed } from './placed.ts'
import { isClock } from './readFields.ts'
import { hasField, kindOf, overlap, type Reading } from './spans.ts'
import { FIELDS_OF, hasValues, parseField, valuesIn } from './values.ts'
import { unshownWords, waysToWrite } from './ways.ts'

/** The words of the fields that the author changed. '' empties a field. */
export type Changes = Partial<Record<FieldName | 'what', string>>

export type Rewrite =
  | {
      outcome: 'written'
      /** To apply one after another. */
      edits: TextEdit[]
      text: string
      /** The titles of other entries that take a new value too. */
      alsoChanges: string[]
      /** Splitting the new text here leaves those entries as they were. */
      splitAt: number | null
    }
  | { outcome: 'manual'; field: FieldName; text: string; marked: Span[] }

const sameField = (name: FieldName, before: Reading, after: Reading): boolean =>
  hasValues(after, valuesIn(kindOf(before), name, before)) && before.words?.[name] === after.words?.[name]

/** The other entries whose fields differ; null if an entry came or went, or changed in another field than `only`. */
function changedOthers(before: Entry, after: Entry, only?: FieldName): Placed[] | null {
  const [old = [], now = []] = [before, after].map((entry) =>
    entriesOf(entry)
      .filter((one) => one !== placedOf(entry))
      .toSorted((a, b) => kindOf(a.reading).localeCompare(kindOf(b.reading))),
  )
  if (old.map(({ reading }) => kindOf(reading)).join() !== now.map(({ reading }) => kindOf(reading)).join())
    return null
  const changed = now.map(({ reading }, at) =>
    FIELDS_OF[kindOf(reading)].filter((name) => !sameField(name, old[at]?.reading ?? reading, reading)),
  )
  // 经费：待定 makes an item undecided.
  if (only && changed.flat().some((name) => name !== only && name !== 'status')) return null
  return now.filter((_, at) => changed[at]?.length)
}

/** Whether the entry now has these words and their value in the field, and its other fields as before. */
function isWritten(before: Entry, after: Entry, name: FieldName, words: string): boolean {
  const [old, now] = [placedOf(before), placedOf(after)]
  if (old === undefined || now === undefined) return false
  const { time, ...wanted } = parseField(after.kind, name, words, after.context) ?? {}
  const follows = (other: FieldName): boolean =>
    // 经费：待定 makes an item undecided, and 每周五下午4:20 is a time too.
    (other === 'status' && [words, wordsOfField(before, name) ?? ''].some(isPending)) ||
    (other === 'due' && name === 'frequency' && old.reading.words?.due === now.reading.words?.due) ||
    (other === 'frequency' && 'recurrence' in wanted)
  if (
    !FIELDS_OF[after.kind].every(
      (other) => other === name || follows(other) || sameField(other, old.reading, now.reading),
    )
  )
    return false
  if (name === 'due' && after.kind !== 'goal' && isClock(words))
    return now.reading.time?.includes(time ?? words) ?? false
  const [span] = now.spans[name] ?? []
  // Without its own field, an entry takes its paragraph's or its heading's value again.
  if (words === '')
    return (
      !hasField(now.reading, name) ||
      (old.spans[name]?.[0]?.label !== undefined && !(span && overlap(span, now)) && name !== 'status')
    )
  if (span === undefined)
    return before.text === after.text && 'months' in wanted && hasValues(now.reading, wanted)
  const shown = wordsOfField(after, name) ?? ''
  if (span.label !== undefined) return shown === words
  // The sentence's own "by" is outside the span.
  const isWhole = shown === words || (words.endsWith(shown) && after.text.slice(0, span.end).endsWith(words))
  // Prose may give a shorter unit or wording, and only a goal block has a day.
  const { recurrence: _text, unit: _unit, ...values } = wanted
  return isWhole && hasValues(now.reading, values)
}

type Step = { entry: Entry; edits: TextEdit[]; others: Placed[] }

function writeField(
  entry: Entry,
  name: FieldName,
  words: string,
  lang: Plan['lang'],
  inPlace: boolean,
): Step | null {
  const own = placedOf(entry)
  if (own === undefined) return null
  const dated = name === 'due' ? parseField(entry.kind, name, words, entry.context)?.months : undefined
  const isCleared = name === 'due' && words === '' && entry.kind === 'monthlyItem'
  const months = isCleared ? [] : (dated ?? entry.months)
  const steps = waysToWrite(entry, own, { name, words, labels: FIELD_LABELS[lang], inPlace }).flatMap(
    (edits) => {
      const next = withText({ ...entry, months }, edits.reduce(applyEdit, entry.text))
      const [now, others] = [placedOf(next), inPlace ? changedOthers(entry, next, name) : []]
      if (now === undefined || others === null || !isWritten(entry, next, name, words)) return []
      // Words that several clauses share (到年底，…，…) are for the author to divide.
      const isShared =
        [own, now].every(({ spans }) => spans[name]?.[0]?.label === undefined) &&
        others.some((one) => !overlap(one, now))
      return isShared ? [] : { entry: next, edits, others }
    },
  )
  return steps.toSorted((a, b) => a.others.length - b.others.length)[0] ?? null
}

/** The start of the entry's sentence or clause, if all of `others` stand before it. */
function splitPoint(entry: Entry, others: readonly Placed[]): number | null {
  const own = placedOf(entry)
  const apart = others.filter((one) => own && !overlap(one, own))
  if (own === undefined || apart.length === 0 || apart.some(({ start }) => start > own.start)) return null
  const from = Math.max(...apart.flatMap(({ end, tails }) => [end, ...tails.map((tail) => tail.end)]))
  const between = entry.text.slice(from, own.start)
  const separator = /^.*(?:[。；;！!]|\. )\s*/su.exec(between) ?? /^.*[，,]\s*/su.exec(between)
  return separator && from + separator[0].length
}

/** Gives an entry another sentence and these fields. */
export function rewriteEntry(original: Entry, changes: Changes, lang: Plan['lang']): Rewrite {
  const edits: TextEdit[] = []
  if (changes.what !== undefined) {
    const { start, end } = sentenceOf(original)
    const edit = editBetween(original.text.slice(start, end), changes.what)
    edits.push({ ...edit, from: start + edit.from, to: start + edit.to })
  }
  const reworded = withText(original, edits.reduce(applyEdit, original.text))
  let entry = reworded
  let failed: FieldName | null = null
  for (const name of FIELDS_OF[entry.kind]) {
    // A value's closing punctuation would be its tail's.
    const words = changes[name]?.trim().replace(/[。；;，,]$|(?<!\.\w)\.$/u, '')
    if (words === undefined || words === wordsOfField(entry, name)) continue
    // A figure that was just typed in the sentence was not shown in the field, so it stays.
    const inPlace = wordsOfField(entry, name) === null || wordsOfField(original, name) !== null
    const step = writeField(entry, name, words, lang, inPlace)
    if (step === null) failed ??= name
    edits.push(...(step?.edits ?? []))
    entry = step?.entry ?? entry
  }
  const { text } = entry
  if (failed !== null) {
    const own = placedOf(entry)
    const marked = own ? [...(own.spans[failed] ?? []), ...unshownWords(entry, own, failed)] : []
    const spans = marked.map(({ start, end }) => ({ start, end })).toSorted((a, b) => a.start - b.start)
    return { outcome: 'manual', field: failed, text, marked: spans.length > 0 ? spans : [sentenceOf(entry)] }
  }
  const others = changedOthers(reworded, entry) ?? []
  const alsoChanges = others.map(({ reading }) => reading.title || reading.quote)
  return { outcome: 'written', edits, text, alsoChanges, splitAt: splitPoint(entry, others) }
}
