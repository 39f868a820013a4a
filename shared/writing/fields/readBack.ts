/** Reads an edit back: it must give the new value, and leave the rest alone. */
import { type FieldName, isBlankValue } from '#shared/plan/fields/fields.ts'
import { isSameBudget } from '#shared/reading/reader/sums.ts'
import {
  doubtedField,
  FIELDS_OF,
  hasField,
  hasValues,
  isClock,
  saysPending,
  kindOf,
  parseField,
  type PlacedEntry,
  readBlock,
  type Reading,
  fieldValuesIn,
} from '#shared/reading/reader/entries.ts'
import {
  entriesInText,
  type Entry,
  siblingEntry,
  placedOf,
  readingOf,
  entryWithText,
  wordsOfField,
} from './entry.ts'
import { rereadCells, wordsInRow } from './row.ts'

const sameField = (name: FieldName, before: Reading, after: Reading): boolean =>
  hasValues(after, fieldValuesIn(kindOf(before), name, before)) &&
  before.words?.[name] === after.words?.[name]

const othersIn = (entry: Entry): PlacedEntry[] =>
  entriesInText(entry)
    .filter((one) => one !== placedOf(entry))
    .toSorted((a, b) => kindOf(a.reading).localeCompare(kindOf(b.reading)))

const kindsOf = (entries: readonly PlacedEntry[]): string =>
  entries.map(({ reading }) => kindOf(reading)).join()

/** How many of a text's budgets the total counts. One that overlapping entries share counts once. */
export function budgetCount(entry: Entry): number {
  const priced = entriesInText(entry).flatMap(({ reading }) => (reading.amount ? reading : []))
  return priced.filter((one, at) => !priced.slice(0, at).some((other) => isSameBudget(one, other))).length
}

/** 1、筹备（时间：3月） would date the list below it, and be no item itself. */
function changesBlocksBelow(before: Entry, after: Entry, name: FieldName | undefined): boolean {
  const { readAround, block } = after
  if (readAround === undefined || (name !== undefined && name !== 'due' && name !== 'frequency')) return false
  const [old = [], now = []] = [before, after].map((entry) => {
    const { goals, monthly } = readAround(entry.block)
    return [...goals, ...monthly]
  })
  const below = (readings: readonly Reading[]): string =>
    JSON.stringify(readings.filter((one) => one.block !== block.id))
  return (
    below(old) !== below(now) ||
    now.filter((one) => one.block === block.id).length !== entriesInText(after).length
  )
}

/**
 * The other entries whose fields differ, in its block or its table. Null if an entry came or went, or changed in
 * another field than `only`.
 */
export function changedOthers(before: Entry, after: Entry, only?: FieldName): Entry[] | null {
  if (changesBlocksBelow(before, after, only)) return null
  if (only && only !== 'budget' && budgetCount(before) !== budgetCount(after)) return null
  const others: Entry[] = []
  for (const [earlier, later] of [[before, after] as const, ...rereadCells(before, after)]) {
    const [old, now] = [othersIn(earlier), othersIn(later)]
    if (kindsOf(old) !== kindsOf(now)) return null
    for (const [at, one] of now.entries()) {
      const { reading } = one
      const changed = FIELDS_OF[kindOf(reading)].filter(
        (name) => !sameField(name, old[at]?.reading ?? reading, reading),
      )
      // 经费：待定 makes an item undecided.
      if (only && changed.some((name) => name !== only && name !== 'status')) return null
      if (changed.length > 0) others.push(siblingEntry(later, one))
    }
  }
  return others
}

function keepsOtherFields(before: Entry, after: Entry, name: FieldName, words: string): boolean {
  const [old, now] = [readingOf(before), readingOf(after)]
  if (old === undefined || now === undefined) return false
  const oldWords = wordsOfField(before, name) ?? wordsInRow(before, name) ?? ''
  const follows = (other: FieldName): boolean =>
    // 经费：待定 makes an item undecided, and 每周五下午4:20 is a time too.
    (other === 'status' &&
      ([words, oldWords].some(saysPending) || saysPending(before.text) !== saysPending(after.text))) ||
    (other === 'due' && name === 'frequency' && old.words?.due === now.words?.due) ||
    (other === 'frequency' && 'recurrence' in (parseField(after.kind, name, words, after.context) ?? {}))
  return FIELDS_OF[after.kind].every(
    (other) => other === name || follows(other) || sameField(other, old, now),
  )
}

/** Whether the entry has the value of these words, wherever it takes it from. */
export function hasValueOfWords(entry: Entry, name: FieldName, words: string): boolean {
  const reading = readingOf(entry)
  if (reading === undefined) return false
  const said = parseField(entry.kind, name, words, entry.context)
  if (said === null)
    return (
      !hasField(reading, name) &&
      (words === '' ||
        words === (wordsOfField(entry, name) ?? wordsInRow(entry, name) ?? reading.words?.[name]))
    )
  // Only a goal block has a day, and an item keeps its hour.
  const { time, ...values } = said
  return hasValues(reading, values) && (entry.kind === 'goal' || (reading.time ?? '').includes(time ?? ''))
}

/** Whether the reader would ask about this field, and leave a budget out of the total. */
export function isInDoubt(entry: Entry, name: FieldName): boolean {
  const { block, context } = entryWithText(entry, entry.text)
  const { goals, monthly } = readBlock({ ...block, fix: null }, context)
  return doubtedField((entry.kind === 'goal' ? goals : monthly)[entry.index]) === name
}

export const isWrittenInRow = (before: Entry, after: Entry, name: FieldName, words: string): boolean =>
  hasValueOfWords(after, name, words) && keepsOtherFields(before, after, name, words)

/** Whether the entry now has these words and their value in the field, and its other fields as before. */
export function isWritten(before: Entry, after: Entry, name: FieldName, words: string): boolean {
  const [old, now] = [placedOf(before), placedOf(after)]
  if (old === undefined || now === undefined || !keepsOtherFields(before, after, name, words)) return false
  const { time, ...wanted } = parseField(after.kind, name, words, after.context) ?? {}
  if (name === 'due' && after.kind !== 'goal' && isClock(words))
    return now.reading.time?.includes(time ?? words) ?? false
  const [span] = now.spans[name] ?? []
  if (words === '') {
    // A lunar festival would get its month again from the plan's period.
    const isDatedLater = name === 'due' && 'festival' in now.reading && now.reading.festival !== null
    return !hasField(now.reading, name) && !isDatedLater && isBlankValue(now.reading.words?.[name] ?? '')
  }
  // The heading gives the month, and a day that the sentence had for that month is now read.
  const isUnderHeading =
    before.text === after.text &&
    'months' in wanted &&
    hasValues(now.reading, wanted) &&
    (span === undefined || (!time && before.months.join() !== after.months.join()))
  if (span === undefined || isUnderHeading) return isUnderHeading
  const shown = wordsOfField(after, name) ?? ''
  if (span.label !== undefined)
    return shown === words && (!isBlankValue(words) || !hasField(now.reading, name))
  // The sentence's own "by", and a budget's working, are outside the span.
  const isWhole =
    shown === words ||
    (name === 'budget' && after.text.startsWith(words, span.start)) ||
    (words.endsWith(shown) && after.text.slice(0, span.end).endsWith(words))
  // Prose may give a shorter unit or wording, and only a goal block has a day.
  const { recurrence: _text, unit: _unit, ...values } = wanted
  return isWhole && hasValues(now.reading, values)
}
