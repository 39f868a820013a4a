/** Makes an item of prose by giving it a field. */
import { applyEdit, endOfWords, fieldInsertion, type LabelKey } from '#shared/plan/fields.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { sentencesIn } from '../phrases/clauses.ts'
import { peopleIn } from '../phrases/people.ts'
import { entriesOf, type Entry, entryOf, withText, wordsOfField } from './entry.ts'
import { changedOthers } from './readBack.ts'
import { kindOf, overlap } from './spans.ts'
import { OWN_LABELS, type Wanted } from './ways.ts'

/** The tail follows the first sentence that can take it, which usually names the work. */
export function firstField(
  entry: Entry,
  { name, words, labels }: Wanted,
): { entry: Entry; edits: TextEdit[]; others: [] } | null {
  const { span, ...prose } = entry
  if (span === undefined) return null
  const { text } = entry
  const plain = name === 'due' ? 'date' : name
  const keys: LabelKey[] = [plain, OWN_LABELS[plain] ?? plain]
  for (const { start, end } of sentencesIn(text.slice(span.start, span.end))) {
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
