/** Makes a goal or an item of some words by marking them, or of a line by its attribute, so the text stays as it is (RULES R13). */
import { endOfWords, tailsIn } from '#shared/plan/fields/fields.ts'
import { CHOSEN_ROWS } from '#shared/plan/blocks/row.ts'
import { decidedBlocks } from '#shared/plan/decisions/decisions.ts'
import { isDrop, withoutDropped } from '#shared/plan/decisions/parts.ts'
import {
  type EntryKind,
  hasField,
  kindOf,
  markerLength,
  overlap,
  type PlacedEntry,
  quoteSpan,
  type Reading,
  sentenceAround,
} from '#shared/reading/reader/entries.ts'
import { entryMarksOf, isWholeLine } from '#shared/reading/reader/decisions.ts'
import { isChosenRow } from '#shared/reading/reader/lines.ts'
import { clausesOf, type Span } from '#shared/reading/reader/text.ts'
import { countLineAgain, decideLine, isOneRow } from './decideLine.ts'
import { writtenSpan } from './editEntry.ts'
import { entryMark, lineMark } from '../fields/blockText.ts'
import { placedOf } from '../fields/entry.ts'
import { differingFields } from '../fields/fieldWords.ts'
import { wordsOfEntry } from './lists.ts'
import type { ChangeRowKind, EntryRef, BlockSpan, OperationRefusal } from '../operations.ts'
import type { FoundEntry, WorkingCopy } from '../change/workingCopy.ts'
import { keepValues, restoreFields, writeFields } from './writeFields.ts'

export type ToEntry = Omit<ChangeRowKind, 'of'> & { of: EntryRef | BlockSpan; kind: EntryKind }

function passageOf(copy: WorkingCopy, of: EntryRef | BlockSpan): BlockSpan | null {
  if (!('kind' in of)) {
    const isInText =
      of.start >= 0 && of.end <= (copy.first.blocks.find(({ id }) => id === of.block)?.text.length ?? 0)
    return isInText ? copy.passageNow(of) : null
  }
  const entry = copy.entryAt(of)
  const own = entry && placedOf(entry)
  const words = entry && (own ? wordsOfEntry(entry, own) : entry.span)
  if (!words) return null
  // A goal may quote only a clause of the line that it is.
  if (isOneRow(copy.first.plan, entry.block))
    return { block: entry.block.id, start: 0, end: copy.block(entry.block.id)?.text.length ?? 0 }
  // A clause before the entry that only names its owner is not a part of it.
  const start = Math.max(words.start, own?.start ?? 0)
  return { block: entry.block.id, ...writtenSpan(entry.block, { start, end: words.end }) }
}

/** An entry that the words touch. Offsets are those of the text as written. */
type Touched = {
  kind: EntryKind
  all: Span
  /** Its first clause that is more than a date. */
  name: Span
  /** The figure or the time for which the reader took it. */
  anchor: Span | undefined
}

function nameOf(text: string, { start: from, end: to, spans, tails }: PlacedEntry): Span {
  const [date] = spans.due ?? []
  const clauses = clausesOf(text, 'comma').map((clause) => {
    const start = Math.max(from, clause.start)
    return {
      start: date && date.start <= start ? Math.max(start, date.end) : start,
      end: Math.min(to, clause.end, tails[0]?.start ?? to),
    }
  })
  return clauses.find(({ start, end }) => /\p{L}/u.test(text.slice(start, end))) ?? { start: from, end: to }
}

function touchedBy(copy: WorkingCopy, words: BlockSpan): Touched[] {
  return copy.entriesIn(words.block).flatMap((found) => {
    const entry = overlap(quoteSpan(found.reading), words) ? copy.entryOf(found) : null
    const own = entry && placedOf(entry)
    if (!entry || !own) return []
    const [anchor] = own.spans.target ?? own.spans.due ?? own.spans.frequency ?? []
    return {
      kind: entry.kind,
      all: writtenSpan(entry.block, { start: own.start, end: wordsOfEntry(entry, own).end }),
      name: writtenSpan(entry.block, nameOf(entry.text, own)),
      anchor: anchor && writtenSpan(entry.block, anchor),
    }
  })
}

/** Words that have this share of an entry's name mean that entry, although they leave out an "and" or its later clauses. */
const MIN_SHARE = 0.6

const hasShare = (words: Span, name: Span): boolean =>
  Math.min(words.end, name.end) - Math.max(words.start, name.start) >= MIN_SHARE * (name.end - name.start)

/** The words after a lead-in mean the entry too: the 加强会务 of 目标：加强会务. */
function means(text: string, words: Span, { name }: Touched): boolean {
  const lead = /^[^：:]+[：:] ?(?=\D)/u.exec(text.slice(name.start, name.end))?.[0].length ?? 0
  return hasShare(words, name) || hasShare(words, { ...name, start: name.start + lead })
}

/** Marks the words without their line's number. Deleting the entry keeps the 2. of its line, which would then be a goal. */
function mark(copy: WorkingCopy, words: BlockSpan, kind: EntryKind, months?: readonly number[]): void {
  const { text = '' } = copy.block(words.block) ?? {}
  const first = markerLength(text)
  const start = words.start < first && first < words.end ? first : words.start
  const { block, end } = words
  const isWhole = isWholeLine(text, words)
  if (isWhole) decideLine(copy, block, CHOSEN_ROWS[kind === 'goal' ? kind : 'item'])
  const line = copy.block(block)
  // The attribute is enough, unless she gave months or the line's words would divide it.
  if (isWhole && line && isChosenRow(line) && entryMarksOf(line).length === 0 && !months?.length) return
  const made = isWhole
    ? lineMark(block, { start, end }, kind, months)
    : entryMark({ start, end }, kind, months)
  copy.apply({ type: 'mark', block, ...made })
}

