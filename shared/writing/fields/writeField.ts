/**
 * Sets a field by writing words: where its value stands in the sentence or the row, or else in a labelled field. Each
 * edit is read back, and the first that gives the value and leaves every other entry alone is taken.
 */
import {
  applyEdit,
  BLANK_VALUE,
  type FieldName,
  isBlankValue,
  withoutLabelled,
} from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isSameBudget } from '#shared/reading/reader/sums.ts'
import { FIELDS_OF, parseField, type PlacedEntry } from '#shared/reading/reader/entries.ts'
import { isAllYear } from '#shared/reading/reader/values.ts'
import { printedBudget } from '#shared/reading/render/budgetWords.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import {
  entriesInText,
  type Entry,
  siblingEntry,
  isDatedLine,
  isRejected,
  placedOf,
  withEdits,
  entryWithText,
  wordsOfField,
} from './entry.ts'
import { firstField, type EditedEntry, withoutLastField } from './firstField.ts'
import { addedLabels, changedLabels, type EditSequence } from './labels.ts'
import type { Values } from './lostValues.ts'
import { editsInSentence, editsOfRepeat, ONLY_MONTHS, type WantedField } from './ownWords.ts'
import { changedOthers, hasValueOfWords, isInDoubt, isWritten, isWrittenInRow } from './readBack.ts'
import { editsInLine, hasUnreadTime, waysInRow, wordsInRow } from './row.ts'

export type RewriteOptions = {
  /** 保留原句: every value becomes a labelled field, because the reader misread the sentence. */
  keepsSentence?: boolean
  /** Whether another entry is about to get the same value, so that words which both share may be replaced. */
  isAlsoSet?: (other: Entry) => boolean
  /** Nobody previews a change in bulk, so words that only repeat a labelled value stay, and are listed. */
  isInBulk?: boolean
  /** An owner whom the sentence names may be stored as an answer, and then needs no label. */
  mayAnswer?: boolean
}

/** The months of the heading under which an item block belongs with its new time. */
function monthsFor(entry: Entry, { name, words }: Pick<WantedField, 'name' | 'words'>): readonly number[] {
  if (name !== 'due' || entry.kind !== 'monthlyItem' || isDatedLine(entry)) return entry.months
  if (isBlankValue(words) || isAllYear(words)) return []
  return parseField(entry.kind, name, words, entry.context)?.months ?? entry.months
}

/** Whether these words of a field take an item block from under its heading. */
export const isMovedBy = (entry: Entry, name: FieldName, words: string): boolean =>
  entry.block.kind === 'monthlyItem' && monthsFor(entry, { name, words }).join() !== entry.months.join()

const stepOf = (entry: Entry, wanted: WantedField, edits: EditSequence): EditedEntry => ({
  entry: withEdits({ ...entry, months: monthsFor(entry, wanted) }, edits),
  edits,
})

/** The first way that reads back right. They are read one by one, because the first is usually taken. */
function firstRight(
  entry: Entry,
  wanted: WantedField,
  ways: readonly EditSequence[],
  mayChange: (other: Entry) => boolean = () => false,
): EditedEntry | undefined {
  // What an item's words take from its heading moves with them.
  const moved = monthsFor(entry, wanted) === entry.months ? entry : stepOf(entry, wanted, []).entry
  for (const way of ways) {
    const step = stepOf(entry, wanted, way)
    if (!isWritten(entry, step.entry, wanted.name, wanted.words)) continue
    if (changedOthers(moved, step.entry, wanted.name)?.every(mayChange)) return step
  }
  return undefined
}

/** Writes the value in another cell of the entry's row, or leaves the row as it is if that has it already. */
function inRow(
  entry: Entry,
  { name, words }: WantedField,
  mayChange: (other: Entry) => boolean,
): EditedEntry | undefined {
  const isRight = ({ entry: next }: EditedEntry): boolean =>
    isWrittenInRow(entry, next, name, words) && (changedOthers(entry, next, name)?.every(mayChange) ?? false)
  for (const next of waysInRow(entry, name, words))
    if (isRight({ entry: next, edits: [] })) return { entry: next, edits: [] }
  return editsInLine(entry, name, words)
    .map((edit) => ({ entry: entryWithText(entry, applyEdit(entry.text, edit)), edits: [edit] }))
    .find(isRight)
}

const hasDay = ({ kind, context }: Entry, words: string | null): boolean =>
  /\d/u.test(parseField(kind, 'due', words ?? '', context)?.time ?? '')

