/** Prose that is no entry becomes an item by its first field, and prose again without it. */
import { FIELD_LABELS, type LabelKey, scopedLabel } from '#shared/plan/fields/fieldLabels.ts'
import { fieldInsertion } from '#shared/plan/fields/fieldEdits.ts'
import { applyEdit, deletion, endOfWords, isOwnField, tailsIn } from '#shared/plan/fields/fields.ts'
import { kindOf, overlap, type PlacedEntry } from '#shared/reading/reader/entries.ts'
import { clausesOf, sentencesIn } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { entriesInText, type Entry, siblingEntry, entryWithText, wordsOfField } from './entry.ts'
import { OWN_LABELS } from './labels.ts'
import type { WantedField } from './ownWords.ts'
import { changedOthers } from './readBack.ts'

/** An entry after these edits of its text. */
export type EditedEntry = { entry: Entry; edits: TextEdit[] }

/** Adds the field after the first sentence or clause that then reads as an item. */
export function firstField(entry: Entry, { name, words, lang }: WantedField): EditedEntry {
  const { span = { start: 0, end: entry.text.length }, ...prose } = entry
  const { text, kind } = entry
  const plain: LabelKey = name === 'due' ? 'date' : name
  const own = text.slice(span.start, span.end)
  const places = [...sentencesIn(own), ...clausesOf(own, 'comma').slice(0, 1)].map(({ start, end }) => ({
    start: span.start + start,
    end: endOfWords(text.slice(0, span.start + end)),
  }))
  const tails = tailsIn(text)
  const usual = [plain, OWN_LABELS[plain] ?? plain].map((key) => FIELD_LABELS[lang][key])
  const scoped = scopedLabel(name, { kind, nth: null }, lang)
  for (const labels of [usual, [scoped]])
    for (const sentence of places)
      for (const label of labels) {
        const { fields = [] } = tails.find((tail) => tail.isBracketed && tail.start === sentence.end) ?? {}
        const edit = fieldInsertion(fields, sentence.end, { name, label, value: words })
        const written = entryWithText(prose, applyEdit(text, edit))
        const item = entriesInText(written).findLast(
          (one) => kindOf(one.reading) === kind && overlap(one, sentence),
        )
        const next = item && siblingEntry(written, item)
        if (next && wordsOfField(next, name) === words && changedOthers(entry, next)?.length === 0)
          return { entry: next, edits: [edit] }
      }
  // Without words there is no entry yet, but the field is kept for them.
  const edit = fieldInsertion([], endOfWords(text.slice(0, span.end)), {
    name,
    label: FIELD_LABELS[lang][plain],
    value: words,
  })
  return { entry: entryWithText(entry, applyEdit(text, edit)), edits: [edit] }
}

/** Undefined unless the field that is cleared is all that makes the entry. */
export function withoutLastField(
  entry: Entry,
  { tails }: PlacedEntry,
  { name, words }: WantedField,
): EditedEntry | undefined {
  const [field, other] = tails.flatMap(({ fields }) => fields)
  if (words !== '' || field?.name !== name || other) return undefined
  if (!isOwnField(entry.text, field) && field.scope?.kind !== 'monthlyItem') return undefined
  const edit = deletion(entry.text, field.start, field.to)
  const prose = entryWithText({ ...entry, index: -1 }, applyEdit(entry.text, edit))
  return changedOthers(entry, prose)?.length === 0 ? { entry: prose, edits: [edit] } : undefined
}
