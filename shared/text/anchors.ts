/**
 * Makes a comment's anchor, and finds its words from the anchor alone (RULES J7). That is needed until positions are
 * stored (anchorPositions.ts), and after an edit by someone who did not know of the comment.
 *
 * 1. The anchor's positions count first, if they still hold their first and last character in their own block.
 * 2. Else the quote is searched, without line breaks and labels (lineLabel.ts). Equal words that were elsewhere when
 *    the comment was made are never taken (followQuote.ts).
 * 3. Edited words stay marked (`changed`) while their surroundings or half of the quote are left (editedWords.ts).
 * 4. Words that were edited and have also left their block are taken from a clear best match (rewordedWords.ts).
 * 5. Everything else is an orphan. Nothing here throws, whatever an anchor holds: anchors come from other people.
 */
import type { BlockId } from '#shared/plan/ids.ts'
import { similarity } from '#shared/plan/compare/similarity.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { endsOf } from './anchorPositions.ts'
import { type Anchor, SIDE_LENGTH } from './anchorSchema.ts'
import { editedWords, resembles } from './editedWords.ts'
import { contextScore, findQuote, type SearchText, searchTextOf, spanOfHit, unbroken } from './findQuote.ts'
import { followQuote } from './followQuote.ts'
import { lineDigests } from './lineDigests.ts'
import { isDistinctive } from './movedWords.ts'
import { othersOf } from './occurrences.ts'
import {
  type DocPassages,
  firstUnits,
  lastUnits,
  type Passage,
  type SpotSpan,
  type Spot,
  wordsOfSpan,
} from './passages.ts'
import { lookAlikesOf, rewordedWords } from './rewordedWords.ts'

export type ResolvedAnchor =
  | {
      kind: 'range'
      block: BlockId
      from: Spot
      to: Spot
      /** Whether the words differ from the quote. */
      changed: boolean
      /** All the runs of the words, if edits have parted them. `from` and `to` leave out those that are far away. */
      runs?: SpotSpan[]
      /** The editor adds this for an accepted comment. */
      isLineEdited?: true
    }
  | { kind: 'section'; block: BlockId; passage: number }
  /** From the passage of a month's first item to that of its last (monthSections.ts). */
  | { kind: 'month'; block: BlockId; passage: number; last: number }
  | { kind: 'orphan'; quote: string }

/** Longest quote, UTF-16 units; a longer selection is commented on by its beginning (shared/record/events.ts). */
const QUOTE_LENGTH = 2_000

/** Word's comments and a script's are placed in bulk, on one reading of the text. */
const searchTextIn = memoizeWeak(({ passages }: DocPassages) => searchTextOf(passages))

/** An anchor on these words; null when they are only white space. */
export function anchorOn(source: DocPassages, span: SpotSpan): Anchor | null {
  const { passages } = source
  const tight = tighten(passages, span)
  if (tight === null) return null
  const { from, to } = tight
  const own = passages[from.passage]
  const ends = endsOf(source, tight)
  if (own === undefined || ends === null) return null
  const last = passages[to.passage]?.block
  const below = passages.find(({ block }, index) => index > to.passage && block !== last)?.block
  const anchor = {
    block: own.block,
    ...ends,
    quote: wordsOfSpan(passages, tight),
    ...anchorContextOf(passages, tight),
    ...(below && { below }),
    digest: lineDigests(source, tight)[0],
  }
  const search = searchTextIn(source)
  const lookAlikes = lookAlikesOf(search, anchor, tight)
  return { ...anchor, others: othersOf(search, anchor, tight), ...(lookAlikes && { lookAlikes }) }
}

/** The words on either side of a span, as an anchor keeps them. */
export const anchorContextOf = (
  passages: readonly Passage[],
  { from, to }: SpotSpan,
): Pick<Anchor, 'before' | 'after'> => ({
  before: lastUnits(passages[from.passage]?.text.slice(0, from.offset) ?? '', SIDE_LENGTH),
  after: firstUnits(passages[to.passage]?.text.slice(to.offset) ?? '', SIDE_LENGTH),
})

