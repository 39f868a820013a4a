/**
 * Finds the places that resemble a quote with its sides. Runs of characters that both texts share are chained in their
 * order, so that a chain passes over a changed word, a new line break or a lost one.
 */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { TextRange } from './followWords.ts'
import type { QuoteWithSides } from './occurrences.ts'

/** `from` and `to` hold what has become of the quote, and `start` is where the sides begin to match. */
export type QuoteAlignment = TextRange & {
  start: number
  /** So many characters of the pattern precede its first match. */
  skipped: number
  /** The weight of the shared characters, less the cost of the gaps between them. */
  score: number
  /** That score as a share of the highest possible one. */
  share: number
  /** How much of the quote itself is left, from 0 to 1. */
  kept: number
}

/** `length` characters at `old` in the pattern and at `now` in the text, as the end of the best chain that leads there. */
type Run = { old: number; now: number; length: number; score: number; previous: Run | undefined }

// Anchors store scores (`lookAlikes`), so other weights would need another field.
export const LETTER_WEIGHT = 4
/** A Chinese character says about as much as two letters. */
export const HAN_WEIGHT = 8
const GAP_COST = 4
const INSERTION_COST = 1
/** What a score loses by one changed character, at most. */
export const ONE_CHANGE = HAN_WEIGHT + GAP_COST + INSERTION_COST
/** Of a gap that has both a line break and other new characters, as the way into an unrelated line has. */
const LINE_COST = 8
/** So many new characters may stand between two runs. */
const MAX_GAP = 32
/** A text that repeats itself more than this cannot tell places apart. */
const MAX_SEEDS = 500_000

const isHan = (unit: number): boolean => unit >= 0x3400 && unit <= 0x9fff

export function textWeight(text: string): number {
  let weight = 0
  for (let at = 0; at < text.length; at++) weight += isHan(text.charCodeAt(at)) ? HAN_WEIGHT : LETTER_WEIGHT
  return weight
}

/** A run starts from a pair of characters. */
const seedAt = (text: string, at: number): number => (text.charCodeAt(at) << 14) ^ text.charCodeAt(at + 1)

const seedsOf = memoizeWeak(({ text }: { text: string }) => {
  const seeds = new Map<number, number[]>()
  for (let at = 0; at < text.length; at++) {
    const seed = seedAt(text, at)
    if (seeds.get(seed)?.push(at) === undefined) seeds.set(seed, [at])
  }
  return seeds
})

/** In the order of the text. Null if there are too many. */
function sharedRuns(source: { text: string }, pattern: string): Run[] | null {
  const [{ text }, seeds, runs] = [source, seedsOf(source), [] as Run[]]
  let tried = 0
  for (let old = 0; old < pattern.length; old++) {
    // Any two English lines share pairs of letters.
    const shortest = /^[a-z ]{2}/u.test(pattern.slice(old, old + 2)) ? 3 : 2
    for (const now of seeds.get(seedAt(pattern, old)) ?? []) {
      if (++tried > MAX_SEEDS) return null
      if (old > 0 && pattern[old - 1] === text[now - 1]) continue
      let length = 0
      while (old + length < pattern.length && pattern[old + length] === text[now + length]) length++
      if (length >= shortest) runs.push({ old, now, length, score: 0, previous: undefined })
    }
  }
  return runs.sort((a, b) => a.now - b.now)
}

const overlapOf = (last: Run, run: Run): number =>
  Math.max(0, last.old + last.length - run.old, last.now + last.length - run.now)

/** Gives each run its score and its best predecessor. `weights` has the weight of each beginning of the pattern. */
function chain(runs: readonly Run[], text: string, weights: readonly number[]): void {
  const weigh = ({ old, length }: Run, skipped: number): number =>
    (weights[old + length] ?? 0) - (weights[old + skipped] ?? 0)
  /** Earlier runs that end near enough to be worth their gap. */
  let open: Run[] = []
  for (const run of runs) {
    run.score = weigh(run, 0)
    open = open.filter(
      ({ now, length, score }) => Math.min(MAX_GAP, score / INSERTION_COST) > run.now - now - length,
    )
    for (const last of open) {
      const end = last.now + last.length
      const overlap = overlapOf(last, run)
      if (overlap >= run.length) continue
      const added = run.now + overlap - end
      const score = last.score + weigh(run, overlap) - GAP_COST - added * INSERTION_COST
      if (score <= run.score) continue
      const cost = added > 1 && text.slice(end, end + added).includes('\n') ? LINE_COST : 0
      if (score - cost <= run.score) continue
      run.score = score - cost
      run.previous = last
    }
    open.push(run)
  }
}

