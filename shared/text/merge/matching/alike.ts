/** Whether two people who wrote independently wrote about the same thing. */
import { diffArrays } from 'diff'
import { isFigure, splitTokens } from '../tokens.ts'

const MAX_EDIT_LENGTH = 200
/** Fewer shared tokens say nothing. */
const MIN_SHARED = 4
/** With this many shared tokens, a few different words no longer make a text a different one. */
const LONG = 50

/** A later clause on who does the work or what it costs. Two proposals of one thing may well differ there. */
const DETAIL =
  /[，,；;。（(][^，,；;。（(]*?(?:[负負][责責]|[牵牽][头頭]|[责責]任|[预預]算|[经經][费費]|\b(?:budget|led by|owner)\b)[^，,；;。（(]*/giu
/** Verbs that say no more than "do". */
const LIGHT_VERB =
  /[组組][织織]|[开開]展|[举舉][办辦行]|[进進]行|\b(?:hold|host|run|organi[sz]e|an?|the)\b/giu

/** The tokens that say what a text is about. */
export const gistOf = (text: string): string[] =>
  splitTokens(text.replaceAll(DETAIL, '').replaceAll(LIGHT_VERB, ''))
    .filter((token) => /\p{L}/u.test(token) && !isFigure({ text: token }))
    .map((token) => token.toLowerCase())

/** A word of an alphabet says about as much as two Chinese characters. */
const weigh = (tokens: readonly string[]): number =>
  tokens.reduce((sum, token) => sum + Math.min(2, token.length), 0)

/**
 * One may say more than the other (三八节, 三八妇女节). A word in place of another (篮球, 排球) makes it a different
 * thing, however much else is equal.
 */
export function areAlike(a: string[], b: string[]): boolean {
  const [shorter, longer] = [Math.min(weigh(a), weigh(b)), Math.max(weigh(a), weigh(b))]
  const needed = Math.max(MIN_SHARED, 0.75 * shorter, 0.4 * longer)
  const known = new Set(a)
  if (weigh(b.filter((token) => known.has(token))) < needed) return false
  const parts = diffArrays(a, b, { maxEditLength: MAX_EDIT_LENGTH }) ?? []
  const shared = weigh(parts.flatMap(({ added, removed, value }) => (added || removed ? [] : value)))
  const replaces = parts.some(({ added }, index) => added && parts[index - 1]?.removed)
  return shared >= (replaces ? Math.max(LONG, 0.85 * longer) : needed)
}
