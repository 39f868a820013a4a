/** A block's entries, each with the words that are about it. */
import type { Front } from '#shared/plan/blocks/block.ts'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { wasEntered } from '#shared/plan/decisions/parts.ts'
import {
  type EntryKind,
  kindOf,
  type PlacedEntry,
  readEntries,
  type Reading,
  sentenceAround,
  wordsAt,
} from '../../reader/entries.ts'
import type { BlockSource } from '../../reader/read.ts'
import type { Span } from '../../reader/text.ts'
import { ANY_PREFIX, ANY_SUFFIX, whole } from '../../reader/values.ts'
import { formatMonths } from '../../render/notes.ts'
import { cellsOf } from '../../table/cells.ts'
import type { Valued } from './agreement.ts'

/** An entry of the plan with its place in its block. `scope` has the words that are about it. */
export type StatementSubject = Valued & { placed: PlacedEntry; sentence: Span; scope: Span }

/** A statement is compared with this many entries on either side, which keeps a long block linear. */
export const COMPARED_NEIGHBOURS = 8

/** The reader keeps a block's reading until the block or its context changes, so that is the key. */
export function memoizeBySource<T>(work: (source: BlockSource) => T): (source: BlockSource) => T {
  const cacheOf = memoizeWeak<BlockSource['reading'], { value?: T }>(() => ({}))
  return (source) => (cacheOf(source.reading).value ??= work(source))
}

const placedIn = memoizeBySource(({ block, context }): PlacedEntry[] => readEntries(block, context).entries)

/** Pairs a block's entries of one kind with their places. The plan leaves out those that were rejected or are past. */
function withPlaces(
  source: BlockSource,
  kind: EntryKind,
  entries: readonly Reading[],
): [Reading, PlacedEntry][] {
  const read: readonly Reading[] = kind === 'goal' ? source.reading.goals : source.reading.monthly
  const places = placedIn(source).filter(({ reading }) => kindOf(reading) === kind)
  const byStart = Map.groupBy(places, (_, index) => read[index]?.start)
  return entries.flatMap((entry): [Reading, PlacedEntry][] => {
    const placed = kindOf(entry) === kind ? byStart.get(entry.start)?.shift() : undefined
    return placed ? [[entry, placed]] : []
  })
}

const IS_CURRENCY = whole(ANY_PREFIX, ANY_SUFFIX)

/** "We have put aside £350": a sum that the rules took for a goal may be the budget of the work before it. */
export const mayBeBudget = (entry: Reading | undefined): boolean =>
  entry !== undefined && 'metric' in entry && IS_CURRENCY.test(entry.unit ?? '')

/** An item block is all about its item. Elsewhere an entry has its sentence, and what follows up to the next entry's. */
export function subjectsOf(
  source: BlockSource,
  entries: readonly Reading[],
  lang: Plan['lang'],
  front: Front,
): StatementSubject[] {
  const { text, kind } = source.block
  const pairs = [...withPlaces(source, 'monthlyItem', entries), ...withPlaces(source, 'goal', entries)]
  const sorted = pairs.toSorted(([, a], [, b]) => a.start - b.start)
  const sentences = sorted.map(([, placed]) => (kind === 'cell' ? placed : sentenceAround(text, placed)))
  return sorted.map(([entry, placed], at) => {
    const own = sentences[at] ?? placed
    const next = sentences
      .slice(at + 1, at + 1 + COMPARED_NEIGHBOURS)
      .find(({ start }, step) => start > own.start && !mayBeBudget(sorted[at + 1 + step]?.[0]))
    const isWhole = kind === 'monthlyItem' && entry.source === 'block'
    const start = isWhole || (at === 0 && (kind === 'cell' || kind === 'goal')) ? 0 : own.start
    const end = isWhole ? text.length : Math.max(own.end, next?.start ?? text.length)
    const { time, ...cells } = cellsOf(entry, lang)
    const isTimeEntered = isEntered({ entry, placed }, 'due', front)
    // An item's `time` may be a day from its sentence, although its heading gives it another month.
    const inherited = 'task' in entry ? formatMonths(entry.months, entry.part, lang) : time
    const words = wordsAt(text + source.context.below, placed.spans.due ?? []) || source.context.cell?.words
    const due = (isTimeEntered && words) || inherited
    return {
      entry,
      placed,
      sentence: own,
      scope: { start, end },
      shown: { ...cells, due, status: '' },
      isTimeEntered,
    }
  })
}

export const isLabelled = ({ spans }: PlacedEntry, field: FieldName): boolean =>
  spans[field]?.[0]?.label !== undefined

/** Whether the author gave the entry this value, under a label or in place of its old words. */
export const isEntered = (
  { entry, placed }: Pick<StatementSubject, 'entry' | 'placed'>,
  field: FieldName,
  { decisions }: Front,
): boolean => isLabelled(placed, field) || wasEntered(entry, field, decisions)
