/**
 * Replaces an entry's sentence. The rules may read the new words as no entry, or as part of a neighbour, so the words
 * of each entry that would not stay as it is are marked.
 * A suggestion carries no marks, so there the renamed entry itself may go with the old words.
 */
import { endOfWords, fieldDeletions, fieldsIn } from '#shared/plan/fields/fields.ts'
import {
  type EntryKind,
  type FieldValues,
  kindOf,
  markerLength,
  overlap,
  type PlacedEntry,
  sentenceAround,
} from '#shared/reading/reader/entries.ts'
import { overlapping, type Span } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { entryMark, spanAfter, withMark } from './blockText.ts'
import {
  editBetween,
  entriesInText,
  type Entry,
  siblingEntry,
  isRejected,
  isWholeBlock,
  ofKind,
  placedOf,
  readingOf,
  sentenceSpanOf,
  withEdits,
} from './entry.ts'

export type MarkedWords = Span & { kind: EntryKind }

export type Renamed = {
  entry: Entry
  edits: TextEdit[]
  /** To mark after the first edit. */
  marks: MarkedWords[]
  /** The new words. */
  title: Span
  /** The other entries that stay, as they were and as they are. */
  others: { before: Entry; now: Entry }[]
  /** The entries that were read from the old words too, and go with them. */
  dropped: Entry[]
  /** The entries that the rules now find outside the new words. */
  added: Entry[]
}

const withMarks = (entry: Entry, marks: readonly MarkedWords[]): Entry => ({
  ...entry,
  block: marks.map((words) => entryMark(words, words.kind)).reduce(withMark, entry.block),
})

const wordsOf = (one: PlacedEntry, edit: TextEdit): MarkedWords => ({
  ...spanAfter(one, edit),
  kind: kindOf(one.reading),
})

const hasEntry = (entry: Entry, { kind, start, end }: MarkedWords): boolean =>
  ofKind(entry, kind).some((one) => one.start === start && one.end === end)

const alikeIn = (entry: Entry, words: Span): PlacedEntry[] =>
  ofKind(entry, entry.kind).filter((one) => overlap(one, words))

/** The entries outside the new words that the rules did not find before. */
function newcomers(entry: Entry, next: Entry, title: Span, edit: TextEdit): PlacedEntry[] {
  const known = entriesInText(entry)
    .filter((old) => old !== placedOf(entry))
    .map((old) => wordsOf(old, edit))
  return entriesInText(next).filter(
    (one) =>
      !overlap(one, title) && overlapping(known, one).every(({ kind }) => kind !== kindOf(one.reading)),
  )
}

/** Where the labels of these entries' values start. */
const labelsOf = (entries: readonly PlacedEntry[]): number[] =>
  entries.flatMap(({ spans }) =>
    Object.values(spans).flatMap((all) => all.flatMap(({ label }) => label ?? [])),
  )

const isSameRoutine = (one: FieldValues, other: FieldValues = {}): boolean =>
  Boolean(one.recurrence) && one.recurrence?.every === other.recurrence?.every

function marksFor(entry: Entry, next: Entry, title: Span, edit: TextEdit): MarkedWords[] {
  const old = sentenceSpanOf(entry)
  const neighbours = entriesInText(entry)
    .filter((one) => !overlap(one, old) && !isRejected(entry, one))
    .map((one) => wordsOf(one, edit))
  const found = alikeIn(next, title).map((one) => sentenceSpanOf(siblingEntry(next, one)))
  // Several items can have the same words, as in 上半年和下半年各办一场.
  const isReadAlike =
    found.length === alikeIn(entry, old).length &&
    found.every(({ start, end }) => start >= title.start && end <= title.end) &&
    labelsOf(alikeIn(next, title)).length >= labelsOf(alikeIn(entry, old)).length &&
    neighbours.every((one) => hasEntry(next, one)) &&
    newcomers(entry, next, title, edit).length === 0
  const typedEnd = edit.from + endOfWords(edit.text)
  const showsTyped = edit.text === '' || found.some(({ start, end }) => start <= edit.from && typedEnd <= end)
  if (isReadAlike && showsTyped) return []

  const words = { kind: entry.kind, start: title.start, end: endOfWords(next.text.slice(0, title.end)) }
  // A later clause would become an entry itself, and repeat this one or take the fields that follow it.
  const limit = Math.min(
    sentenceAround(next.text, words).end,
    ...neighbours.flatMap(({ start }) => (start >= title.end ? start : [])),
  )
  const later = newcomers(entry, withMarks(next, [words]), title, edit).filter(
    ({ end, tails, reading }) =>
      end <= limit && (tails.length > 0 || isSameRoutine(reading, readingOf(entry))),
  )
  const own = { ...words, end: Math.max(words.end, ...later.map(({ end }) => end)) }
  const marked = withMarks(next, [own])
  // A mark would replace an entry that the rules still find in the same words.
  if (isReadAlike && entriesInText(marked).length < entriesInText(next).length) return []
  return [own, ...neighbours.filter((one) => !hasEntry(marked, one))]
}

