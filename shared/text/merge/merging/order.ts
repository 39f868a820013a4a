/** Three-way merge of the order of blocks, rows or columns. */
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'
import { pushAll } from '../arrays.ts'
import { addTo, at, opposite, sameList, type Side, SIDES, type Versions } from '../node.ts'

export type OrderHints = {
  /** Whether a side certainly moved this key. Otherwise the fewest moves are assumed. */
  wasMoved?: (key: string, side: Side) => boolean
  isHeading?: (key: string) => boolean
  /** Whether a key belongs directly behind another, as the items of one month do. */
  continues?: (previous: string, key: string) => boolean
  /** The month of an item, from 1 to 12. */
  monthOf?: (key: string) => number | undefined
}

export type Order = {
  keys: string[]
  /** Runs of keys that we moved in vain. */
  contested: string[][]
}

/** Keys that one side moved together, and the key now before them. */
type Move = { keys: string[]; after: string }
const START = ''

function findMoves(
  base: readonly string[],
  side: readonly string[],
  wasMoved: (key: string) => boolean,
): Map<string, Move> {
  const places = new Map(base.map((key, index) => [key, index]))
  const shared = side.filter((key) => places.has(key))
  const candidates = shared.filter((key) => !wasMoved(key))
  const staying = new Set(
    [...longestIncreasingSubsequence(candidates.map((key) => places.get(key) ?? 0))].map(
      (index) => candidates[index],
    ),
  )
  const moves = new Map<string, Move>()
  for (const [index, key] of shared.entries()) {
    if (staying.has(key)) continue
    const after = shared[index - 1] ?? START
    const carried = base[(places.get(key) ?? 0) - 1] === after && !wasMoved(key) && !wasMoved(after)
    const move = (carried ? moves.get(after) : undefined) ?? { keys: [], after }
    move.keys.push(key)
    moves.set(key, move)
  }
  return moves
}

/** A new or moved key hangs on its predecessor, or on the place that the predecessor had in the base. */
type Placement = { key: string; side: Side; anchor: string; follows: boolean; rank: number }

const SECTION_RANK = 14

/** Orders what the sides put at one place: the rest of its month first, then the later months, and then new sections. */
function rankOf(anchor: string, key: string, { isHeading, continues, monthOf }: OrderHints): number {
  if (isHeading?.(key)) return SECTION_RANK
  if (continues?.(anchor, key)) return 0
  const month = monthOf?.(key)
  return month === undefined ? 1 : 2 + ((month - (monthOf?.(anchor) ?? 1) + 12) % 12)
}

function flatten(base: readonly string[], placements: readonly Placement[]): string[] {
  const placedBy = new Map(placements.map(({ key, side }) => [key, side]))
  const rank = ({ side, anchor, follows, rank: own }: Placement): number =>
    follows && placedBy.get(anchor) === side ? SECTION_RANK + 1 : own
  const [followers, stayers] = [new Map<string, string[]>(), new Map<string, string[]>()]
  for (const { key, anchor, follows } of [...placements].sort((a, b) => rank(a) - rank(b)))
    addTo(follows ? followers : stayers, anchor, key)
  const stack = [START, ...base]
    .flatMap((key) => [...(placedBy.has(key) ? [] : [key]), ...(stayers.get(key) ?? [])])
    .reverse()
  const keys: string[] = []
  for (let key = stack.pop(); key !== undefined; key = stack.pop()) {
    keys.push(key)
    pushAll(stack, (followers.get(key) ?? []).reverse())
  }
  return keys.slice(1)
}

/** Orders every key of `ours` and `theirs`. The caller removes deleted keys from both beforehand. */
export function mergeOrder(versions: Versions<readonly string[]>, hints: OrderHints = {}): Order {
  const has = { ours: new Set(versions.ours), theirs: new Set(versions.theirs) }
  const base = versions.base.filter((key) => has.ours.has(key) && has.theirs.has(key))
  const inBase = new Set([START, ...base])
  const movesOf = (side: Side): Map<string, Move> =>
    findMoves(base, versions[side], (key) => hints.wasMoved?.(key, side) ?? false)
  const moves = { ours: movesOf('ours'), theirs: movesOf('theirs') }
  const isHeading = hints.isHeading ?? (() => false)

  // The shorter move is the more specific one: a block taken out of a section that the other side moved.
  const size = (key: string, side: Side): number =>
    hints.wasMoved?.(key, side) ? 0 : (moves[side].get(key)?.keys.length ?? Infinity)
  const placerOf = (key: string): Side =>
    !has.theirs.has(key) || (has.ours.has(key) && size(key, 'ours') < size(key, 'theirs')) ? 'ours' : 'theirs'

  const place = (side: Side, mayFollow: boolean): Placement[] => {
    const placements: Placement[] = []
    let [anchor, isAnchorPlaced] = [START, false]
    let head: Placement | undefined
    for (const key of versions[side]) {
      const isPlaced = !inBase.has(key) || moves[side].has(key)
      if (isPlaced && placerOf(key) === side) {
        const carrier = isAnchorPlaced ? undefined : moves[opposite(side)].get(anchor)?.keys
        const isInside =
          carrier !== undefined && (carrier.at(-1) !== anchor || (carrier.some(isHeading) && !isHeading(key)))
        const placement = {
          key,
          side,
          anchor,
          follows: carrier === undefined || (mayFollow && isInside),
          rank: rankOf(anchor, key, hints),
        }
        // A later month or a heading starts a run of its own, so that the other side's items can come before it.
        const rank = head ? rankOf(head.anchor, key, hints) : 0
        const run: Placement | undefined =
          head && rank > Math.max(1, head.rank) ? { ...head, key, rank } : undefined
        placements.push(run ?? placement)
        head = run ?? head ?? placement
      } else {
        head = undefined
        if (isPlaced && (!mayFollow || moves.ours.get(key)?.after !== moves.theirs.get(key)?.after)) continue
      }
      anchor = key
      isAnchorPlaced = isPlaced
    }
    return placements
  }
  const arrange = (mayFollow: boolean): string[] =>
    flatten(
      base,
      SIDES.flatMap((side) => place(side, mayFollow)),
    )
  let keys = arrange(true)
  // Two sections moved into each other form a cycle, which `flatten` never reaches.
  if (keys.length < new Set([...has.ours, ...has.theirs]).size) keys = arrange(false)

  const ours = [...new Set(moves.ours.values())]
  const contested = ours.filter((move) => {
    const first = at(move.keys, 0)
    const other = moves.theirs.get(first)
    return (
      other !== undefined &&
      placerOf(first) === 'theirs' &&
      other.after !== move.after &&
      sameList(other.keys, move.keys)
    )
  })
  return { keys, contested: contested.map((move) => move.keys) }
}