/** A value that the row repeats in another cell, such as the month of the sentence's day, changes there too. */
function withRepeatInRow(
  entry: Entry,
  { name, words, lang }: WantedField,
  edits: EditSequence,
): EditedEntry | undefined {
  const step = stepOf(entry, { name, words, lang }, edits)
  const repeated = wordsInRow(entry, name)
  const months = name === 'due' ? parseField(entry.kind, name, words, entry.context)?.months : undefined
  if (repeated === null || (name === 'due' && !months)) return undefined
  const onlyMonths = months && !hasDay(entry, repeated) ? months : undefined
  if (onlyMonths?.every((month) => entry.context.cell?.months.includes(month))) return undefined
  for (const next of waysInRow(step.entry, name, onlyMonths ? formatMonths(onlyMonths, null, lang) : words))
    if (isWritten(entry, next, name, words) && changedOthers(entry, next, name)?.length === 0)
      return { entry: next, edits }
  return undefined
}

/** Recruit reps | 5 reps | By Easter: the month that a row's time lacked is also its goal's. */
const isUndatedGoalOfRow = ({ block, context }: Entry, other: Entry): boolean =>
  other.kind === 'goal' &&
  context.cell !== null &&
  hasUnreadTime(context.cell) &&
  other.block.cell?.row === block.cell?.row

/** Replaces the value's own words, in the sentence or in its row. */
function inOwnWords(
  entry: Entry,
  own: PlacedEntry,
  wanted: WantedField,
  follows: (other: Entry) => boolean,
): EditedEntry | undefined {
  const { name, words } = wanted
  const mayChange = (other: Entry): boolean =>
    hasValueOfWords(other, name, words) &&
    (follows(other) || (name === 'due' && isUndatedGoalOfRow(entry, other)))
  const ways = editsInSentence(entry, own, wanted).map((edit) => [edit])
  // In 年终聚餐 | 12月18日 the row gives the time, and 年终 is part of a name.
  const isRows =
    !own.spans[name] ||
    (name === 'due' && hasDay(entry, wordsInRow(entry, name)) && !hasDay(entry, wordsOfField(entry, name)))
  const step =
    (isRows ? inRow(entry, wanted, mayChange) : withRepeatInRow(entry, wanted, ways[0] ?? [])) ??
    firstRight(entry, wanted, ways, mayChange)
  // A labelled field settles what the sentence leaves open, such as which of two sums counts.
  return step && name === 'budget' && isInDoubt(step.entry, name) ? undefined : step
}

/** Writes a labelled field, unless the item's new heading says it all. A blank field clears what stands elsewhere. */
function inLabel(
  entry: Entry,
  own: PlacedEntry,
  wanted: WantedField,
  mayChange?: (other: Entry) => boolean,
): EditedEntry {
  const { name, words } = wanted
  const isMoved = name === 'due' && entry.block.kind === 'monthlyItem' && own.reading.source === 'block'
  const needsNoWords =
    words === '' ||
    (isMoved && !wanted.staysInPlace && (ONLY_MONTHS.test(words) || entry.text.includes(words)))
  const old = wordsOfField(entry, name)
  // A dash shows that the sentence, which still has the old words, no longer holds.
  const needsBlank = words === '' && old !== null && withoutLabelled(entry.text).includes(old)
  const changed = needsBlank
    ? undefined
    : (firstRight(
        entry,
        wanted,
        [...changedLabels(entry, own, wanted), ...(needsNoWords ? [[]] : [])],
        mayChange,
      ) ?? withoutLastField(entry, own, wanted))
  if (changed !== undefined) return changed
  const value = { ...wanted, words: words || BLANK_VALUE }
  const ways = [...(words === '' ? changedLabels(entry, own, value) : []), ...addedLabels(entry, own, value)]
  return firstRight(entry, value, ways, mayChange) ?? stepOf(entry, value, ways.at(-1) ?? [])
}

/** A budget as a sentence or a cell prints it: =400*20 is 8000元（400元×20）. */
export function inPrint({ table }: Entry, wanted: WantedField): WantedField {
  const { name, words, lang } = wanted
  if (name !== 'budget' || !/[=＝*＊]|\d ?(?:千|[kx]\b)/iu.test(words)) return wanted
  const { sum, working } = printedBudget(words, lang, table?.conventions.currency)
  return { ...wanted, words: working ? sum + (lang === 'en' ? ` (${working})` : `（${working}）`) : sum }
}

