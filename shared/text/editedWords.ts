/** What is left of a comment's words in their own block, when the quote no longer stands there whole. */
import { similarity } from '#shared/plan/similarity.ts'
import type { Anchor } from './anchorSchema.ts'
import { type SearchText, spotAt, unbroken } from './findQuote.ts'
import { bareText, bareQuote, withLabels } from './occurrences.ts'
import { type Passage, type SpotSpan, wordsOfSpan } from './passages.ts'
import { sharedEnd, sharedStart } from './sharedEnds.ts'

/** Characters on each side that must be unchanged. */
const CONTEXT = 4
/** So many new lines may stand between the two halves of a quote. */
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

/**
 * The start of the quote in its own block (`head`), and from there to its end in a later line (`whole`): Enter was
 * pressed in it and words were typed between the halves, or it had several lines and one was edited.
 */
function halvesOf(text: SearchText, anchor: Anchor): { head?: SpotSpan; whole?: SpotSpan } {
  const bare = bareText(text)
  const { flat, starts, passages } = bare
  const old = bareQuote(anchor)
  const [before, quote, after] = [unbroken(old.before), unbroken(old.quote), unbroken(old.after)]
  const endOf = (passage: number): number => starts[passage + 1] ?? flat.length
  const passageAt = (at: number): number => starts.findLastIndex((start) => start <= at)
  const span = (from: number, to: number): SpotSpan =>
    withLabels(text, {
      from: spotAt(bare, passageAt(from), from),
      to: spotAt(bare, passageAt(to - 1), to - 1, 1),
    })
  const first = passages.findIndex(({ block }) => block === anchor.block)
  if (first < 0) return {}
  const own = passages.findIndex(
    ({ block }, index) => block === anchor.block && passages[index + 1]?.block !== block,
  )
  const lines = old.quote.split('\n')
  const below = passages.findIndex(({ block }, index) => index > own && block === anchor.below)
  const limit = endOf(Math.min(own + lines.length + MAX_NEW_LINES, below < 0 ? Infinity : below - 1))

  const headAt = (at: number): number =>
    sharedStart(flat.slice(at, Math.min(limit, at + quote.length)), quote)
  const start = bestOffset(starts[first] ?? 0, endOf(own) - 1, Math.min(CONTEXT, before.length + 1), (at) =>
    headAt(at) === 0 ? 0 : headAt(at) + sharedEnd(flat.slice(Math.max(0, at - before.length), at), before),
  )
  if (start === null) return {}
  const head = headAt(start)
  const tailAt = (at: number): number =>
    sharedEnd(flat.slice(Math.max(start + head, at - quote.length), at), quote.slice(head))
  const end = bestOffset(
    start + head + 1,
    limit,
    Math.min(CONTEXT, quote.length - head + after.length),
    (at) => (tailAt(at) === 0 ? 0 : tailAt(at) + sharedStart(flat.slice(at, at + after.length), after)),
  )
  const tail = end === null ? 0 : tailAt(end)
  const isWhole =
    end !== null &&
    passageAt(end - 1) > passageAt(start) &&
    head + tail >= (lines.length > 1 ? quote.length / 2 : quote.length) &&
    // A line that has the whole quote is no second half.
    !passages[passageAt(end - 1)]?.text.includes(quote) &&
    // Any line may end in a full stop.
    (/\p{L}.*\p{L}/u.test(flat.slice(end - tail, end)) || starts.includes(end - tail))
  // A whole quote that was not followed is one of the others.
  const isHead = head < quote.length && head >= Math.min(quote.length / 2, lines[0]?.length ?? 0)
  return { ...(isHead && { head: span(start, start + head) }), ...(isWhole && { whole: span(start, end) }) }
}

/** `held` is where the anchor's Yjs positions are. */
export function editedWords(text: SearchText, anchor: Anchor, held: SpotSpan | null): SpotSpan | null {
  const { passages } = text
  const { block, before, after, quote } = anchor
  // Without `below`, the next line's own words could be taken for the second half.
  const { head, whole } = anchor.others === undefined ? {} : halvesOf(text, anchor)
  if (whole) return whole
  const between =
    betweenContext(passages, block, before, after) ??
    betweenContext(passages, block, unbroken(bareQuote(anchor).before), after)
  if (between && (held !== null || before + after !== '' || resembles(passages, between, anchor)))
    return between
  const isEdited = held !== null && isEditOf(unbroken(wordsOfSpan(passages, held)), unbroken(quote))
  return isEdited ? held : (head ?? null)
}
