/** What is left of a comment's words in their own block, when the quote no longer stands there whole. */
import { similarity } from '#shared/plan/compare/similarity.ts'
import type { Anchor } from './anchorSchema.ts'
import { unbroken } from './findQuote.ts'
import { bareQuote } from './occurrences.ts'
import { type Passage, type SpotSpan, wordsOfSpan } from './passages.ts'
import { sharedEnd, sharedStart } from './sharedEnds.ts'

/** Characters on each side that must be unchanged. */
const CONTEXT = 4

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

/** `held` is where the anchor's Yjs positions are. */
export function editedWords(
  passages: readonly Passage[],
  anchor: Anchor,
  held: SpotSpan | null,
): SpotSpan | null {
  const { block, before, after, quote } = anchor
  const between =
    betweenContext(passages, block, before, after) ??
    betweenContext(passages, block, unbroken(bareQuote(anchor).before), after)
  if (between && (held !== null || before + after !== '' || resembles(passages, between, anchor)))
    return between
  const isEdited = held !== null && isEditOf(unbroken(wordsOfSpan(passages, held)), unbroken(quote))
  return isEdited ? held : null
}
