/** Sets an entry's fields, and moves an item to the month of its new time. */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { valueDecision } from '#shared/plan/decisions/parts.ts'
import { correctionsOf, markerLength, overlap, parseField } from '#shared/reading/reader/entries.ts'
import { isAllYear, monthPhrases } from '#shared/reading/reader/values.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { blockWithFieldLines, writtenSpan } from './editEntry.ts'
import { entryMark } from '../fields/blockText.ts'
import {
  entriesInText,
  type Entry,
  isDatedLine,
  newEntry,
  placedOf,
  readingOf,
  entryWithText,
} from '../fields/entry.ts'
import { isGuessedValue } from '../fields/ownWords.ts'
import { type ChangedWords, type Rewrite, rewriteEntry } from '../fields/rewrite.ts'
import type { RewriteOptions } from '../fields/writeField.ts'
import { monthsInWords } from '../fields/fieldWords.ts'
import { moveToMonthRow } from '../schedule/monthRows.ts'
import type { MoveItem, OperationRefusal } from '../operations.ts'
import { withRowInPlace } from '../schedule/rowOrder.ts'
import { moveBlockToMonth } from '../schedule/schedule.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { foundAfter, langOfEntry, writeFields } from './writeFields.ts'

/** Whether the entry is all of an item block, which stands under a month heading. */
const isScheduled = (entry: Entry): boolean =>
  entry.block.kind === 'monthlyItem' &&
  entry.kind === 'monthlyItem' &&
  readingOf(entry)?.source !== 'prose' &&
  !isDatedLine(entry)

/** An entry that was found in prose is asked about, until it has a labelled field or is kept. */
function needsConfirming({ entry }: Rewrite): boolean {
  const own = placedOf(entry)
  if (own?.reading.source !== 'prose' || isMarked(own.reading) || entry.context.cell !== null) return false
  return Object.values(own.spans).every(([span]) => span?.label === undefined)
}

/** Whether the whole text no longer gives a row that its own block still does, as when a scheme loses its title. */
function losesRow(copy: WorkingCopy, { entry }: Rewrite): boolean {
  const own = entry.readAround && foundAfter(copy, entry)
  if (!own) return false
  const { event = null } = copy.read().sourceOf(entry.block.id)?.context ?? {}
  return copy.follow(own) === undefined || (entry.context.event !== null && event === null)
}

/** Unnumbered prose has a row only for its wording, so its new words are marked as an item. */
function keepProseRow(copy: WorkingCopy, { entry }: Rewrite): void {
  const { span, block, isWordsOnly } = entry
  const [line] = blockWithFieldLines(copy, block.id)
  const isProse = block.kind === 'paragraph' && markerLength(block.text) === 0
  if (!span || !line || !isProse || isWordsOnly || entriesInText(entry).some((one) => overlap(one, span)))
    return
  copy.apply({ type: 'mark', block: block.id, ...entryMark(writtenSpan(line, span), 'monthlyItem') })
}

export function setFields(
  copy: WorkingCopy,
  entry: Entry,
  changes: ChangedWords,
  options: RewriteOptions,
): OperationRefusal | null {
  if (changes.what?.trim() === '') return 'needsWhat'
  if (Object.keys(changes).length === 0 || moveToMonthRow(copy, entry, changes, options)) return null
  const result = withRowInPlace(copy, entry, changes.due, (now) => writeFields(copy, now, changes, options))
  if (changes.what !== undefined && losesRow(copy, result)) return 'losesRow'
  if (changes.what !== undefined) keepProseRow(copy, result)
  const { id } = result.entry.block
  const confirmed = needsConfirming(result) && foundAfter(copy, result.entry)
  if (confirmed) copy.decideRow(confirmed, 'kept')
  const entered = changes.target && foundAfter(copy, result.entry)
  if (entered) copy.answers.push({ about: entered, decisionFor: (now) => valueDecision(now, 'target') })
  const owners = readingOf(result.entry)?.owners ?? []
  const former = isGuessedValue(entry, 'owners') ? [] : (readingOf(entry)?.owners ?? [])
  copy.formerOwners.push(...former.filter((name) => !owners.includes(name)))
  if (changes.due !== undefined && isScheduled(entry)) {
    const reading = readingOf(result.entry)
    moveBlockToMonth(
      copy,
      id,
      monthsOfItem(copy, result, changes.due),
      reading && 'part' in reading ? reading.part : null,
    )
  }
  return null
}

/** The months of an item's heading. A lunar festival has its month only in the plan's year. */
function monthsOfItem(copy: WorkingCopy, { entry }: Rewrite, due: string): readonly number[] {
  if (entry.months.length > 0 || isAllYear(due) || !parseField(entry.kind, 'due', due, entry.context))
    return entry.months
  return copy.read().plan.monthly.find(({ block }) => block === entry.block.id)?.months ?? []
}

/** The time that a move sets. Null if the item's new heading says it all, so that its words stay as they are. */
function timeOfMove(
  entry: Entry,
  { months, part, keepsSentence }: Omit<MoveItem, 'type' | 'entry'>,
  lang: Plan['lang'],
): { changes: ChangedWords; options: RewriteOptions } | null {
  const placed = placedOf(entryWithText({ ...entry, months }, entry.text))
  const item = placed && 'months' in placed.reading ? placed.reading : undefined
  const isThere = item?.months.join() === months.join() && (part === undefined || item.part === part)
  const isCorrected = correctionsOf(entry.block.fix).some(({ field }) => field === 'due')
  if (isScheduled(entry) && isThere && !isCorrected) return null
  // A month in place of 3月8日 would lose the day, so that sentence stays, and its row points the difference out.
  const isLabelled = fieldsIn(entry.text).some(({ name }) => name === 'due')
  const hasDay = !isLabelled && monthPhrases(entry.text).some(({ time }) => time)
  const ownPart = placed?.spans.due && item ? item.part : null
  return {
    changes: { due: monthsInWords(months, part === undefined ? ownPart : part, lang) },
    options: { keepsSentence: keepsSentence ?? hasDay },
  }
}

export function moveItem(copy: WorkingCopy, entry: Entry, move: MoveItem): OperationRefusal | null {
  const time = timeOfMove(entry, move, langOfEntry(copy, entry))
  if (time !== null) return setFields(copy, entry, time.changes, time.options)
  moveBlockToMonth(copy, entry.block.id, move.months, move.part ?? null)
  return null
}

/** The edits that give an item these months where the author has put it herself, by dragging or pasting. */
export function editsOfMove(
  text: string,
  from: readonly number[],
  months: readonly number[],
  lang: Plan['lang'],
): TextEdit[] {
  const entry = entryWithText(newEntry('monthlyItem', from), text)
  const time = timeOfMove(entry, { months }, lang)
  return time === null ? [] : rewriteEntry(entry, time.changes, lang, time.options).edits
}
