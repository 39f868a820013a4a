/** The item of a scheme for one event has its name in the title, and may have its owner on another line. */
import { applyEdit, BLANK_VALUE, type FieldName } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isEventLine, type WordsOf, slicedWords } from '#shared/reading/reader/entries.ts'
import { type Entry, sentenceSpanOf, wordsOfField } from './entry.ts'
import { asOneValue } from './labels.ts'
import type { CellEdit } from './row.ts'

/** The words of the fields that the author changed. '' empties a field. */
export type ChangedWords = Partial<Record<FieldName | 'what', string>>

/** The words that a new title replaces: the entry's sentence, or its event's name. */
export function titleWordsOf(entry: Entry): string {
  const { event } = entry.context
  const { start, end } = sentenceSpanOf(entry)
  return isEventLine(entry.block, event) ? slicedWords(event.name) : entry.text.slice(start, end)
}

const replaced = (old: WordsOf, words: string): WordsOf => ({
  ...old,
  end: old.start + words.length,
  text: applyEdit(old.text, { from: old.start, to: old.end, text: words }),
})

const lineOf = (before: WordsOf | null, now: WordsOf | null): CellEdit[] =>
  before && now && before.text !== now.text ? [{ block: now.block, before: before.text, text: now.text }] : []

/** Writes the changes that belong in other `lines`, and leaves the `rest`. Null for any other entry. */
export function eventEdits(
  entry: Entry,
  { what, ...changes }: ChangedWords,
  lang: Plan['lang'],
): { entry: Entry; lines: CellEdit[]; rest: ChangedWords } | null {
  const { event } = entry.context
  if (!isEventLine(entry.block, event)) return null
  const { owners: names, ...others } = changes
  const name = what === undefined ? event.name : replaced(event.name, what.replace(/\s+/gu, ' ').trim())
  const owners =
    event.owners && names !== undefined && wordsOfField(entry, 'owners') === null
      ? replaced(event.owners, asOneValue({ name: 'owners', words: names, lang }) || BLANK_VALUE)
      : event.owners
  return {
    entry: { ...entry, context: { ...entry.context, event: { name, owners } } },
    lines: [...lineOf(event.name, name), ...lineOf(event.owners, owners)],
    rest: owners === event.owners ? changes : others,
  }
}