/** The owner's or budget's cell of a row with one task follows that task's label, or the paper would print both. */
function withOwnCell(entry: Entry, step: EditedEntry, wanted: WantedField): EditedEntry {
  const { name, words } = wanted
  const isOnlyTask = entriesInText(entry).filter(({ reading }) => 'task' in reading).length === 1
  const hasCell = (name === 'owners' || name === 'budget') && wordsInRow(entry, name) !== null
  if (!hasCell || !isOnlyTask || entry.kind === 'goal') return step
  for (const next of waysInRow(step.entry, name, inPrint(entry, wanted).words))
    if (
      next !== step.entry &&
      hasValueOfWords(next, name, words) &&
      changedOthers(step.entry, next, name)?.length === 0
    )
      return { ...step, entry: next }
  return step
}

export function writeField(
  entry: Entry,
  wanted: WantedField,
  options: RewriteOptions,
  isSharer: (other: Entry) => boolean = () => false,
): EditedEntry & { replacesWords: boolean } {
  const { name } = wanted
  const own = placedOf(entry)
  if (own === undefined) return { ...firstField(entry, wanted), replacesWords: false }
  const old = wordsOfField(entry, name) ?? wordsInRow(entry, name) ?? ''
  const isEmptyCell = isBlankValue(old) && entry.context.cell !== null
  const replaced =
    !options.keepsSentence || isEmptyCell
      ? inOwnWords(
          entry,
          own,
          inPrint(entry, wanted),
          (other) => isSharer(other) || options.isAlsoSet?.(other) === true,
        )
      : undefined
  if (replaced !== undefined) return { ...replaced, replacesWords: replaced.entry !== entry && !isEmptyCell }

  const labelled = inLabel(entry, own, wanted, isSharer)
  if (options.keepsSentence) return { ...labelled, replacesWords: false }
  const step = withOwnCell(entry, labelled, wanted)
  const now = placedOf(step.entry)
  const wasLabelled = own.spans[name]?.[0]?.label !== undefined && !isBlankValue(old)
  const repeats =
    now && wasLabelled && !options.isInBulk ? editsOfRepeat(step.entry, now, inPrint(entry, wanted), old) : []
  const reworded = firstRight(
    step.entry,
    wanted,
    repeats.map((edit) => [edit]),
    isSharer,
  )
  if (reworded === undefined) return { ...step, replacesWords: step !== labelled }
  return { entry: reworded.entry, edits: [...step.edits, ...reworded.edits], replacesWords: true }
}

/** Writes labelled fields of other entries in the entry's text. */
export function writeOthers(
  entry: Entry,
  others: readonly [Entry, Values][],
  lang: Plan['lang'],
): EditedEntry {
  const { kind, index } = entry
  const edits: TextEdit[] = []
  let now = entry
  for (const [other, changes] of others.toReversed())
    for (const name of FIELDS_OF[other.kind]) {
      const words = changes[name]
      const own = { ...now, kind: other.kind, index: other.index }
      if (words === undefined || hasValueOfWords(own, name, words)) continue
      const placed = placedOf(own)
      const step = placed && inLabel(own, placed, { name, words, lang })
      edits.push(...(step?.edits ?? []))
      now = withEdits(now, step?.edits ?? [])
    }
  return { entry: { ...now, kind, index }, edits }
}

/** The entries that list this one's budget too. The total counts it once, so a new sum has to be theirs as well. */
function sharersOfBudget(entry: Entry): Entry[] {
  const own = placedOf(entry)
  if (!own?.reading.amount) return []
  return entriesInText(entry)
    .filter((one) => one !== own && !isRejected(entry, one) && isSameBudget(own.reading, one.reading))
    .map((one) => siblingEntry(entry, one))
}

export function writeBudget(
  entry: Entry,
  wanted: WantedField,
  options: RewriteOptions,
): ReturnType<typeof writeField> {
  const sharers = wanted.words === '' ? [] : sharersOfBudget(entry)
  if (sharers.length === 0) return writeField(entry, wanted, options)
  const isSharer = ({ block, kind, index }: Entry): boolean =>
    sharers.some((one) => one.block.id === block.id && one.kind === kind && one.index === index)
  const step = writeField(entry, wanted, options, isSharer)
  const shared = sharers.map((one): [Entry, Values] => [one, { budget: wanted.words }])
  const { entry: next, edits } = writeOthers(step.entry, shared, wanted.lang)
  return { ...step, entry: next, edits: [...step.edits, ...edits] }
}