/** Marks all of the entry that the words mean, if that gives one entry with its name and takes in no other. */
function markWhole(copy: WorkingCopy, words: BlockSpan, old: Touched, { kind, months }: ToEntry): boolean {
  const { block } = words
  const all = { block, start: Math.min(words.start, old.all.start), end: Math.max(words.end, old.all.end) }
  const entriesAt = (span: Span): FoundEntry[] =>
    copy.entriesIn(block).filter(({ reading }) => overlap(quoteSpan(reading), span))
  return (
    entriesAt(all).length === entriesAt(words).length &&
    copy.attempt(() => {
      mark(copy, all, kind, months)
      const [made, other] = entriesAt(all).filter(({ reading }) => kindOf(reading) === kind)
      return made !== undefined && other === undefined && overlap(quoteSpan(made.reading), old.name)
    })
  )
}

/** A mark replaces the entries of its kind that it touches, so one that only loses a later clause is marked too. */
function keepStart(copy: WorkingCopy, words: BlockSpan, { kind, all, anchor }: Touched): void {
  const { text = '', kind: blockKind } = copy.block(words.block) ?? {}
  const last = clausesOf(text, 'comma').findLast(({ end }) => end <= words.start)
  if (blockKind === 'monthlyItem' && kind === blockKind) return
  if (last && anchor && anchor.end <= last.end)
    mark(copy, { block: words.block, start: all.start, end: endOfWords(text.slice(0, last.end)) }, kind)
}

/** A new entry does not take the owner or the budget that was entered for another sentence of its paragraph. */
function dropInherited(copy: WorkingCopy, made: FoundEntry): void {
  const entry = copy.entryOf(made)
  const own = entry && placedOf(entry)
  if (!entry || !own) return
  const sentence = sentenceAround(entry.text, own)
  const brackets = tailsIn(entry.text).filter((tail) => tail.isBracketed && !overlap(tail, sentence))
  const inherited = (['owners', 'budget'] as const).filter((name) =>
    own.spans[name]?.some((span) => brackets.some((tail) => overlap(tail, span))),
  )
  writeFields(copy, entry, Object.fromEntries(inherited.map((name) => [name, ''])), { keepsSentence: true })
}

/** The reading without its doubt about a sum that a member has counted since. */
function asDecided({ first: { plan } }: WorkingCopy, reading: Reading): Reading {
  const entries: Reading[] = 'task' in reading ? plan.monthly : plan.goals
  const listed = entries.find(({ block, quote }) => block === reading.block && quote === reading.quote)
  return listed?.amount ? { ...reading, doubt: listed.doubt } : reading
}

const isWholeItem = ({ reading }: FoundEntry): boolean => 'task' in reading && reading.source === 'block'

export function changeKind(copy: WorkingCopy, operation: ToEntry): OperationRefusal | null {
  const { kind, months } = operation
  const words = passageOf(copy, operation.of)
  if (words === null || words.start >= words.end || copy.block(words.block) === undefined) return 'gone'
  const isInWords = ({ reading }: FoundEntry): boolean => overlap(quoteSpan(reading), words)
  const [before, touched] = [copy.entriesIn(words.block), touchedBy(copy, words)]
  const { text = '' } = copy.block(words.block) ?? {}
  // A mark would cut a task off from its row's budget, so a rejected one is only kept again.
  const rejected = before.find(
    ({ reading }) =>
      kindOf(reading) === kind &&
      hasShare(words, quoteSpan(reading)) &&
      withoutDropped([reading], copy.first.front.decisions).length === 0,
  )
  if (rejected && copy.block(words.block)?.cell && !months?.length) {
    copy.decideRow(rejected, 'kept')
    return null
  }
  const meant = touched.find((one) => one.kind !== kind && means(text, words, one))
  if (!meant || !markWhole(copy, words, meant, operation)) mark(copy, words, kind, months)
  const divided = touched.find((one) => one.kind === kind && one.name.end <= words.start)
  if (divided) keepStart(copy, words, divided)

  // The entry that it replaces may have had its owner or budget from a correction, its row or another clause.
  const replaced = before.find(
    (one) => kindOf(one.reading) !== kind && copy.follow(one) === undefined,
  )?.reading
  const now = copy.entriesIn(words.block).find((one) => isInWords(one) && kindOf(one.reading) === kind)
  if (now && copy.block(words.block)?.row !== undefined) countLineAgain(copy, words)
  // Words that were dropped count again.
  if (now && decidedBlocks(copy.first.front.decisions, isDrop).has(words.block)) copy.decideRow(now, 'kept')
  if (replaced && now) {
    const lost = differingFields(asDecided(copy, replaced), now.reading).filter(
      (name) => hasField(replaced, name) && (name !== 'due' || !hasField(now.reading, name)),
    )
    restoreFields(copy, now, replaced, lost)
  } else if (now && touched.length === 0) dropInherited(copy, now)
  // Once all of an item block is marked, each part has the fields that follow it, which were the whole item's.
  const isDivided =
    kind === 'monthlyItem' && before.some(isWholeItem) && !copy.entriesIn(words.block).some(isWholeItem)
  keepValues(
    copy,
    before.filter((one) => !isInWords(one) && !(isDivided && 'task' in one.reading)),
  )
  return null
}
