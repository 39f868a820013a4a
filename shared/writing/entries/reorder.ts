/** Puts a row before or after another, where the text can hold that order. Numbers and month headings keep their places. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { listKey, paragraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import { overlap, type PlacedEntry } from '#shared/reading/reader/entries.ts'
import { endOfItem } from '../change/blockLists.ts'
import { fillsBlock } from './deleteEntry.ts'
import { blockWithFieldLines, rotateWords, writtenSpan } from './editEntry.ts'
import { type Entry, ofKind, placedOf, readingOf } from '../fields/entry.ts'
import { differingFields } from '../fields/fieldWords.ts'
import { renumberLists } from './listNumbers.ts'
import { wordsOfEntry } from './lists.ts'
import type { OperationRefusal, Reorder } from '../operations.ts'
import { moveRowBeside } from '../schedule/rowOrder.ts'
import { headsAllYear } from '../schedule/schedule.ts'
import type { FoundEntry, WorkingCopy } from '../change/workingCopy.ts'
import { keepValues } from './writeFields.ts'

type Place = Reorder['place']

/** Gives the goal or item blocks of a new order the labels that those places had. */
function keepLabels(copy: WorkingCopy, before: readonly Block[], from: number, to: number): void {
  const { kind } = before[from] ?? {}
  const indexesIn = (blocks: readonly Block[]): number[] =>
    [...blocks.slice(from, to + 1).entries()].flatMap(([at, one]) => (one.kind === kind ? from + at : []))
  const [old, now] = [indexesIn(before), indexesIn(copy.blocks)]
  const set = (at: number, wanted: Pick<Block, 'number' | 'monthHeading' | 'lead' | 'tail'>): void => {
    const block = copy.blocks[at]
    const changed = Object.entries(wanted).filter(
      ([name, value]) => value !== undefined && value !== block?.[name as keyof typeof wanted],
    )
    if (block && changed.length > 0)
      copy.apply({ type: 'set', block: block.id, attributes: Object.fromEntries(changed) })
  }
  for (const [place, at] of now.entries()) {
    const { number = null, monthHeading = null, lead = null, tail = null } = before[old[place] ?? 0] ?? {}
    set(at, { number, lead, tail, ...(kind === 'monthlyItem' && { monthHeading }) })
  }
  if (old.join() === now.join() && before[to - 1]?.kind === kind) return
  // A field line ends a run, so the automatic labels after it may have changed.
  const labels = blockLabels(copy.first.front, before)
  for (const [place, at] of now.entries()) {
    const [wanted, drawn] = [labels[old[place] ?? 0], blockLabels(copy.first.front, copy.blocks)[at]]
    if (wanted && wanted.monthHeading !== drawn?.monthHeading) set(at, { monthHeading: wanted.monthHeading })
    if (wanted && wanted.number !== drawn?.number) set(at, { number: wanted.number })
  }
}

const listOf = (text: string): number | null => {
  const number = paragraphNumber(text)
  return number && listKey(number)
}

/** Whether the blocks are goals, or items under one month heading, with nothing but paragraphs between them. */
const isOneRun = ([first, ...rest]: readonly Block[]): boolean =>
  rest.every(
    (one) =>
      one.kind === 'paragraph' ||
      (one.kind === first?.kind &&
        one.months?.join() === first.months?.join() &&
        !one.monthHeading &&
        !headsAllYear(one)),
  )

function moveListItem(copy: WorkingCopy, own: Block, place: Place, other: Block): boolean {
  const [at, anchor] = [copy.indexOf(own.id), copy.indexOf(other.id)]
  const [first, ...rest] = copy.blocks.slice(Math.min(at, anchor), Math.max(at, anchor) + 1)
  const depth = first?.list?.depth ?? 0
  const isOneList =
    own.list?.depth === other.list?.depth &&
    rest.every(({ list }) => list && (list.depth > depth || (list.depth === depth && list.index > 0)))
  // Field lines move only as the item's own list.
  const holdsLines = [at, anchor].every(
    (index) =>
      index + blockWithFieldLines(copy, copy.blocks[index]?.id ?? own.id).length <=
      endOfItem(copy.blocks, index),
  )
  if (isOneList && holdsLines) copy.apply({ type: 'moveBeside', block: own.id, place, other: other.id })
  return isOneList && holdsLines
}

