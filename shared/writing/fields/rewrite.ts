/** Gives an entry another sentence and new fields. No other entry changes, unless it has the same words or budget. */
import { type FieldName, isBlankValue } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { FIELDS_OF, kindOf, type Reading, fieldValuesIn } from '#shared/reading/reader/entries.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { entriesInText, type Entry, placedOf, readingOf, withEdits, wordsOfField } from './entry.ts'
import { type ChangedWords, eventEdits } from './event.ts'
import { asOneValue } from './labels.ts'
import { festivalOf, othersLostValues, ownLostValues } from './lostValues.ts'
import { budgetCount, isInDoubt } from './readBack.ts'
import { type MarkedWords, rename, type Renamed } from './rename.ts'
import { type CellEdit, cellEdits } from './row.ts'
import {
  inPrint,
  isMovedBy,
  type RewriteOptions,
  writeBudget,
  writeField,
  writeOthers,
} from './writeField.ts'
import { writeOwners } from './writeOwners.ts'

export type { ChangedWords }

export type Rewrite = {
  /** The entry with its new text. An item block belongs under the heading of its `months`. */
  entry: Entry
  text: string
  /** To apply one after another. */
  edits: TextEdit[]
  /** The words to mark after the first edit, so that a new sentence leaves each entry its own. */
  marks: MarkedWords[]
  /** The entries that go with the old sentence. */
  dropped: Reading[]
  /** The other cells of its row, or lines of its scheme, that change. */
  cells: CellEdit[]
  /** Whether a value replaced words of the author's sentence or row, which `keepsSentence` would leave. */
  replacesWords: boolean
  /** The fields whose new value stands in the sentence or the row, and under no label. */
  inPlace: FieldName[]
}

function withChanges(
  original: Entry,
  changes: ChangedWords,
  lang: Plan['lang'],
  options: RewriteOptions,
  renamed?: Renamed,
): Rewrite {
  const kept = renamed
    ? writeOthers(renamed.entry, othersLostValues(original, renamed, lang), lang)
    : { entry: withEdits(original, []), edits: [] }
  const lost = renamed ? ownLostValues(original, kept.entry, renamed, lang) : {}
  const edits = [...(renamed?.edits ?? []), ...kept.edits]
  let { entry } = kept
  let replacesWords = false
  const inPlace: FieldName[] = []
  for (const name of FIELDS_OF[entry.kind]) {
    const typed = changes[name] ?? lost[name]
    if (typed === undefined) continue
    const value = entry.printing === 'typed' ? inPrint(entry, { name, words: typed, lang }).words : typed
    const words = isBlankValue(value) ? '' : asOneValue({ name, words: value, lang })
    const shown = wordsOfField(entry, name)
    const isSame = shown !== null && words === (isBlankValue(shown) ? '' : shown)
    // Entering the same words confirms them if they are in doubt, and moves an item that is under another month.
    const isMoved = isMovedBy(entry, name, words)
    if ((isSame && !isMoved && !isInDoubt(entry, name)) || (entry.span && words === '')) continue
    // A figure that was just typed in the sentence was not shown in the field, so it stays.
    const isUnseen = shown !== null && wordsOfField(original, name) === null
    const keepsSentence = options.keepsSentence || isSame || isUnseen || changes[name] === undefined
    const write = name === 'budget' ? writeBudget : name === 'owners' ? writeOwners : writeField
    const step = write(
      entry,
      { name, words, lang, staysInPlace: changes[name] === undefined },
      { ...options, keepsSentence },
    )
    edits.push(...step.edits)
    replacesWords ||= step.replacesWords
    const hasNewWords = step.entry !== entry && !('isAnswer' in step)
    if (hasNewWords && placedOf(step.entry)?.spans[name]?.[0]?.label === undefined) inPlace.push(name)
    entry = step.entry
  }
  const marks = renamed?.marks ?? []
  const dropped = renamed?.dropped.flatMap((one) => readingOf(one) ?? []) ?? []
  return {
    entry,
    text: entry.text,
    edits,
    marks,
    dropped,
    cells: cellEdits(original, entry),
    replacesWords,
    inPlace,
  }
}

const rowsOf = (entry: Entry, withTitles: boolean): string =>
  JSON.stringify([
    budgetCount(entry),
    entriesInText(entry).map(({ reading }) => [
      withTitles && reading.title,
      festivalOf(reading),
      FIELDS_OF[kindOf(reading)].map((name) => fieldValuesIn(kindOf(reading), name, reading)),
    ]),
  ])

export function rewriteEntry(
  original: Entry,
  changes: ChangedWords,
  lang: Plan['lang'],
  options: RewriteOptions = {},
): Rewrite {
  const { what } = changes
  const elsewhere = eventEdits(original, changes, lang)
  if (elsewhere !== null) {
    const result = withChanges(elsewhere.entry, elsewhere.rest, lang, options)
    return { ...result, cells: elsewhere.lines }
  }
  if (what === undefined) return withChanges(original, changes, lang, options)
  const result = withChanges(original, changes, lang, options, rename(original, what, true))
  if (result.marks.length === 0) return result
  // The labelled fields may make the same entries without the marks.
  const { isWordsOnly = false } = original
  const unmarked = { ...result.entry, block: withEdits(original, result.edits).block }
  if (rowsOf(unmarked, !isWordsOnly) === rowsOf(result.entry, !isWordsOnly))
    return { ...result, entry: unmarked, marks: [] }
  return isWordsOnly ? withChanges(original, changes, lang, options, rename(original, what, false)) : result
}
