import { diffArrays } from 'diff'
import { dice, gramsOf } from '#shared/plan/compare/similarity.ts'
import { at } from '#shared/text/merge/node.ts'

const MIN_SIMILARITY = 0.35
const MAX_COMPARISONS = 100_000
const MAX_EDIT_LENGTH = 2_000

/** Indexes in the old and the new list. */
export type Pair = [before: number, after: number]

type Matcher = (before: string[], after: string[], minSimilarity?: number) => Pair[]

const equal: Matcher = (before, after) => {
  const pairs: Pair[] = []
  let [a, b] = [0, 0]
  for (const { added, removed, count } of diffArrays(before, after, { maxEditLength: MAX_EDIT_LENGTH }) ??
    []) {
    if (!added && !removed) for (let step = 0; step < count; step++) pairs.push([a + step, b + step])
    if (!added) a += count
    if (!removed) b += count
  }
  return pairs
}

/** The ordered pairing with the highest total similarity. */
const similar: Matcher = (before, after, minSimilarity = MIN_SIMILARITY) => {
  if (before.length * after.length > MAX_COMPARISONS) return []
  type Best = { score: number; pairs: Pair[] }
  const none: Best = { score: 0, pairs: [] }
  const grams = after.map(gramsOf)
  let above: Best[] = []
  for (const [a, own] of before.map(gramsOf).entries()) {
    const row: Best[] = []
    for (const [b, other] of grams.entries()) {
      const [up = none, left = none, diagonal = none] = [above[b], row[b - 1], above[b - 1]]
      const best = up.score >= left.score ? up : left
      const gain = dice(own, other)
      const score = diagonal.score + gain
      row.push(
        gain >= minSimilarity && score > best.score ? { score, pairs: [...diagonal.pairs, [a, b]] } : best,
      )
    }
    above = row
  }
  return above.at(-1)?.pairs ?? []
}

const positional: Matcher = (before, after) =>
  before.length === after.length ? before.map((_, index) => [index, index]) : []

export type UnpairedRange = { before: [from: number, to: number]; after: [from: number, to: number] }

/** The unpaired ranges. */
export function unpairedRanges(pairs: readonly Pair[], before: number, after: number): UnpairedRange[] {
  const bounds: Pair[] = [[-1, -1], ...pairs, [before, after]]
  return bounds.slice(1).flatMap(([a, b], index): UnpairedRange[] => {
    const [lastA, lastB] = at(bounds, index)
    return a + b === lastA + lastB + 2 ? [] : [{ before: [lastA + 1, a], after: [lastB + 1, b] }]
  })
}

export const changedRanges = (before: string[], after: string[]): UnpairedRange[] =>
  unpairedRanges(equal(before, after), before.length, after.length)

/** Pairs texts in order: equal ones, then similar ones, then those that replace each other one for one. */
export function alignTexts(
  before: readonly string[],
  after: readonly string[],
  minSimilarity?: number,
): Pair[] {
  const pairs: Pair[] = []
  for (const match of [equal, similar, positional]) {
    for (const gap of unpairedRanges(pairs, before.length, after.length))
      for (const [a, b] of match(before.slice(...gap.before), after.slice(...gap.after), minSimilarity))
        pairs.push([gap.before[0] + a, gap.after[0] + b])
    pairs.sort(([a], [b]) => a - b)
  }
  return pairs
}

/** Splits after punctuation, but not inside a figure such as 3,000 or 4:20. A line break stands alone. */
export const splitAfterPunctuation = (text: string): string[] =>
  text.split(/(?<=[。；！？;\n])|(?<=[，,.!?])(?!\d)|(?<=\D，)|(?=\n)/u).filter(Boolean)
