/**
 * A check of the merged text that does not depend on the alignment. A word that the base has once must be in the
 * result once if both sides kept it, and not at all if one deleted it.
 */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { ClusterResult } from './arrange.ts'
import { type Cluster, isUnchanged, nodesOf } from '../matching/clusters.ts'
import type { Conflict } from './conflict.ts'
import { at, type Node, ownText, SIDES } from '../node.ts'
import { baseLineOf, type TokenLine, textOfTokens, splitNode, wordRuns } from '../tokens.ts'
import { overtypedTokens, survivorsOf } from '../matching/transfers.ts'
import { valueTokens } from '../matching/values.ts'

const wordsIn = memoizeWeak((node: Node): string[] =>
  wordRuns(splitNode(node).map((text) => ({ text }))).map((word) => word.map(({ text }) => text).join('')),
)

function countWords(nodes: readonly Node[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const word of nodes.flatMap(wordsIn)) counts.set(word, (counts.get(word) ?? 0) + 1)
  return counts
}

/** The words that choosing a conflict's other version adds or removes. */
function changedWords({ patch }: Conflict): string[] {
  const [from, to] = [countWords(patch.from), countWords(patch.to)]
  return [...from.keys(), ...to.keys()].filter((word) => from.get(word) !== to.get(word))
}

/** The words that a side replaced or left in their block, and typed anew in another, or typed there as a value. They did not move. */
function quotedWords(base: readonly TokenLine[], side: readonly TokenLine[]): string[] {
  const [replaced, kept] = [overtypedTokens(side), survivorsOf(side)]
  const values = new Set(side.flatMap((line) => [...valueTokens(line)]))
  const typed = Map.groupBy(
    side
      .flatMap(({ tokens }) => wordRuns(tokens))
      .filter((word) => word.every((token) => token.base === null)),
    textOfTokens,
  )
  return base.flatMap((line) =>
    wordRuns(line.tokens)
      .filter((word) => {
        const stayed = word.every((token) => replaced.has(token) || kept.has(token))
        return typed
          .get(textOfTokens(word))
          ?.some((copy) => baseLineOf(at(copy, 0).line) !== line && (stayed || values.has(at(copy, 0))))
      })
      .map(textOfTokens),
  )
}

/** For each word that the merge, or the choice of a conflict, would lose, repeat or bring back: the lines that have it. */
export function findMisaligned(
  outcomes: readonly ClusterResult[],
  conflicts: readonly Conflict[],
): TokenLine[][] {
  const changes = outcomes.map(({ cluster }) => SIDES.filter((side) => !isUnchanged(cluster, side)).length)
  if (!changes.includes(2)) return []
  const changed = outcomes.filter((_, index) => changes[index] !== 0)
  const linesOf = (version: keyof Cluster): TokenLine[] => changed.flatMap(({ cluster }) => cluster[version])
  const base = countWords(nodesOf(linesOf('base')))
  const inOurs = countWords(nodesOf(linesOf('ours')))
  const inTheirs = countWords(nodesOf(linesOf('theirs')))
  const merged = countWords(changed.flatMap(({ blocks }) => nodesOf(blocks)))
  const contested = new Set(conflicts.filter(({ patch }) => patch.cell === null).flatMap(changedWords))
  const isWrong = (word: string): boolean => {
    const [ours = 0, theirs = 0, result = 0] = [inOurs, inTheirs, merged].map((counts) => counts.get(word))
    if (ours > 1 || theirs > 1) return false
    if (ours === 1 && theirs === 1) return result !== 1 || contested.has(word)
    // Our deletion does not take effect if it became a conflict.
    return result > 0 && (theirs === 0 || !contested.has(word))
  }
  const quoted = new Set(SIDES.flatMap((side) => quotedWords(linesOf('base'), linesOf(side))))
  const suspects = [...base].flatMap(([word, count]) =>
    count === 1 && !quoted.has(word) && isWrong(word) ? word : [],
  )
  const untouched = outcomes.flatMap(({ blocks }, index) => (changes[index] === 0 ? nodesOf(blocks) : []))
  const lines = [...linesOf('base'), ...SIDES.flatMap(linesOf)]
  // A word that the plan has elsewhere too is a common one, and may well have been typed again.
  return suspects
    .filter((word) => !untouched.some((node) => ownText(node).includes(word)))
    .map((word) => lines.filter(({ node }) => ownText(node).includes(word) && wordsIn(node).includes(word)))
}
