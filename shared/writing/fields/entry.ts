/** A goal or an item as words, with all that is needed to read them again after an edit. */
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { applyEdit, endOfWords, type FieldName, tailsIn } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { withoutDropped } from '#shared/plan/decisions/parts.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import {
  type BlockContext,
  type EntryKind,
  kindOf,
  NO_BLOCK_CONTEXT,
  type PlacedEntry,
  type PlanText,
  readEntries,
  type Reading,
  wordsAt,
} from '#shared/reading/reader/entries.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import type { BlockSource, PlanReading } from '#shared/reading/reader/read.ts'
import { includesTimeCell } from '#shared/reading/reader/values.ts'
import type { Plan } from '#shared/plan/plan.ts'

export type Entry = {
  kind: EntryKind
  /** The block's text without struck words, and the field lines below it. */
  text: string
  /** Among the entries of its kind in the text. */
  index: number
  /** Of an item's heading. */
  months: readonly number[]
  block: Block
  context: BlockContext
  /** For a cell of a schedule: the blocks around it, whose other cells give it values. */
  table?: Pick<PlanText, 'blocks' | 'cells' | 'conventions'>
  /** For a paragraph or a heading, whose time may date the blocks below it. */
  readAround?: PlanReading['readAround']
  /** How the paper prints bracketed fields. A plan without the setting prints them as they were typed. */
  printing?: NonNullable<Front['fields']> | 'typed'
  decisions?: Decisions | undefined
  /** The change is to become a suggestion, which carries words and no marks. */
  isWordsOnly?: boolean | undefined
  /** The words of prose that is no entry yet. Its `index` is then -1. */
  span?: Span
}

export const newEntry = (kind: EntryKind, months: readonly number[] = []): Entry => ({
  kind,
  text: '',
  index: 0,
  months,
  block: { id: '' as BlockId, kind, text: '' },
  context: NO_BLOCK_CONTEXT,
})

type ReadPlan = PlanReading & Pick<Entry, 'isWordsOnly'> & { front?: Front }

/** The first entry of a kind in a block, whether or not the plan lists it. */
export const entryOfSource = (
  { front, isWordsOnly, text, readAround }: ReadPlan,
  { block, context }: BlockSource,
  kind: EntryKind,
): Entry => ({
  kind,
  text: block.text + context.below,
  index: 0,
  months: block.months ?? [],
  block,
  context,
  ...(context.cell && { table: text }),
  ...(front && { printing: front.fields ?? 'typed', decisions: front.decisions, isWordsOnly }),
  ...((block.kind === 'paragraph' || block.kind === 'heading') && { readAround }),
})

const byBlock = memoizeWeak((entries: readonly Reading[]) => Map.groupBy(entries, ({ block }) => block))

/** The goals or the items that the plan lists for a block. */
export const listedIn = (
  plan: Plan,
  { block, kind }: { block: BlockId; kind: EntryKind },
): readonly Reading[] => byBlock(kind === 'goal' ? plan.goals : plan.monthly).get(block) ?? []

/** A block's goal or item, by its index among those that the plan lists for the block. */
export function entryIn(
  text: ReadPlan,
  { block: id, kind, index, span }: { block: BlockId; kind: EntryKind; index: number; span?: Span },
): Entry | null {
  const source = text.sourceOf(id)
  if (source === null) return null
  const { block, reading } = source
  const entry = entryOfSource(text, source, kind)
  if (span !== undefined)
    return span.start < span.end && span.end <= block.text.length
      ? { ...entry, kind: 'monthlyItem', index: -1, span }
      : null
  const key = kind === 'goal' ? 'goals' : 'monthly'
  const listed = listedIn(text.plan, { block: id, kind })
  const own = listed[index]
  if (own === undefined) return block.kind === kind && index === 0 ? entry : null
  // The plan leaves out entries that were rejected or are past. Two goals may start with the same words.
  const isAlike = (one: Reading): boolean =>
    one.start === own.start && ('task' in one || ('metric' in own && one.metric === own.metric))
  const alike = reading[key].flatMap((one, at) => (isAlike(one) ? at : []))
  return { ...entry, index: alike[index - listed.findIndex(isAlike)] ?? -1 }
}

/** The smallest edit from one text to another, so that formats and comments around it stay. */
export function editBetween(before: string, after: string): TextEdit {
  const [old, now] = [Array.from(before), Array.from(after)]
  let [head, rest] = [0, 0]
  const most = Math.min(old.length, now.length)
  while (head < most && old[head] === now[head]) head += 1
  while (head + rest < most && old.at(-1 - rest) === now.at(-1 - rest)) rest += 1
  return {
    from: old.slice(0, head).join('').length,
    to: old.slice(0, old.length - rest).join('').length,
    text: now.slice(head, now.length - rest).join(''),
  }
}

