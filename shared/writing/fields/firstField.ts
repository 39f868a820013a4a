/** Makes an item of prose by giving it a field, and prose of it again by taking that away. */
import {
  applyEdit,
  deletion,
  endOfWords,
  fieldInsertion,
  isOwnField,
  type LabelKey,
} from '#shared/plan/fields.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { clausesOf, sentencesIn } from '#shared/reading/reader/text/clauses.ts'
import { peopleIn } from '#shared/reading/reader/phrases/people.ts'
import { entriesOf, type Entry, entryOf, withText, wordsOfField } from './entry.ts'
import type { Placed } from '#shared/reading/reader/fields/placed.ts'
import { changedOthers } from './readBack.ts'
import { kindOf, overlap } from '#shared/reading/reader/fields/spans.ts'
import { OWN_LABELS, type Wanted } from './ways.ts'

type Step = { entry: Entry; edits: TextEdit[]; others: [] }

/** The tail follows the first sentence that can take it, which usually names the work, or else the first clause. */
export function firstField(entry: Entry, { name, words, labels }: Wanted): Step | null {
  const { span, ...prose } = entry
  if (span === undefined) return null
  const { text } = entry
  const plain = name === 'due' ? 'date' : name
  const keys: LabelKey[] = [plain, OWN_LABELS[plain] ?? plain]
  const own = text.slice(span.start, span.end)
  for (const { start, end } of [...sentencesIn(own), ...clausesOf(own, 'comma').slice(0, 1)]) {
    const sentence = { start: span.start + start, end: endOfWords(text.slice(0, span.start + end)) }
    // The field would contradict its sentence.
    if (name === 'owners' && peopleIn(text.slice(sentence.start, sentence.end)).owners.length > 0) return null
    for (const key of keys) {
      const edit = fieldInsertion([], sentence.end, { name, label: labels[key], value: words })
      const written = withText(prose, applyEdit(text, edit))
      const item = entriesOf(written).findLast(
        (one) => kindOf(one.reading) === entry.kind && overlap(one, sentence),
      )
      const next = item && entryOf(written, item)
      if (next && wordsOfField(next, name) === words && changedOthers(entry, next)?.length === 0)
        return { entry: next, edits: [edit], others: [] }
    }
  }
  return null
}

/** Null unless the field that is cleared is all that makes the entry. */
export function withoutLastField(entry: Entry, { tails }: Placed, { name, words }: Wanted): Step | null {
  const [field, other] = tails.flatMap(({ fields }) => fields)
  if (words !== '' || field?.name !== name || other || !isOwnField(entry.text, field)) return null
  const edit = deletion(entry.text, field.start, field.to)
  const prose = withText({ ...entry, index: -1 }, applyEdit(entry.text, edit))
  return changedOthers(entry, prose)?.length === 0 ? { entry: prose, edits: [edit], others: [] } : null
}