/** Whether anything in the lines of a comment's words was edited since it was made. */
export function isLineEdited(source: DocPassages, span: SpotSpan, anchor: Anchor): boolean {
  if (anchor.digest !== undefined) return !lineDigests(source, span).includes(anchor.digest)
  // An older anchor knows only the words beside its quote, and a script's may know none.
  const { before, after } = anchorContextOf(source.passages, span)
  return anchor.before + anchor.after !== '' && (before !== anchor.before || after !== anchor.after)
}

/** An anchor on the section under this heading, or on any block as a whole. */
export const anchorOnSection = ({ block, text }: Passage): Anchor => ({
  block,
  from: null,
  to: null,
  quote: firstUnits(text, QUOTE_LENGTH),
  before: '',
  after: '',
})

/** A span without white space at its ends, at most QUOTE_LENGTH long. */
function tighten(passages: readonly Passage[], span: SpotSpan): SpotSpan | null {
  const words = wordsOfSpan(passages, span)
  const skipped = words.length - words.trimStart().length
  const kept = firstUnits(words.trim(), QUOTE_LENGTH).trimEnd()
  if (kept === '') return null
  return {
    from: onward(passages, span.from, skipped),
    to: onward(passages, span.from, skipped + kept.length),
  }
}

/** The spot `units` further, a break between passages counting as one. */
function onward(passages: readonly Passage[], { passage, offset }: Spot, units: number): Spot {
  const rest = (passages[passage]?.text.length ?? 0) - offset
  if (units <= rest || passage + 1 >= passages.length) return { passage, offset: offset + units }
  return onward(passages, { passage: passage + 1, offset: 0 }, units - rest - 1)
}

/** The whole text of the first run of these blocks; null if none is left. */
export function placeOfBlocks(passages: readonly Passage[], ids: readonly string[]): ResolvedAnchor | null {
  if (ids.length === 0) return null
  const isNamed = (passage: Passage | undefined): boolean => ids.includes(passage?.block ?? '')
  const first = passages.findIndex(isNamed)
  const block = passages[first]?.block
  if (block === undefined) return null
  let last = first
  while (isNamed(passages[last + 1])) last++
  const to = { passage: last, offset: passages[last]?.text.length ?? 0 }
  return { kind: 'range', block, from: { passage: first, offset: 0 }, to, changed: false }
}

const holdsQuote = (passages: readonly Passage[], { quote }: Anchor, span: SpotSpan): boolean =>
  unbroken(wordsOfSpan(passages, span)) === unbroken(quote)

/** The editor's binding may write a neighbour into a deleted block's element, and keep the letters that both share. */
const inOwnBlock = (passages: readonly Passage[], anchor: Anchor, held: SpotSpan | null): SpotSpan | null =>
  held && (anchor.others === undefined || passages[held.from.passage]?.block === anchor.block) ? held : null

/** The anchor's words, if its positions leave no doubt. Of equal words in one line, Yjs may have kept the wrong ones. */
export function certainSpan(
  { passages, source }: SearchText,
  anchor: Anchor,
  held: SpotSpan | null,
): SpotSpan | null {
  const own = inOwnBlock(passages, anchor, held)
  if (own === null || anchor.others?.some(({ block }) => block === anchor.block)) return null
  if (holdsQuote(passages, anchor, own)) return own
  const ends = source && anchor.others && endsOf(source, own)
  return ends?.from === anchor.from && ends.to === anchor.to ? own : null
}

