/**
 * Tells a comment's own words from equal ones. 走访困难职工 stands in March and in July, and March's has the comment. Its
 * anchor lists July's among its `others`, so July's words are accounted for, and March's are whichever remain.
 */
import { type Anchor, MAX_OTHERS } from './anchorSchema.ts'
import { CLEAR, type SearchText } from './findQuote.ts'
import { haveWordsMoved, hasOldSides } from './movedWords.ts'
import {
  bareQuote,
  endsWith,
  likeness,
  nearSides,
  type QuoteOccurrence,
  quoteOccurrences,
} from './occurrences.ts'
import type { SpotSpan } from './passages.ts'

type Other = NonNullable<Anchor['others']>[number]

/** What Yjs positions that still hold an occurrence add to its score. They only break a tie. */
const HELD = 0.5

/** The first of the items with the highest score. */
const bestOf = <T>(items: Iterable<T>, score: (item: T) => number): T | undefined =>
  [...items].sort((a, b) => score(b) - score(a))[0]

const isAsBefore = (sides: Other, found: QuoteOccurrence): boolean =>
  likeness(sides, found) === sides.before.length + sides.after.length

/** The commented occurrence. Null if there is none, or if it may as well be one of the `others`. */
export function followQuote(
  text: SearchText,
  anchor: Anchor,
  others: readonly Other[],
  held: SpotSpan | null,
): SpotSpan | null {
  const old = bareQuote(anchor)
  const own = { block: anchor.block, ...nearSides(old) }
  const isOwn = ({ block }: Pick<Other, 'block'>): boolean => block === own.block
  const isHeld = (found: QuoteOccurrence): boolean => isOwn(found) && held !== null && endsWith(found, held)
  const fit = (one: Other, found: QuoteOccurrence): number =>
    likeness(one, found) + (found.block === one.block ? CLEAR : 0)
  /** How much better an occurrence fits the comment than it fits one of the others. */
  const lead = (other: Other, found: QuoteOccurrence): number =>
    fit(own, found) - fit(other, found) + (isHeld(found) ? HELD : 0)
  // The end of a line and the start of the next one may spell the quote by chance.
  const isChance = ({ from, to }: QuoteOccurrence): boolean =>
    from.passage < to.passage && text.passages[to.passage]?.block === anchor.below

  // 1. Each of the others takes an occurrence in its block, or else one that fits it better than the comment.
  const free = new Set(quoteOccurrences(text, anchor).filter((found) => !isChance(found)))
  const takes = (other: Other, may: (found: QuoteOccurrence) => boolean): boolean => {
    const found = bestOf([...free].filter(may), (one) => fit(other, one) - lead(other, one))
    return found !== undefined && free.delete(found)
  }
  // If the comment's line has lost one of its equal quotes, and its positions hold none, the lost one is the comment's.
  const inLine = [...free].filter(isOwn)
  const hasLeft = inLine.length <= others.filter(isOwn).length && !inLine.some(isHeld)
  const missing = others
    .filter((other) => (isOwn(other) && !hasLeft) || !takes(other, ({ block }) => block === other.block))
    .filter((other) => !takes(other, (found) => lead(other, found) < 0))

  // 2. What remains counts only if it is clearly none of the others, those beyond the end of a full list included.
  const last = others[MAX_OTHERS - 1]
  const mayBeUnlisted = (found: QuoteOccurrence): boolean => {
    if (last === undefined || isHeld(found)) return false
    const isAsLike = likeness(own, found) <= likeness(own, last)
    return isOwn(found) ? isOwn(last) && isAsLike : isOwn(last) || isAsLike || !hasOldSides(anchor, found)
  }
  const isCommented = (found: QuoteOccurrence): boolean => {
    const needed = isOwn(found) || isAsBefore(own, found) ? HELD : CLEAR
    if (missing.some((other) => lead(other, found) < needed) || mayBeUnlisted(found)) return false
    const fitsAnother = others.some((other) => likeness(other, found) > likeness(own, found) + 1)
    return isOwn(found) || (!fitsAnother && haveWordsMoved(text, anchor, found))
  }
  const score = (found: QuoteOccurrence): number =>
    likeness(old, found) + (isOwn(found) ? 2 * CLEAR : 0) + (isHeld(found) ? HELD : 0)
  const [best, second] = [...free].filter(isCommented).sort((a, b) => score(b) - score(a))
  return best && (!second || score(best) > score(second) || isOwn(best)) ? best : null
}