/** Pairs each entry with the one that has most of its words after the edit. The entries outside the old words choose first. */
function successors(
  entry: Entry,
  own: PlacedEntry,
  next: Entry,
  title: Span,
  edit: TextEdit,
): Map<PlacedEntry, PlacedEntry> {
  const pairs = new Map<PlacedEntry, PlacedEntry>()
  const left = new Set(entriesInText(next))
  const rankOf = (one: PlacedEntry): number => (one === own ? 1 : overlap(one, own) ? 2 : 0)
  for (const one of entriesInText(entry).toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const words = one === own ? title : spanAfter(one, edit)
    const shareOf = ({ start, end }: Span): number =>
      (Math.min(end, words.end) - Math.max(start, words.start)) /
      (Math.max(end, words.end) - Math.min(start, words.start))
    const { index } = siblingEntry(entry, one)
    const distanceOf = (other: PlacedEntry): number => Math.abs(siblingEntry(next, other).index - index)
    const [best] = overlapping(ofKind(next, kindOf(one.reading)), words)
      .filter((other) => left.has(other))
      .toSorted((a, b) => shareOf(b) - shareOf(a) || distanceOf(a) - distanceOf(b))
    if (best === undefined) continue
    pairs.set(one, best)
    left.delete(best)
  }
  return pairs
}

/** Deletes the labelled fields that only dropped entries had, because another entry would take them. */
function withoutFieldsOf(
  entry: Entry,
  dropped: readonly PlacedEntry[],
  next: Entry,
  edit: TextEdit,
): TextEdit[] {
  const kept = labelsOf(entriesInText(entry).filter((one) => !dropped.includes(one)))
  const starts = labelsOf(dropped)
    .filter((start) => !kept.includes(start))
    .map((start) => spanAfter({ start, end: start + 1 }, edit).start)
  const fields = fieldsIn(next.text).filter(({ start }) => starts.includes(start))
  return fieldDeletions(next.text, fields).toReversed()
}

/** A list's items keep their full stops, unless the full stop is all that the author took away. */
function withFullStop(old: string, words: string): string {
  const end = endOfWords(old)
  return endOfWords(words) < words.length || words === old.slice(0, end) ? words : words + old.slice(end)
}

/** The end of the last bracket that closes none, and the start of the first that stays open. */
function unpairedBrackets(text: string): { head: number; tail: number } {
  const open: number[] = []
  let head = 0
  for (const { 0: bracket, index } of text.matchAll(/[（()）]/gu))
    if ('（('.includes(bracket)) open.push(index)
    else if (open.pop() === undefined) head = index + 1
  return { head, tail: open[0] ?? text.length }
}

/** The words that a new title replaces. An aside that goes on outside the sentence stays whole. */
function replacedBy(entry: Entry, words: string): Span {
  const { text } = entry
  const { start, end } = sentenceSpanOf(entry)
  const [old, now] = [unpairedBrackets(text.slice(start, end)), unpairedBrackets(words)]
  const isOpened = unpairedBrackets(text.slice(0, start)).tail < start && now.head === 0
  const isClosed = unpairedBrackets(text.slice(end)).head > 0 && now.tail === words.length
  return { start: isOpened ? start + old.head : start, end: isClosed ? start + old.tail : end }
}

/** A line keeps its typed number, unless the number is all that the author took away. */
function withNumber(old: string, words: string): string {
  const length = markerLength(words) === 0 ? markerLength(old) : 0
  return words === old.slice(length) ? words : old.slice(0, length) + words
}

/** Without `mayMark`, the entry itself is dropped if the rules find none in its new words. */
export function rename(entry: Entry, words: string, mayMark: boolean): Renamed {
  const { start, end } = replacedBy(entry, words)
  const old = entry.text.slice(start, end)
  const what = withFullStop(old, start === 0 ? withNumber(old, words) : words)
  const typed = editBetween(old, what)
  const edit = { ...typed, from: start + typed.from, to: start + typed.to }
  const title = { start, end: start + what.length }
  const edited = withEdits(entry, [edit])
  const own = placedOf(entry)
  if (own === undefined) {
    // Prose becomes an entry by its first field.
    const next = entry.span ? { ...edited, span: title } : edited
    return { entry: next, edits: [edit], marks: [], title, others: [], dropped: [], added: [] }
  }

  const marks = mayMark && !isWholeBlock(entry) ? marksFor(entry, edited, title, edit) : []
  const marked = withMarks(edited, marks)
  const pairs = successors(entry, own, marked, title, edit)
  const rest = entriesInText(entry).filter((one) => one !== own && !isRejected(entry, one))
  const dropped = [own, ...rest].filter((one) => !pairs.has(one))
  const deletions = withoutFieldsOf(entry, dropped, marked, edit)
  const next = withEdits(marked, deletions)
  const inNext = (one: PlacedEntry): Entry => ({
    ...next,
    kind: kindOf(one.reading),
    index: siblingEntry(marked, one).index,
  })
  const successorOf = (one: PlacedEntry): Entry | undefined => {
    const now = pairs.get(one)
    return now && inNext(now)
  }
  return {
    entry: successorOf(own) ?? { ...next, index: -1, span: title },
    edits: [edit, ...deletions],
    marks,
    title,
    others: rest.flatMap((one) => {
      const now = successorOf(one)
      return now ? { before: siblingEntry(entry, one), now } : []
    }),
    dropped: dropped.map((one) => siblingEntry(entry, one)),
    added: newcomers(entry, marked, title, edit).map(inNext),
  }
}
