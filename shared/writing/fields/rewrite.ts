/**
 * Sets a field by writing words: where its value stands in the sentence or the row, or else in a labelled field. Each
 * edit is read back, and the first that gives the value and leaves every other entry alone is taken.
 */
import { applyEdit, BLANK, type FieldName, isBlank, withoutLabelled } from '#shared/plan/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { Placed } from '#shared/reading/reader/fields/placed.ts'
import { overlap } from '#shared/reading/reader/fields/spans.ts'
import { FIELDS_OF, parseField } from '#shared/reading/reader/fields/values.ts'
import { isAllYear } from '#shared/reading/reader/values/time.ts'
import { printedBudget } from '#shared/reading/render/budgetWords.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { editBetween, type Entry, placedOf, sentenceOf, withText, wordsOfField } from './entry.ts'
import { firstField, type Step, withoutLastField } from './firstField.ts'
import { addedLabels, asOneValue, changedLabels, type Way } from './labels.ts'
import { editsInSentence, editsOfRepeat, ONLY_MONTHS, type Wanted } from './ownWords.ts'
import { changedOthers, hasWords, isInDoubt, isWritten, isWrittenInRow } from './readBack.ts'
import { type CellEdit, cellEdits, editsInLine, waysInRow, wordsInRow } from './row.ts'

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
  /** The fields whose new value stands in the sentence or the row, and under no label. */
  inPlace: FieldName[]
}

export type RewriteOptions = {
  /** 保留原句: every value becomes a labelled field, because the reader misread the sentence. */
  keepsSentence?: boolean
  /** Whether another entry is about to get the same value, so that words which both share may be replaced. */
  isAlsoSet?: (other: Entry) => boolean
}

/** The months of the heading under which an item block belongs with its new time. */
function monthsFor(entry: Entry, { name, words }: Pick<Wanted, 'name' | 'words'>): readonly number[] {
  if (name !== 'due' || entry.kind !== 'monthlyItem') return entry.months
  if (isBlank(words) || isAllYear(words)) return []
  return parseField(entry.kind, name, words, entry.context)?.months ?? entry.months
}

/** Whether these words of a field take an item block from under its heading. */
export const isMovedBy = (entry: Entry, name: FieldName, words: string): boolean =>
  entry.block.kind === 'monthlyItem' && monthsFor(entry, { name, words }).join() !== entry.months.join()

const stepOf = (entry: Entry, wanted: Wanted, edits: Way): Step => ({
  entry: withText({ ...entry, months: monthsFor(entry, wanted) }, edits.reduce(applyEdit, entry.text)),
  edits,
})

/** The first way that reads back right. They are read one by one, because the first is usually taken. */
function firstRight(
  entry: Entry,
  wanted: Wanted,
  ways: readonly Way[],
  mayChange: (other: Entry) => boolean = () => false,
): Step | undefined {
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
  { name, words }: Wanted,
  mayChange: (other: Entry) => boolean,
): Step | undefined {
  const isRight = ({ entry: next }: Step): boolean =>
    isWrittenInRow(entry, next, name, words) && (changedOthers(entry, next, name)?.every(mayChange) ?? false)
  for (const next of waysInRow(entry, name, words))
    if (isRight({ entry: next, edits: [] })) return { entry: next, edits: [] }
  return editsInLine(entry, name, words)
    .map((edit) => ({ entry: withText(entry, applyEdit(entry.text, edit)), edits: [edit] }))
    .find(isRight)
}

const hasDay = ({ kind, context }: Entry, words: string | null): boolean =>
  /\d/u.test(parseField(kind, 'due', words ?? '', context)?.time ?? '')