/** The entry with another text. Its block's marks, and the start of its field lines, move with their words. */
export function entryWithText(entry: Entry, text: string): Entry {
  const { block, context, months } = entry
  const isMoved = block.kind === 'monthlyItem' && months.join() !== block.months?.join()
  // The same block and context keep their cached reading.
  if (!isMoved && text === block.text + context.below) return { ...entry, text }
  const edit = editBetween(block.text + context.below, text)
  const end = edit.from + edit.text.length
  const move = (at: number): number => (at <= edit.from ? at : Math.max(end, at + end - edit.to))
  const lineEnd = text.indexOf('\n', move(block.text.length))
  const length = context.below === '' || lineEnd < 0 ? text.length : lineEnd
  const marks = block.marks?.map((mark) => ({ ...mark, from: move(mark.from), to: move(mark.to) }))
  return {
    ...entry,
    text,
    block: { ...block, text: text.slice(0, length), ...(isMoved && { months }), ...(marks && { marks }) },
    context: { ...context, below: text.slice(length), ...(isMoved && { part: null, day: null }) },
  }
}

/** The entry after these edits, one after another, so that the marks between two of them stay. */
export const withEdits = (entry: Entry, edits: readonly TextEdit[]): Entry =>
  edits.reduce((one, edit) => entryWithText(one, applyEdit(one.text, edit)), entryWithText(entry, entry.text))

/** All goals and items of the entry's text, without corrections. */
export const entriesInText = memoizeWeak((entry: Entry): PlacedEntry[] => {
  const { block, context } = entryWithText(entry, entry.text)
  return readEntries(block, context).entries
})

const byKind = memoizeWeak((entries: readonly PlacedEntry[]) =>
  Map.groupBy(entries, ({ reading }) => kindOf(reading)),
)

/** The goals or the items of the entry's text. */
export const ofKind = (entry: Entry, kind: EntryKind): readonly PlacedEntry[] =>
  byKind(entriesInText(entry)).get(kind) ?? []

export const placedOf = (entry: Entry): PlacedEntry | undefined => ofKind(entry, entry.kind)[entry.index]

/** Another entry of the same text. */
export function siblingEntry(entry: Entry, placed: PlacedEntry): Entry {
  const kind = kindOf(placed.reading)
  return { ...entry, kind, index: ofKind(entry, kind).indexOf(placed) }
}

/** Whether a member has said that this entry of the text is none. It has no row, so it needs no fields. */
export const isRejected = ({ decisions }: Entry, { reading }: PlacedEntry): boolean =>
  withoutDropped([reading], decisions).length === 0

export const readingOf = (entry: Entry): Reading | undefined => placedOf(entry)?.reading

/** Whether the entry is all of its block. */
export const isWholeBlock = (entry: Entry): boolean =>
  entry.block.kind === entry.kind && ofKind(entry, entry.kind).length <= 1

/** In a row of plain text, the words of the task's cell. */
export function taskInLine(entry: Entry): Span | undefined {
  const { title = '' } = readingOf(entry) ?? {}
  const start = entry.context.columns.length > 0 && title !== '' ? entry.block.text.indexOf(title) : -1
  return start < 0 ? undefined : { start, end: start + title.length }
}

/** 体检 | 6月 | 王芳: a row of plain text that has its time in a cell, and stands under no month heading. */
export const isDatedLine = ({ block, context }: Entry): boolean =>
  block.kind === 'monthlyItem' && !block.months?.length && includesTimeCell(block.text, context.columns)

/** What is to be done: the entry's words up to its tail. */
export function sentenceSpanOf(entry: Entry): Span {
  const { text } = entry
  const own = entry.span ?? (isWholeBlock(entry) ? taskInLine(entry) : placedOf(entry))
  const { start, end } = own ?? { start: 0, end: text.length }
  const tail = tailsIn(text).find((one) => one.start > start && one.start < end)
  // The punctuation before a field that has no brackets separates the two.
  if (tail) return { start, end: tail.isBracketed ? tail.start : endOfWords(text.slice(0, tail.start)) }
  return { start, end: own ? endOfWords(text.slice(0, end)) : end }
}

/** The words that give a field's value; null if the text has none. */
export const wordsOfField = (entry: Entry, name: FieldName): string | null =>
  wordsAt(entry.text, placedOf(entry)?.spans[name] ?? []) || null
