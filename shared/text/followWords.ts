/**
 * Follows a comment's words through one change of the text. Words that the change keeps are shifted. Words that it
 * removes are looked for among those that it adds, since a split, a join or a move deletes and inserts.
 */
import type { BlockId } from '#shared/plan/ids.ts'
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { pairBy } from '#shared/plan/compare/pairBy.ts'
import { labelLength } from './lineLabel.ts'
import type { Passage, SpotSpan } from './passages.ts'
import { sharedEnd, sharedStart } from './sharedEnds.ts'

/** Passages, with the position at which each one's words begin. */
export type PositionedPassages = { passages: readonly Passage[]; starts: readonly number[] }
export type TextRange = { from: number; to: number }
/** Old positions that the change kept, and by how much they moved. */
export type Kept = TextRange & { shift: number }
/** Characters that took the place of others within one line. Either range may be empty. */
export type ReplacedRange = { old: TextRange; now: TextRange }
export type TextChange = {
  before: PositionedPassages
  after: PositionedPassages
  kept: Kept[]
  replaced: ReplacedRange[]
}

/** The characters that a change removed or added, without line breaks. Each has its position and its block. */
export type Excerpt = { text: string; positions: number[]; blocks: BlockId[] }
/** Removed words: `from` and `to` are offsets in `source`. */
export type Removed = TextRange & { source: Excerpt }

/** So many characters on either side tell equal words apart. */
const CONTEXT = 32
/** With its matching context, a removed fragment must be this long, or it may be found by chance. */
const MIN_MATCH = 4
/** A full stop occurs thousands of times in a long plan. */
const MAX_HITS = 200

export const rangeOfSpan = ({ starts }: PositionedPassages, { from, to }: SpotSpan): TextRange => ({
  from: (starts[from.passage] ?? 0) + from.offset,
  to: (starts[to.passage] ?? 0) + to.offset,
})

export function spanOf(lines: PositionedPassages, { from, to }: TextRange): SpotSpan {
  const passage = countLeading(lines.starts, (start) => start <= from) - 1
  const start = lines.starts[passage] ?? 0
  return { from: { passage, offset: from - start }, to: { passage, offset: to - start } }
}

/** Sorted, with those that touch made one. */
export function united(ranges: readonly TextRange[]): TextRange[] {
  const all: TextRange[] = []
  for (const { from, to } of ranges.filter((one) => one.from < one.to).sort((a, b) => a.from - b.from)) {
    const last = all.at(-1)
    if (last && from <= last.to) last.to = Math.max(last.to, to)
    else all.push({ from, to })
  }
  return all
}

export const sizeOf = (ranges: readonly TextRange[]): number =>
  ranges.reduce((size, { from, to }) => size + to - from, 0)

/** The change between two texts whose steps are not known. Of a line that differs, the common start and end are kept. */
export function changeBetween(before: PositionedPassages, after: PositionedPassages): TextChange {
  const partners = pairBy(after.passages, before.passages, [
    ({ block, text }) => [`${block} ${text}`],
    ({ block }) => [block],
  ])
  const change: TextChange = { before, after, kept: [], replaced: [] }
  for (const [line, { text: old }] of before.passages.entries()) {
    const partner = partners[line] ?? -1
    const [from = 0, at = 0, now] = [
      before.starts[line],
      after.starts[partner],
      after.passages[partner]?.text,
    ]
    if (now === undefined) continue
    const most = Math.min(old.length, now.length)
    let [head, tail] = [sharedStart(old, now), sharedEnd(old, now)]
    // Where the two overlap, the shorter one is the coincidence.
    if (head >= tail) tail = Math.min(tail, most - head)
    else head = Math.min(head, most - tail)
    const [oldEnd, end] = [from + old.length - tail, at + now.length - tail]
    change.kept.push(
      { from, to: from + head, shift: at - from },
      { from: oldEnd, to: oldEnd + tail, shift: end - oldEnd },
    )
    if (old !== now)
      change.replaced.push({ old: { from: from + head, to: oldEnd }, now: { from: at + head, to: end } })
  }
  return change
}

function excerptOutside({ passages, starts }: PositionedPassages, ranges: readonly TextRange[]): Excerpt {
  const excerpt: Excerpt = { text: '', positions: [], blocks: [] }
  const skipped = united(ranges)
  let next = 0
  for (const [line, { block, text }] of passages.entries()) {
    const start = starts[line] ?? 0
    for (let at = start; at < start + text.length; at++) {
      while ((skipped[next]?.to ?? Infinity) <= at) next++
      const range = skipped[next]
      if (range && range.from <= at) at = range.to - 1
      else {
        excerpt.text += text.charAt(at - start)
        excerpt.positions.push(at)
        excerpt.blocks.push(block)
      }
    }
  }
  return excerpt
}