/** Where an anchor stands now. `held` is what `heldSpan` gave, or null. `isOther` tells the words that are known not to be its own. */
export function resolveAnchor(
  text: SearchText,
  anchor: Anchor,
  held: SpotSpan | null,
  isOther: (span: SpotSpan) => boolean = () => false,
): ResolvedAnchor {
  const { passages } = text
  if (anchor.from === null || anchor.to === null) return resolveSection(passages, anchor)
  const quote = unbroken(anchor.quote)
  const orphan: ResolvedAnchor = { kind: 'orphan', quote: anchor.quote }
  if (quote === '') return orphan
  const range = ({ from, to }: SpotSpan, changed: boolean): ResolvedAnchor => {
    const passage = passages[from.passage]
    return passage === undefined || isOther({ from, to })
      ? orphan
      : { kind: 'range', block: passage.block, from, to, changed }
  }
  const certain = certainSpan(text, anchor, held)
  if (certain) return range(certain, !holdsQuote(passages, anchor, certain))
  const { others } = anchor
  const own = inOwnBlock(passages, anchor, held)
  const hit = others ? null : findQuote(text, anchor, quote)
  const found = others ? followQuote(text, anchor, others, held) : hit && spanOfHit(text, hit, quote)
  const inBlock = editedWords(passages, anchor, own && holdsQuote(passages, anchor, own) ? null : own)
  const aligned = others && rewordedWords(text, anchor, found)
  // Within their own line, the old sides tell better where the new wording ends.
  const hasLeft =
    aligned?.from.passage !== inBlock?.from.passage || aligned?.to.passage !== inBlock?.to.passage
  const edited = (hasLeft && aligned) || inBlock
  if (edited === null) return found === null ? orphan : range(found, false)
  if (found !== null && !isOther(found) && isBetter(text, anchor, found, edited)) return range(found, false)
  return range(edited, !holdsQuote(passages, anchor, edited))
}

/**
 * Whether the quote, found whole, beats the edited words at its old place: it overlaps them, or has more of its context,
 * or it was moved and quite other words have taken its place.
 */
function isBetter(text: SearchText, anchor: Anchor, found: SpotSpan, edited: SpotSpan): boolean {
  const flatOffset = ({ passage, offset }: Spot): number =>
    (text.starts[passage] ?? 0) + unbroken(text.passages[passage]?.text.slice(0, offset) ?? '').length
  const score = ({ from, to }: SpotSpan): number =>
    contextScore(text.flat, anchor, flatOffset(from), flatOffset(to))
  const overlaps =
    flatOffset(found.from) < flatOffset(edited.to) && flatOffset(edited.from) < flatOffset(found.to)
  if (overlaps || score(found) > score(edited)) return true
  const isMoved =
    anchor.others !== undefined && (isDistinctive(anchor.quote) || score(found) === score(edited))
  return isMoved && !resembles(text.passages, edited, anchor)
}

/** The words that follow a heading, which tell it from others with the same text. */
export const wordsAfter = (passages: readonly Passage[], heading: number): string =>
  firstUnits(passages.find(({ text }, index) => index > heading && text !== '')?.text ?? '', SIDE_LENGTH)

/**
 * Cutting a section leaves its heading's block behind, emptied or with the text that followed; pasting makes a new one.
 * An anchor without `after`, such as one on the last heading, stays with its block.
 */
function resolveSection(
  passages: readonly Passage[],
  { block, quote, after, others = [] }: Anchor,
): ResolvedAnchor {
  const isReworded = ({ text }: Passage, index: number): boolean =>
    after !== '' && passages[index + 1]?.text.startsWith(after) === true && similarity(text, quote) >= 0.5
  const all = passages.flatMap((one, index) =>
    one.block === block || one.text === quote || isReworded(one, index) ? [{ ...one, index }] : [],
  )
  const own = all.filter((one) => one.block === block)
  const equal = all.filter(({ text }) => quote !== '' && text === quote)
  // An equal heading that was there before may have been cut and pasted too.
  const moved = others.filter((other) => !equal.some((one) => one.block === other.block))
  const same = equal.filter(
    (one) =>
      !others.some((other) => other.block === one.block) &&
      !moved.some((other) => wordsAfter(passages, one.index).startsWith(other.after)),
  )
  const only = (some: typeof all) => (some.length === 1 ? some[0] : undefined)
  const found =
    own.find(({ text }) => after === '' || text === quote) ??
    only(same.filter(({ index }) => after !== '' && wordsAfter(passages, index) === after)) ??
    only(all.filter((one) => others.length === 0 && isReworded(one, one.index))) ??
    own.find(({ text }) => text !== '') ??
    (moved.length === 0 ? only(same) : undefined) ??
    own[0]
  return found ? { kind: 'section', block: found.block, passage: found.index } : { kind: 'orphan', quote }
}