/** Moves a block with its field lines, a list item, or a cell's row. False if the text cannot hold that order. */
export function moveLine(copy: WorkingCopy, id: BlockId, place: Place, otherId: BlockId): boolean {
  const [own, other] = [copy.block(id), copy.block(otherId)]
  if (own === undefined || own.kind !== other?.kind || own.kind === 'heading') return false
  if (own.cell) return moveRowBeside(copy, own, place, other)
  if (own.list) return moveListItem(copy, own, place, other)
  const { blocks } = copy
  const [lines, otherLines] = [blockWithFieldLines(copy, id), blockWithFieldLines(copy, otherId)]
  const [at, anchor] = [copy.indexOf(id), copy.indexOf(otherId)]
  const [from, to] = [Math.min(at, anchor), Math.max(at + lines.length, anchor + otherLines.length)]
  const range = blocks.slice(from, to)
  const isParagraph = own.kind === 'paragraph'
  if (
    isParagraph
      ? range.some(({ kind }) => kind !== own.kind) || listOf(own.text) !== listOf(other.text)
      : !isOneRun(range)
  )
    return false
  const target = place === 'before' ? anchor : anchor + otherLines.length
  if (target === at || target === at + lines.length) return true
  copy.apply({ type: 'move', blocks: lines.map((line) => line.id), before: blocks[target]?.id ?? null })
  if (!isParagraph) keepLabels(copy, blocks, from, to)
  renumberLists(copy, blocks, id)
  return true
}

const alikeIn = (entry: Entry): readonly PlacedEntry[] => ofKind(entry, entry.kind)

/** Several tasks in one cell or paragraph change places, and its numbers and punctuation stay. */
function moveWords(copy: WorkingCopy, entry: Entry, place: Place, other: Entry): boolean {
  const { block, index } = entry
  const places = alikeIn(entry).map((one) => ({
    block: block.id,
    ...writtenSpan(block, wordsOfEntry(entry, one)),
  }))
  if (places.some((one, at) => at > 0 && overlap(one, places[at - 1] ?? one))) return false
  const before = other.index + (place === 'after' ? 1 : 0)
  rotateWords(copy, places, index, before > index ? before - 1 : before)
  return true
}

/** Running text reads by its order, so the move holds only if the entries in these blocks still read as they did. */
function readingAlike(copy: WorkingCopy, blocks: readonly Block[], move: () => boolean): boolean {
  const entries = (): FoundEntry[] => blocks.flatMap(({ id }) => copy.entriesIn(id))
  const before = entries()
  if (!move()) return false
  keepValues(copy, before)
  return (
    entries().length === before.length &&
    before.every((old) => {
      const now = copy.follow(old)?.reading
      return (
        now !== undefined && now.title === old.reading.title && differingFields(old.reading, now).length === 0
      )
    })
  )
}

/** The table sorts a month's items by their third of the month, whatever their order in the text. */
function isSameTime(entry: Entry, other: Entry): boolean {
  const [own, theirs] = [readingOf(entry), readingOf(other)]
  if (!own || !theirs || !('task' in own && 'task' in theirs)) return entry.kind === other.kind
  const isShared = own.months.some((month) => theirs.months.includes(month))
  return own.part === theirs.part && (isShared || own.months.length + theirs.months.length === 0)
}

function move(copy: WorkingCopy, entry: Entry, place: Place, other: Entry): boolean {
  const { id, kind } = entry.block
  if (id === other.block.id)
    return readingAlike(copy, [entry.block], () => moveWords(copy, entry, place, other))
  const isAtEdge = other.index === (place === 'before' ? 0 : alikeIn(other).length - 1)
  const isOwnLine = kind === 'cell' || kind === entry.kind ? alikeIn(entry).length === 1 : fillsBlock(entry)
  if (!isAtEdge || !isOwnLine) return false
  const moveOwn = (): boolean => moveLine(copy, id, place, other.block.id)
  if (kind !== 'paragraph') return moveOwn()
  const [at, anchor] = [copy.indexOf(id), copy.indexOf(other.block.id)]
  return readingAlike(copy, copy.blocks.slice(Math.min(at, anchor), Math.max(at, anchor) + 2), moveOwn)
}

export function reorderEntries(
  copy: WorkingCopy,
  entry: Entry,
  place: Place,
  other: Entry,
): OperationRefusal | null {
  if (placedOf(entry) === undefined || placedOf(other) === undefined) return 'gone'
  if (entry.block.id === other.block.id && entry.kind === other.kind && entry.index === other.index)
    return null
  return isSameTime(entry, other) && move(copy, entry, place, other) ? null : 'fixedOrder'
}
