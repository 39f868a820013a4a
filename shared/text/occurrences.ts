/** The places where a quote stands in a text, with or without labels (lineLabel.ts), and the words around each. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type Anchor, MAX_OTHERS, OTHER_SIDE_LENGTH, SIDE_LENGTH } from './anchorSchema.ts'
import { type QuoteHit, hitsOf, type SearchText, searchTextOf, spanOfHit, unbroken } from './findQuote.ts'
import { labelLength, unlabelled } from './lineLabel.ts'
import { firstUnits, lastUnits, type Spot, type SpotSpan } from './passages.ts'
import { sharedEnd, sharedStart } from './sharedEnds.ts'

/** The words on either side, without labels. A line break stands for the start or the end of a line. */
export type Sides = Pick<Anchor, 'before' | 'after'>
export type QuoteOccurrence = SpotSpan & Sides & Pick<Anchor, 'block'>
export type QuoteWithSides = Sides & Pick<Anchor, 'quote'>

/** The text without its labels. */
export const bareText = memoizeWeak(({ passages }: SearchText): SearchText =>
  searchTextOf(passages.map(({ block, text }) => ({ block, text: unlabelled(text) }))),
)

/** Where a span of `bareText` is in the text itself. */
export function withLabels({ passages }: SearchText, { from, to }: SpotSpan): SpotSpan {
  const shift = ({ passage, offset }: Spot): Spot => ({
    passage,
    offset: offset + labelLength(passages[passage]?.text ?? ''),
  })
  return { from: shift(from), to: shift(to) }
}

/** Whether a side reaches the end of its line. One that was cut may have lost half a character too. */
const isWhole = (side: string): boolean => side.length < SIDE_LENGTH - 1

/** An anchor's words without labels, its sides as `Sides` has them. The quote is empty if it is only a label. */
export function bareQuote({ before, quote, after }: QuoteWithSides): QuoteWithSides {
  const [first = '', ...rest] = quote.split('\n')
  const label = isWhole(before) ? labelLength(before + first + (rest.length > 0 ? '' : after)) : 0
  return {
    before: isWhole(before) ? `\n${before.slice(label)}` : before,
    quote: [first.slice(Math.max(0, label - before.length)), ...rest.map(unlabelled)].join('\n'),
    after: isWhole(after) ? `${after}\n` : after,
  }
}

function sidesOf({ passages }: SearchText, { from, to }: SpotSpan): Sides {
  const line = (passage: number): string => passages[passage]?.text ?? ''
  const start = line(from.passage).slice(labelLength(line(from.passage)), from.offset)
  return {
    before: `${unlabelled(line(from.passage - 1))}\n${start}`,
    after: `${line(to.passage).slice(to.offset)}\n${unlabelled(line(to.passage + 1))}`,
  }
}

/** A full stop occurs thousands of times in a long plan. So many are weighed, those in the anchor's block first. */
const MAX_HITS = 300

function spansIn(text: SearchText, quote: string, block: string): SpotSpan[] {
  const isOwn = ({ first }: QuoteHit): number => Number(text.passages[first]?.block === block)
  return hitsOf(text, quote)
    .sort((a, b) => isOwn(b) - isOwn(a))
    .slice(0, MAX_HITS)
    .map((hit) => spanOfHit(text, hit, quote))
}

export const endsWith = ({ to }: SpotSpan, other: SpotSpan): boolean =>
  to.passage === other.to.passage && to.offset === other.to.offset

/** In the order of the text. */
export function quoteOccurrences(text: SearchText, anchor: Anchor): QuoteOccurrence[] {
  const bare = spansIn(bareText(text), unbroken(bareQuote(anchor).quote), anchor.block)
  const spans = [
    ...bare.map((span) => withLabels(text, span)),
    ...spansIn(text, unbroken(anchor.quote), anchor.block),
  ]
  // Of two with the same end, the one with the label counts.
  const distinct = new Map(spans.map((span) => [`${span.to.passage} ${span.to.offset}`, span]))
  const inOrder = [...distinct.values()].sort(
    ({ to: a }, { to: b }) => a.passage - b.passage || a.offset - b.offset,
  )
  return inOrder.flatMap((span) => {
    const block = text.passages[span.from.passage]?.block
    return block === undefined ? [] : { ...span, ...sidesOf(text, span), block }
  })
}

/** How many units of the `old` sides stand around an occurrence now. A line may have been split or joined since. */
export const likeness = (old: Sides, now: Sides): number =>
  Math.max(sharedEnd(old.before, now.before), sharedEnd(unbroken(old.before), unbroken(now.before))) +
  Math.max(sharedStart(old.after, now.after), sharedStart(unbroken(old.after), unbroken(now.after)))

/** Sides within their own line, and no longer than an anchor keeps them for its `others`. */
export const nearSides = ({ before, after }: Sides): Sides => ({
  before: lastUnits(before.slice(Math.max(0, before.lastIndexOf('\n'))), OTHER_SIDE_LENGTH),
  after: firstUnits(after.slice(0, after.indexOf('\n') + 1 || undefined), OTHER_SIDE_LENGTH),
})

/** The `others` of an anchor that is made on `span`. Those that are easiest to take for it come first. */
export function othersOf(text: SearchText, anchor: Anchor, span: SpotSpan): NonNullable<Anchor['others']> {
  const sides = nearSides(bareQuote(anchor))
  return quoteOccurrences(text, anchor)
    .filter((one) => !endsWith(one, span))
    .map((one) => ({ one, isOwn: Number(one.block === anchor.block), score: likeness(sides, one) }))
    .sort((a, b) => b.isOwn - a.isOwn || b.score - a.score)
    .slice(0, MAX_OTHERS)
    .map(({ one }) => ({ block: one.block, ...nearSides(one) }))
}
