/** What is left of a comment's words in or beside their own block, when the quote no longer stands there whole. */
import { similarity } from '#shared/plan/similarity.ts'
import type { Anchor } from './anchorSchema.ts'
import { type SearchText, spotAt, unbroken } from './findQuote.ts'
import { bareText, bareQuote, withLabels } from './occurrences.ts'
import { type Passage, type SpotSpan, wordsOfSpan } from './passages.ts'
import { sharedEnd, sharedStart } from './sharedEnds.ts'

/** Characters on each side that must be unchanged. */
const CONTEXT = 4
/** So many lines may have been split off a comment's block, or typed below it. */
const MAX_NEW_LINES = 3

/** The offset where `score` is highest, if it reaches `needed`. */
function bestOffset(
  from: number,
  to: number,
  needed: number,
  score: (offset: number) => number,
): number | null {
  let best = { offset: from, score: -1 }
  for (let offset = from; offset <= to; offset++)
    if (score(offset) > best.score) best = { offset, score: score(offset) }
  return best.score >= needed ? best.offset : null
}

/** The words that are in the anchor's own block between what was before and after its quote. */
function betweenContext(
  passages: readonly Passage[],
  block: string,
  before: string,
  after: string,
): SpotSpan | null {
  for (const [passage, { block: id, text }] of passages.entries()) {
    if (id !== block) continue
    const from = bestOffset(0, text.length, Math.min(CONTEXT, before.length), (at) =>
      sharedEnd(text.slice(0, at), before),
    )
    if (from === null) continue
    const to =
      after === ''
        ? text.length
        : bestOffset(from, text.length, Math.min(CONTEXT, after.length), (at) =>
            sharedStart(text.slice(at), after),
          )
    if (to !== null && to > from) return { from: { passage, offset: from }, to: { passage, offset: to } }
  }
  return null
}

/** Whether words are the quote with one place edited, at least half of it left. */
function isEditOf(words: string, quote: string): boolean {
  const start = sharedStart(words, quote)
  const rest = sharedEnd(words.slice(start), quote.slice(start))
  return start + rest > 0 && (start + rest) * 2 >= quote.length
}

/** Whether the words of a span are recognisably the anchor's quote. */
export function resembles(passages: readonly Passage[], span: SpotSpan, anchor: Anchor): boolean {
  const [words, quote] = [unbroken(wordsOfSpan(passages, span)), unbroken(bareQuote(anchor).quote)]
  return isEditOf(words, quote) || similarity(words, quote) >= 0.5
}

/** The edited quote in the lines that its own was split into, or in the one that it was joined to. */
function acrossLines(text: SearchText, anchor: Anchor): SpotSpan | null {
  const bare = bareText(text)
  const { flat, starts, passages } = bare
  const old = bareQuote(anchor)
  const [before, quote, after] = [unbroken(old.before), unbroken(old.quote), unbroken(old.after)]
  const own = passages.findIndex(({ block }) => block === anchor.block)
  // `below` bounds the search, so that a similar line that was there before is not taken.
  const below = anchor.below ? passages.findIndex(({ block }) => block === anchor.below) : passages.length
  const first = own < 0 ? below - 1 : own
  if (first < 0 || below <= first) return null
  const end = starts[Math.min(below, first + old.quote.split('\n').length + MAX_NEW_LINES)] ?? flat.length
  const matchAt = (at: number, left: string, right: string): number =>
    sharedEnd(flat.slice(Math.max(0, at - left.length), at), left) +
    sharedStart(flat.slice(at, at + right.length), right)
  const from = bestOffset(starts[first] ?? 0, end - 1, 1, (at) => matchAt(at, before, quote))
  const to = from === null ? null : bestOffset(from + 1, end, 1, (at) => matchAt(at, quote, after))
  if (from === null || to === null) return null
  const lineAt = (at: number): number => starts.findLastIndex((start) => start <= at)
  // A line that was joined to the one above starts inside it.
  const isElsewhere = own < 0 ? from - before.length > (starts[first] ?? 0) : lineAt(to - 1) > own
  const matched = matchAt(from, before, quote) + matchAt(to, quote, after)
  const isClear = matched * 3 >= (before + quote + after).length * 2
  const words = flat.slice(from, to)
  // The whole quote is followQuote's to judge.
  if (!isElsewhere || !isClear || words.includes(quote) || !isEditOf(words, quote)) return null
  return withLabels(text, {
    from: spotAt(bare, lineAt(from), from),
    to: spotAt(bare, lineAt(to - 1), to - 1, 1),
  })
}

/** `held` is where the anchor's Yjs positions are. */
export function editedWords(text: SearchText, anchor: Anchor, held: SpotSpan | null): SpotSpan | null {
  const { passages } = text
  const { block, before, after, quote } = anchor
  const across = anchor.others && acrossLines(text, anchor)
  if (across) return across
  const between =
    betweenContext(passages, block, before, after) ??
    betweenContext(passages, block, unbroken(bareQuote(anchor).before), after)
  if (between && (held !== null || before + after !== '' || resembles(passages, between, anchor)))
    return between
  const isEdited = held !== null && isEditOf(unbroken(wordsOfSpan(passages, held)), unbroken(quote))
  return isEdited ? held : null
}
