/**
 * Finds a comment's words after an edit that both changed them and gave them new items. 走访困难职工 has the comment, and
 * 走访退休职工 stood elsewhere from the start. The anchor lists that as a look-alike, so it is never taken for a rewording.
 */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import {
  type QuoteAlignment,
  alignQuote,
  HAN_WEIGHT,
  LETTER_WEIGHT,
  ONE_CHANGE,
  textWeight,
} from './alignQuote.ts'
import { type Anchor, MAX_OTHERS } from './anchorSchema.ts'
import { type SearchText, unbroken } from './findQuote.ts'
import { type TextRange, spanOf } from './followWords.ts'
import { rowOf } from './lineDigests.ts'
import { labelLength, unlabelled } from './lineLabel.ts'
import { isDistinctive, isRestLeft } from './movedWords.ts'
import { bareQuote, bareText, withLabels } from './occurrences.ts'
import type { Spot, SpotSpan } from './passages.ts'

type Match = QuoteAlignment & { words: string; passage: number; block: Anchor['block'] }
type LookAlikes = NonNullable<Anchor['lookAlikes']>

const HALF = 0.5
const MOST = 0.8
/** What a match loses by standing between other line breaks as well. */
const ONE_EDIT = ONE_CHANGE + 2 * LETTER_WEIGHT
/** By so much the best match must beat any other. */
const LEAD = 2 * HAN_WEIGHT
/** A line break and one changed character. */
const MAX_SKIPPED = 2
/** So many lines may have been split off a comment's block, or typed below it. */
const MAX_NEW_LINES = 3

/** The text without labels, with a line break around each line. */
const linesOf = memoizeWeak((search: SearchText) => {
  const { passages } = bareText(search)
  let next = 0
  const starts = passages.map(({ text }) => (next += text.length + 1) - text.length)
  return { passages, starts, text: `\n${passages.map(({ text }) => text).join('\n')}\n` }
})

/** The best `most` matches that are `isWanted`. */
function matchesOf(
  search: SearchText,
  anchor: Anchor,
  most = Infinity,
  isWanted: (place: TextRange) => boolean = () => true,
): Match[] | undefined {
  const [lines, old] = [linesOf(search), bareQuote(anchor)]
  const places = old.quote === '' ? null : alignQuote(lines, old, HALF)
  if (places === null) return undefined
  const matches: Match[] = []
  for (const one of places) {
    const { passage } = spanOf(lines, one).from
    const block = lines.passages[passage]?.block
    if (block === undefined || search.twins.has(passage) || !isWanted(one)) continue
    if (matches.push({ ...one, words: lines.text.slice(one.from, one.to), passage, block }) === most) break
  }
  return matches
}

/** Where a spot is in `linesOf`. */
const offsetOf = (search: SearchText, { passage, offset }: Spot): number =>
  (linesOf(search).starts[passage] ?? 0) +
  Math.max(0, offset - labelLength(search.passages[passage]?.text ?? ''))

/** The `lookAlikes` of an anchor that is made on `own`. */
export function lookAlikesOf(search: SearchText, anchor: Anchor, own: SpotSpan): LookAlikes | undefined {
  const [start, end] = [offsetOf(search, own.from), offsetOf(search, own.to)]
  const others = matchesOf(search, anchor, MAX_OTHERS, ({ from, to }) => to <= start || end <= from)
  return others?.map(({ block, score }) => ({ block, score }))
}

/** Where a split or a join leaves a block's words. A line that was joined to the one above starts inside it. */
function homeOf(search: SearchText, { block, below, quote }: Anchor): TextRange {
  const { passages, starts, text } = linesOf(search)
  const own = passages.findIndex((line) => line.block === block)
  const next = below ? passages.findIndex((line) => line.block === below) : passages.length
  const first = own < 0 ? next - 1 : own
  const start = starts[first]
  if (start === undefined) return { from: 0, to: 0 }
  const end = next > first ? Math.min(next, first + quote.split('\n').length + MAX_NEW_LINES) : first + 1
  return { from: own < 0 ? start + 1 : start - 1, to: starts[end] ?? text.length }
}