/** A value that the row repeats in another cell, such as the month of the sentence's day, changes there too. */
function withRepeatInRow(entry: Entry, { name, words, lang }: Wanted, edits: Way): Step | undefined {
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

/** Replaces the value's own words, in the sentence or in its row. */
function inOwnWords(
  entry: Entry,
  own: Placed,
  wanted: Wanted,
  { isAlsoSet }: RewriteOptions,
): Step | undefined {
  const { name, words } = wanted
  const mayChange = (other: Entry): boolean => hasWords(other, name, words) && isAlsoSet?.(other) === true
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
function inLabel(entry: Entry, own: Placed, wanted: Wanted): Step {
  const { name, words } = wanted
  const isMoved = name === 'due' && entry.block.kind === 'monthlyItem' && own.reading.source === 'block'
  const needsNoWords = words === '' || (isMoved && (ONLY_MONTHS.test(words) || entry.text.includes(words)))
  const old = wordsOfField(entry, name)
  // A dash shows that the sentence, which still has the old words, no longer holds.
  const needsBlank = words === '' && old !== null && withoutLabelled(entry.text).includes(old)
  const changed = needsBlank
    ? undefined
    : (firstRight(entry, wanted, [...changedLabels(entry, own, wanted), ...(needsNoWords ? [[]] : [])]) ??
      withoutLastField(entry, own, wanted))
  if (changed !== undefined) return changed
  const value = { ...wanted, words: words || BLANK }
  const ways = [...(words === '' ? changedLabels(entry, own, value) : []), ...addedLabels(entry, own, value)]
  return firstRight(entry, value, ways) ?? stepOf(entry, value, ways.at(-1) ?? [])
}

/** A budget as a sentence or a cell prints it: =400*20 is 8000元（400元×20）. */
function inPrint({ table }: Entry, wanted: Wanted): Wanted {
  const { name, words, lang } = wanted
  if (name !== 'budget' || !/[=＝*＊]|\d ?(?:千|[kx]\b)/iu.test(words)) return wanted
  const { sum, working } = printedBudget(words, lang, table?.conventions.currency)
  return { ...wanted, words: working ? sum + (lang === 'en' ? ` (${working})` : `（${working}）`) : sum }
}

function writeField(
  entry: Entry,
  wanted: Wanted,
  options: RewriteOptions,
): Step & { replacesWords: boolean } {
  const { name } = wanted
  const own = placedOf(entry)
  if (own === undefined) return { ...firstField(entry, wanted), replacesWords: false }
  const old = wordsOfField(entry, name) ?? wordsInRow(entry, name) ?? ''
  const isEmptyCell = isBlank(old) && entry.context.cell !== null
  const replaced =
    !options.keepsSentence || isEmptyCell
      ? inOwnWords(entry, own, inPrint(entry, wanted), options)
      : undefined
  if (replaced !== undefined) return { ...replaced, replacesWords: replaced.entry !== entry && !isEmptyCell }

  const step = inLabel(entry, own, wanted)
  const now = placedOf(step.entry)
  const wasLabelled = own.spans[name]?.[0]?.label !== undefined && !isBlank(old)
  const repeats =
    now && wasLabelled && !options.keepsSentence ? editsOfRepeat(step.entry, now, wanted, old) : []
  const reworded = firstRight(
    step.entry,
    wanted,
    repeats.map((edit) => [edit]),
  )
  if (reworded === undefined) return { ...step, replacesWords: false }
  return { entry: reworded.entry, edits: [...step.edits, ...reworded.edits], replacesWords: true }
}

function reword(entry: Entry, what: string): Step {
  const { start, end } = sentenceOf(entry)
  const own = editBetween(entry.text.slice(start, end), what)
  const edit = { ...own, from: start + own.from, to: start + own.to }
  const span = { start, end: start + what.length }
  const next = withText(entry, applyEdit(entry.text, edit))
  const placed = placedOf(next)
  // Words that are no entry by themselves become one again by their first field.
  const isProse = entry.span ?? (placedOf(entry) && !(placed && overlap(placed, span)))
  return { entry: isProse ? { ...next, index: -1, span } : next, edits: [edit] }
}

/** The values whose words went with the old sentence. A new title changes no other cell of its row. */
function lostValues(original: Entry, reworded: Entry, what: string): Changes {
  const lost = FIELDS_OF[original.kind].flatMap((name) => {
    const isLabelled = placedOf(original)?.spans[name]?.[0]?.label !== undefined
    const words = isLabelled ? null : wordsOfField(original, name)
    const now = wordsOfField(reworded, name)
    const isKept = now !== null && (now === words || what.includes(now))
    return words === null || isKept || name === 'status' ? [] : [[name, words] as const]
  })
  return Object.fromEntries(lost)
}

/** Gives an entry another sentence and these fields. No other entry changes. */
export function rewriteEntry(
  original: Entry,
  changes: Changes,
  lang: Plan['lang'],
  options: RewriteOptions = {},
): Rewrite {
  const { entry: reworded, edits } =
    changes.what === undefined
      ? { entry: withText(original, original.text), edits: [] }
      : reword(original, changes.what)
  const lost = changes.what === undefined ? {} : lostValues(original, reworded, changes.what)
  let entry = reworded
  let replacesWords = false
  const inPlace: FieldName[] = []
  for (const name of FIELDS_OF[entry.kind]) {
    const typed = changes[name] ?? lost[name]
    if (typed === undefined) continue
    const value = entry.printing === 'typed' ? inPrint(entry, { name, words: typed, lang }).words : typed
    const words = isBlank(value) ? '' : asOneValue({ name, words: value, lang })
    const shown = wordsOfField(entry, name)
    const isSame = shown !== null && words === (isBlank(shown) ? '' : shown)
    // Entering the same words confirms them if they are in doubt, and moves an item that is under another month.
    const isMoved = isMovedBy(entry, name, words)
    if ((isSame && !isMoved && !isInDoubt(entry, name)) || (entry.span && words === '')) continue
    // A figure that was just typed in the sentence was not shown in the field, so it stays.
    const isUnseen = shown !== null && wordsOfField(original, name) === null
    const keepsSentence = options.keepsSentence || isSame || isUnseen || changes[name] === undefined
    const step = writeField(entry, { name, words, lang }, { ...options, keepsSentence })
    edits.push(...step.edits)
    replacesWords ||= step.replacesWords
    if (step.entry !== entry && placedOf(step.entry)?.spans[name]?.[0]?.label === undefined)
      inPlace.push(name)
    entry = step.entry
  }
  return { entry, text: entry.text, edits, cells: cellEdits(original, entry), replacesWords, inPlace }
}
