import type { Cluster } from '../matching/clusters.ts'
import { at, mapVersions, opposite, sameList, type Side, SIDES } from '../node.ts'
import { isBoundary, isBreak, type TokenLine, sameText, type Token } from '../tokens.ts'

/** One side replaced the base tokens [from, to). */
export type Hunk = {
  side: Side
  from: number
  to: number
  removed: Token[]
  inserted: Token[]
  /** On its side, a block ends right after it. */
  endsBlock: boolean
}

/** A cluster's base tokens and both sides' changes to them. */
export type ClusterHunks = {
  base: Token[]
  hunks: Record<Side, Hunk[]>
  /** Each side's token for a base token that it kept. */
  kept: Record<Side, Map<Token | null | undefined, Token>>
}

const indexMap = (tokens: readonly Token[]): Map<Token | null | undefined, number> =>
  new Map(tokens.map((token, index) => [token, index]))

/**
 * Deleting 组织培训， from 组织培训，组织比赛 looks the same as deleting 培训，组织. Slides such a hunk to a
 * canonical place, at punctuation if possible, so that equal edits compare equal. `limits` are its neighbours.
 */
function slide(
  hunk: Hunk,
  base: readonly Token[],
  side: readonly Token[],
  start: number,
  limits: [number, number],
): Hunk {
  const deletes = hunk.inserted.length === 0
  const moving = deletes ? hunk.removed : hunk.inserted
  if ((!deletes && hunk.removed.length > 0) || moving.some(isBreak)) return hunk
  const [tokens, from] = deletes ? [base, hunk.from] : [side, start]
  const to = from + moving.length
  let [left, right] = [0, 0]
  while (hunk.from + left - 1 > limits[0] && tokens[from + left - 1]?.text === tokens[to + left - 1]?.text)
    left--
  while (hunk.to + right + 1 < limits[1] && tokens[from + right]?.text === tokens[to + right]?.text) right++
  const isEdge = (index: number): number => Number(isBoundary(tokens[index - 1]) || isBoundary(tokens[index]))
  const score = (shift: number): number => isEdge(from + shift) + isEdge(to + shift)
  let best = right
  for (let shift = right - 1; shift >= left; shift--) if (score(shift) > score(best)) best = shift
  if (best === 0) return hunk
  // The tokens passed over change partners, or their marks would go to the wrong copy.
  const end = start + hunk.inserted.length
  for (const token of side.slice(start + best, end + best)) token.base = null
  for (let step = 0; step < best; step++) at(side, start + step).base = at(base, hunk.from + step)
  for (let step = best; step < 0; step++) at(side, end + step).base = at(base, hunk.to + step)
  return {
    ...hunk,
    from: hunk.from + best,
    to: hunk.to + best,
    [deletes ? 'removed' : 'inserted']: tokens.slice(from + best, to + best),
    endsBlock: !side[end + best]?.text,
  }
}

/** The hunks of a side whose tokens are in base order. */
function findHunks(base: readonly Token[], tokens: readonly Token[], side: Side): Hunk[] {
  const indexOf = indexMap(base)
  const hunks: Hunk[] = []
  const starts: number[] = []
  for (let from = 0, start = 0, end = 0; end <= tokens.length; end++) {
    const to = end === tokens.length ? base.length : indexOf.get(tokens[end]?.base)
    if (to === undefined) continue
    const [removed, inserted] = [base.slice(from, to), tokens.slice(start, end)]
    if (removed.length + inserted.length > 0) {
      hunks.push({ side, from, to, removed, inserted, endsBlock: !tokens[end]?.text })
      starts.push(start)
    }
    from = to + 1
    start = end + 1
  }
  for (const [index, hunk] of hunks.entries())
    hunks[index] = slide(hunk, base, tokens, at(starts, index), [
      hunks[index - 1]?.to ?? 0,
      hunks[index + 1]?.from ?? Infinity,
    ])
  return hunks
}

/** The base tokens in a side's order. A deleted token stays with a surviving neighbour from its block. */
function reorder(lines: readonly TokenLine[], side: readonly Token[]): Token[] {
  const places = new Map(side.map(({ base }, index) => [base, index]))
  let place = -1
  const placed = lines.flatMap(({ tokens }) => {
    place = places.get(tokens.find((token) => places.has(token)) ?? at(tokens, 0)) ?? place
    return tokens.map((token) => ({ token, place: (place = places.get(token) ?? place) }))
  })
  return placed.sort((a, b) => a.place - b.place).map(({ token }) => token)
}

/** Carries hunks into a reordered base; null if the reordering cuts through one. */
function remap(hunks: readonly Hunk[], base: readonly Token[], reordered: readonly Token[]): Hunk[] | null {
  const indexOf = indexMap(reordered)
  const result: Hunk[] = []
  for (const hunk of hunks) {
    const inserts = hunk.from === hunk.to
    const joins = hunk.removed.some(isBreak) && !hunk.endsBlock
    const first = Math.max(0, inserts || joins ? hunk.from - 1 : hunk.from)
    const span = base.slice(first, (inserts || joins) && !hunk.endsBlock ? hunk.to + 1 : hunk.to)
    const start = indexOf.get(span[0]) ?? 0
    if (!sameList(span, reordered.slice(start, start + span.length))) return null
    result.push({ ...hunk, from: hunk.from + start - first, to: hunk.to + start - first })
  }
  return result.sort((a, b) => a.from - b.from)
}

/** Expresses both sides as hunks on one base; null if they rearranged its text incompatibly. */
export function createScript(cluster: Cluster): ClusterHunks | null {
  const tokens = mapVersions(cluster, (lines) => lines.flatMap((line) => line.tokens))
  const orders = { ours: reorder(cluster.base, tokens.ours), theirs: reorder(cluster.base, tokens.theirs) }
  const mover = SIDES.find((side) => !sameList(orders[side], tokens.base)) ?? 'theirs'
  const [base, other] = [orders[mover], opposite(mover)]
  let others: Hunk[] | null = findHunks(orders[other], tokens[other], other)
  if (!sameList(orders[other], base))
    others = sameList(orders[other], tokens.base) ? remap(others, tokens.base, base) : null
  if (others === null) return null
  const keptBy = (side: Side): ClusterHunks['kept'][Side] =>
    new Map(tokens[side].filter((token) => token.base !== null).map((token) => [token.base, token]))
  const hunks = { ours: others, theirs: others, [mover]: findHunks(base, tokens[mover], mover) }
  return { base, hunks, kept: { ours: keptBy('ours'), theirs: keptBy('theirs') } }
}

export const sameHunk = (a: Hunk, b: Hunk): boolean =>
  a.from === b.from && a.to === b.to && sameList(a.inserted, b.inserted, sameText)