/** The matches that are no look-alike, nor a copy of one, and the look-alikes that are not as they were. */
function withoutLookAlikes(
  matches: readonly Match[],
  lookAlikes: LookAlikes,
): { free: Match[]; changed: LookAlikes } {
  const taken = new Set<Match>()
  const changed = lookAlikes.filter(({ block, score }) => {
    const same = matches.find((one) => !taken.has(one) && one.block === block && one.score === score)
    if (same) taken.add(same)
    return same === undefined
  })
  const known = [...taken]
  const isTaken = (one: Match): boolean =>
    known.some(({ words, score }) => words === one.words && score === one.score) ||
    changed.some(({ block, score }) => (one.block === block ? one.score < score + LEAD : one.score === score))
  return { free: matches.filter((one) => !isTaken(one)), changed }
}

/**
 * Whether a match far from home is the comment's words, and no new line of the same pattern. It must be nearer to them
 * than any look-alike was. An equal line that is still in its place says nothing about that.
 */
function isPasted(search: SearchText, anchor: Anchor, match: Match, changed: LookAlikes): boolean {
  const { passage, score, kept } = match
  const { lookAlikes = [] } = anchor
  const { before, quote, after } = bareQuote(anchor)
  const [total, size] = [textWeight(before + quote + after), textWeight(quote)]
  if (changed.some((other) => score < other.score + LEAD)) return false
  const nearest = lookAlikes.find((other) => other.score < total)?.score ?? 0
  // In a table, all the cells of a column have one pattern.
  if (score <= nearest || kept < HALF || rowOf(search.source?.elements[passage])) return false
  const leeway = (whole: number): number => Math.min(whole * (1 - MOST), (total - nearest) / 2)
  if (score > total * HALF && total - score <= Math.max(ONE_EDIT, leeway(total))) return true
  // The words have moved without their sides.
  const isNearlyWhole = Math.round(size * (1 - kept)) <= Math.max(HAN_WEIGHT, leeway(size))
  return isNearlyWhole && isDistinctive(quote) && isRestLeft(search, anchor.block, { before, after })
}

/**
 * Null unless one place is clearly the best, and is none that resembled the words from the start. `exact` is where the
 * whole quote was found, if it was. Far from home that may be a new copy, and so a match at home still counts.
 */
export function rewordedWords(search: SearchText, anchor: Anchor, exact: SpotSpan | null): SpotSpan | null {
  const { lookAlikes, others } = anchor
  const home = homeOf(search, anchor)
  const isHome = ({ start, to }: Pick<Match, 'start' | 'to'>): boolean => home.from <= start && to <= home.to
  if (exact && isHome({ start: offsetOf(search, exact.from), to: offsetOf(search, exact.to) })) return null
  const { free, changed } = withoutLookAlikes(matchesOf(search, anchor) ?? [], lookAlikes ?? [])
  // A full list has left some out, and an older anchor has none.
  const unlisted = lookAlikes && !exact ? (lookAlikes[MAX_OTHERS - 1]?.score ?? -Infinity) : Infinity
  const [best, second] = free.filter((one) => isHome(one) || one.score >= unlisted + LEAD)
  if (best === undefined || (second && best.score < second.score + LEAD)) return null
  const { share, kept } = best
  const spot = (at: number): Spot => spanOf(linesOf(search), { from: at, to: at }).from
  const span = withLabels(search, { from: spot(best.from), to: spot(best.to) })
  const { quote } = bareQuote(anchor)
  // Equal words are for followQuote.ts to tell apart. It misses only a short quote whose sides were reworded.
  const isEqual = unbroken(best.words).includes(unbroken(quote))
  if (isEqual && (others?.length !== 0 || share === 1 || isDistinctive(quote))) return null
  if (isEqual || !isHome(best)) return lookAlikes && isPasted(search, anchor, best, changed) ? span : null
  // An older anchor cannot tell the line above, or a new one below, from its own, unless the match begins as that did.
  if (!lookAlikes && best.skipped > MAX_SKIPPED) return null
  return Math.min(kept, share) >= HALF || Math.max(kept, share) >= MOST ? span : null
}

/** The quote within the text of a paste, which may be more or less than the quote with its sides. */
export function pastedQuote(pasted: { text: string }, anchor: Anchor): TextRange | null {
  const old = bareQuote(anchor)
  const [before, quote, after] = [unbroken(old.before), unbroken(old.quote), unbroken(old.after)]
  const [best, second] = (quote !== '' && alignQuote(pasted, { before, quote, after }, HALF)) || []
  if (best === undefined || best.kept < HALF || best.score === second?.score) return null
  const most = Math.min(textWeight(before + quote + after), textWeight(unlabelled(pasted.text)))
  return most - best.score <= Math.max(ONE_CHANGE, most * (1 - MOST)) && best.score > most * HALF
    ? best
    : null
}