const removedBy = memoizeWeak(({ before, kept }: TextChange) => excerptOutside(before, kept))
export const addedBy = memoizeWeak(({ after, kept }: TextChange) =>
  excerptOutside(
    after,
    kept.map(({ from, to, shift }) => ({ from: from + shift, to: to + shift })),
  ),
)

function hitsIn({ text }: Excerpt, words: string): number[] {
  const hits: number[] = []
  for (let at = text.indexOf(words); at >= 0 && hits.length < MAX_HITS; at = text.indexOf(words, at + 1))
    hits.push(at)
  return hits
}

function findExactly({ source, from, to }: Removed, added: Excerpt): TextRange[] | null {
  const words = source.text.slice(from, to)
  if (words === '') return null
  const [old, now] = [hitsIn(source, words), hitsIn(added, words)]
  const context = (a: number, b: number): number => {
    const side = ({ text }: Excerpt, at: number): string =>
      text.slice(Math.max(0, at), Math.max(0, at + CONTEXT))
    return (
      sharedEnd(side(source, a - CONTEXT), side(added, b - CONTEXT)) +
      sharedStart(side(source, a + words.length), side(added, b + words.length))
    )
  }
  // Equal words are told apart by their block, then by their order, and then by the words beside them.
  const fit = (a: number, b: number): number =>
    (source.blocks[a] === added.blocks[b] ? 8 * CONTEXT : 0) +
    (old.length === now.length && old.indexOf(a) === now.indexOf(b) ? 4 * CONTEXT : 0) +
    context(a, b)
  const hit = now
    .filter(
      (b) => words.length + context(from, b) >= Math.min(MIN_MATCH, source.text.length, added.text.length),
    )
    .sort((a, b) => fit(from, b) - fit(from, a))
    .find((b) => old.every((rival) => fit(rival, b) <= fit(from, b)))
  if (hit === undefined) return null
  return united(added.positions.slice(hit, hit + words.length).map((at) => ({ from: at, to: at + 1 })))
}

/** Where removed words are among added ones. Their line may have lost its label on the way, or got another. */
export const findRemoved = (removed: Removed, added: Excerpt): TextRange[] | null =>
  findExactly(removed, added) ??
  findExactly(
    { ...removed, from: removed.from + labelLength(removed.source.text.slice(removed.from)) },
    added,
  )

/** The parts of a range that a change removed. */
function removedFrom(change: TextChange, { from, to }: TextRange): Removed[] {
  const source = removedBy(change)
  const offsets = source.positions.flatMap((position, at) =>
    from <= position && position < to ? { from: at, to: at + 1 } : [],
  )
  return united(offsets).map((range) => ({ ...range, source }))
}

export type FollowedRanges = {
  /** Each is within one line. */
  ranges: TextRange[]
  /** The words that have left the text. */
  lost: Removed[]
  /** Whether the change removed any, be it to put them elsewhere. */
  isTouched: boolean
  /** Where some were deleted or typed over. What is typed there next is their new wording. */
  caret?: number | undefined
}

export function followWords(
  change: TextChange,
  { ranges, caret }: Pick<FollowedRanges, 'ranges' | 'caret'>,
): FollowedRanges {
  const followed: FollowedRanges = { ranges: [], lost: [], isTouched: false }
  const retype = ({ now }: ReplacedRange): void => {
    followed.ranges.push(now)
    followed.caret = now.to
  }
  const typed = change.replaced.find(({ old }) => old.from === caret && old.to === caret)
  if (typed) retype(typed)
  for (const range of ranges) {
    let left = range.to - range.from
    for (const { from, to, shift } of change.kept) {
      const part = { from: Math.max(from, range.from) + shift, to: Math.min(to, range.to) + shift }
      followed.ranges.push(part)
      left -= Math.max(0, part.to - part.from)
    }
    const lost = (left === 0 ? [] : removedFrom(change, range)).filter((removed) => {
      const moved = findRemoved(removed, addedBy(change))
      followed.ranges.push(...(moved ?? []))
      return moved === null
    })
    followed.lost.push(...lost)
    followed.isTouched ||= left > 0
    for (const one of change.replaced) {
      const shared = Math.min(one.old.to, range.to) - Math.max(one.old.from, range.from)
      const isInside = range.from < one.old.from && one.old.to < range.to
      const isRetyped = lost.length > 0 && shared > 0 && shared * 2 >= one.old.to - one.old.from
      if (isInside) followed.ranges.push(one.now)
      else if (isRetyped) retype(one)
    }
  }
  return { ...followed, ranges: united(followed.ranges) }
}
