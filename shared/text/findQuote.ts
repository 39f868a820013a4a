import { countLeading } from '#shared/plan/lib/countLeading.ts'
import type { Anchor } from './anchorSchema.ts'
import type { DocPassages, Passage, Spot, SpotSpan } from './passages.ts'
import { sharedEnd, sharedStart } from './sharedEnds.ts'

/** Of several hits, the best must share at least this many units with what was on either side. */
export const CLEAR = 4
/** A shorter quote, such as a sum or a name, may well recur by coincidence. */
export const DISTINCTIVE_LENGTH = 8

/** Passages joined without breaks, so that a split does not hide a quote; made once for many anchors. */
export type SearchText = {
  passages: readonly Passage[]
  /** All words without line breaks. */
  flat: string
  /** Where each passage begins in `flat`. */
  starts: readonly number[]
  /** Later copies of a block: same id, same words. */
  twins: ReadonlySet<number>
  /** The passages as Yjs has them. */
  source: DocPassages | undefined
}

export const unbroken = (text: string): string => text.replaceAll('\n', '')

export function searchTextOf(passages: readonly Passage[], source?: DocPassages): SearchText {
  const starts: number[] = []
  const twins = new Set<number>()
  const seen = new Set<string>()
  let flat = ''
  for (const [index, { block, text }] of passages.entries()) {
    starts.push(flat.length)
    flat += unbroken(text)
    const name = `${block} ${text}`
    if (seen.has(name) && passages[index - 1]?.block !== block) twins.add(index)
    seen.add(name)
  }
  return { passages, flat, starts, twins, source }
}

export type QuoteHit = { start: number; first: number; last: number }

/** The spot of the flat character `at` of a passage, or the one after it. */
export function spotAt({ passages, starts }: SearchText, passage: number, at: number, after = 0): Spot {
  const words = passages[passage]?.text ?? ''
  let left = at - (starts[passage] ?? 0)
  let offset = 0
  while (left > 0 || words[offset] === '\n') {
    if (words[offset] !== '\n') left -= 1
    offset += 1
  }
  return { passage, offset: offset + after }
}

export const spanOfHit = (text: SearchText, { start, first, last }: QuoteHit, quote: string): SpotSpan => ({
  from: spotAt(text, first, start),
  to: spotAt(text, last, start + quote.length - 1, 1),
})

/** Every place where a quote without line breaks occurs. Twins of one block count once. */
export function hitsOf({ flat, starts, twins }: SearchText, quote: string): QuoteHit[] {
  const hits: QuoteHit[] = []
  if (quote === '') return hits
  const passageAt = (at: number): number => countLeading(starts, (start) => start <= at) - 1
  for (let start = flat.indexOf(quote); start >= 0; start = flat.indexOf(quote, start + 1)) {
    const [first, last] = [passageAt(start), passageAt(start + quote.length - 1)]
    if (!twins.has(first) && !twins.has(last)) hits.push({ start, first, last })
  }
  return hits
}

/**
 * The place of a quote whose anchor has no `others`, as one from Word or a script. A quote that
 * occurs once is found, if it is long or in its own block. Otherwise its surroundings must point it out clearly.
 */
export function findQuote(text: SearchText, anchor: Anchor, quote: string): QuoteHit | null {
  const { passages, flat } = text
  const isNear = (passage: number): boolean =>
    anchor.above === undefined ||
    passages[passage]?.block === anchor.above ||
    [passage, passage - 1].some((one) => passages[one]?.block === anchor.block)
  const hits = hitsOf(text, quote).filter(({ first }) => isNear(first))
  const own = new Set(passages.flatMap(({ block }, index) => (block === anchor.block ? [index] : [])))
  const [only] = hits
  const hasContext = anchor.before + anchor.after !== ''
  if (
    only !== undefined &&
    hits.length === 1 &&
    (quote.length >= DISTINCTIVE_LENGTH || own.has(only.first) || !hasContext)
  )
    return only
  const near = new Set([...own].flatMap((index) => [index - 1, index, index + 1]))
  for (const scope of [own, near, null]) {
    const here = hits.filter((hit) => scope === null || scope.has(hit.first) || scope.has(hit.last))
    if (here.length > 0) return clearest(flat, anchor, quote, here, scope === own)
  }
  return null
}

/** Of several hits the one that its surroundings point out, if they do; in its own block none need to have been there. */
function clearest(
  flat: string,
  anchor: Anchor,
  quote: string,
  hits: readonly QuoteHit[],
  isOwn: boolean,
): QuoteHit | null {
  const scored = hits.map((hit) => ({
    hit,
    score: contextScore(flat, anchor, hit.start, hit.start + quote.length),
  }))
  const [best, second = { score: isOwn ? -1 : 0 }] = scored.toSorted((a, b) => b.score - a.score)
  if (best === undefined || best.score <= second.score) return null
  return best.score >= Math.min(CLEAR, unbroken(anchor.before + anchor.after).length) ? best.hit : null
}

/** How much of what was on either side of the quote surrounds this range of the flat text. */
export function contextScore(flat: string, anchor: Anchor, start: number, end: number): number {
  const [before, after] = [unbroken(anchor.before), unbroken(anchor.after)]
  const left = sharedEnd(flat.slice(Math.max(0, start - before.length), start), before)
  return left + sharedStart(flat.slice(end, end + after.length), after)
}