/** The runs of a chain in their order, without overlaps. It begins after any run that a better chain has `used`. */
function takeChain(end: Run, used: Set<Run>): Run[] {
  const runs: Run[] = []
  for (let run: Run | undefined = end; run && !used.has(run); run = run.previous) {
    const { previous: last, old, now, length, score } = run
    const overlap = last && !used.has(last) ? overlapOf(last, run) : 0
    used.add(run)
    runs.push({ old: old + overlap, now: now + overlap, length: length - overlap, score, previous: last })
  }
  return runs.reverse()
}

/** Where a chain has the quote. What replaces its first or last characters belongs to it, if the side is still there. */
function rangeIn(runs: readonly Run[], text: string, quote: TextRange): TextRange {
  const [left, right] = [
    runs.findLast(({ old }) => old <= quote.from),
    runs.find(({ old, length }) => old + length >= quote.to),
  ]
  const inside = runs.filter(({ old, length }) => old < quote.to && old + length > quote.from)
  const [first, last] = [inside[0], inside.at(-1)]
  const firstKept = first && first.now + Math.max(0, quote.from - first.old)
  const lastKept = last && last.now + Math.min(last.length, quote.to - last.old)
  let [from, to] = [left && left.now + quote.from - left.old, right && right.now + quote.to - right.old]
  if (firstKept !== undefined && lastKept !== undefined) {
    const lineEnd = text.indexOf('\n', lastKept)
    from = Math.min(firstKept, Math.max(from ?? firstKept, text.lastIndexOf('\n', firstKept - 1) + 1))
    to = Math.max(lastKept, Math.min(to ?? lastKept, lineEnd < 0 ? Infinity : lineEnd))
  }
  if (from === undefined || to === undefined) return { from: 0, to: 0 }
  const words = text.slice(from, Math.max(from, to))
  return { from: to - words.trimStart().length, to: from + words.trimEnd().length }
}

/**
 * The places that keep at least `least` of the quote or of the whole, best first and without overlaps. Null if the text
 * is too repetitive. `source` should outlive the call, since its index is kept with it.
 */
export function alignQuote(
  source: { text: string },
  words: QuoteWithSides,
  least: number,
): Iterable<QuoteAlignment> | null {
  const runs = sharedRuns(source, words.before + words.quote + words.after)
  return runs && alignments(source.text, runs, words, least)
}

/** In a long list every line may resemble the quote, so a place is worked out only when it is asked for. */
function* alignments(
  text: string,
  runs: readonly Run[],
  { before, quote, after }: QuoteWithSides,
  least: number,
): Generator<QuoteAlignment> {
  const pattern = before + quote + after
  const weights = [0]
  for (let at = 0; at < pattern.length; at++)
    weights.push((weights[at] ?? 0) + textWeight(pattern.charAt(at)))
  chain(runs, text, weights)
  const own = { from: before.length, to: before.length + quote.length }
  const upTo = (at: number): number => weights[Math.min(own.to, Math.max(own.from, at))] ?? 0
  const [size, total] = [textWeight(quote), textWeight(pattern)]
  const ends = runs.filter(({ score }) => score >= least * size).sort((a, b) => b.score - a.score)
  const used = new Set<Run>()
  const found: QuoteAlignment[] = []
  const isTaken = new Uint8Array(text.length)
  for (const end of ends) {
    // No place scores more than its chain's end.
    while (found[0] && found[0].score >= end.score) yield* found.splice(0, 1)
    const all = takeChain(end, used)
    const [first] = all
    if (first === undefined) continue
    const score = end.score - first.score + textWeight(pattern.slice(first.old, first.old + first.length))
    const kept = all.reduce((sum, { old, length }) => sum + upTo(old + length) - upTo(old), 0) / size
    if (score < least * size || Math.max(kept, score / total) < least) continue
    const { from, to } = rangeIn(all, text, own)
    if (from >= to || isTaken.subarray(from, to).includes(1)) continue
    isTaken.fill(1, from, to)
    const place = { from, to, start: first.now, skipped: first.old, score, share: score / total, kept }
    found.splice(found.findLastIndex((one) => one.score >= score) + 1, 0, place)
  }
  yield* found
}
