/** Merges the order of rows. If Anna moves 慰问 above 踏青, it stays above, whatever Ben does to either. */
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type Side, SIDES } from '#shared/text/merge/node.ts'
import type { Reorder } from '../operations.ts'
import { type VersionedRow, rowsIn } from './rows.ts'
import type { Version } from './version.ts'
import type { WantedRow } from './wanted.ts'

type Found = ReadonlyMap<WantedRow, VersionedRow>

/** Puts `wanted` beside `other`. */
export type RowMove = { wanted: WantedRow; place: Reorder['place']; other: WantedRow }

const placesIn = memoizeWeak((version: Version) => new Map(rowsIn(version).map((row, at) => [row, at])))
const placeOf = (row: VersionedRow | undefined): number => (row && placesIn(row.version).get(row)) ?? NaN

/** Names the list within which a row can be reordered: the goals, the costs, or the items of one month. */
function listOf(row: VersionedRow | undefined): string | undefined {
  const { kind, entry } = row ?? {}
  return entry && 'part' in entry ? `${entry.months.join()} ${entry.part}` : kind
}

const isSorted = (places: readonly number[]): boolean =>
  places.every((place, at) => at === 0 || (places[at - 1] ?? place) <= place)

/** A row's position in the base. A row that is new to its list counts as last, so adding one at the end is no reordering. */
const basePlace = ({ base }: WantedRow, list: string | undefined): number =>
  listOf(base) === list ? placeOf(base) : Infinity

/** For each side, the lists that it reordered, with their rows in its order. */
const reorderedBy = memoizeWeak((all: readonly WantedRow[]) => {
  const listsOf = (side: Side): Map<string | undefined, WantedRow[]> => {
    const rows = all.filter((one) => one.model && (one[side]?.index ?? -1) >= 0)
    rows.sort((a, b) => placeOf(a[side]) - placeOf(b[side]))
    const lists = [...Map.groupBy(rows, (one) => listOf(one[side]))]
    return new Map(lists.filter(([name, list]) => !isSorted(list.map((one) => basePlace(one, name)))))
  }
  return { ours: listsOf('ours'), theirs: listsOf('theirs') }
})

/** Every row of the lists that we reordered and that have one of these `rows`. */
export const listsWith = (all: readonly WantedRow[], rows: readonly WantedRow[]): WantedRow[] =>
  [...reorderedBy(all).ours.values()].filter((list) => rows.some((row) => list.includes(row))).flat()

/** The fewest moves that give a text's rows the order of `list`. They apply one after another. */
function movesTo(list: readonly WantedRow[], found: Found): RowMove[] {
  const kept = new Set(longestIncreasingSubsequence(list.map((one) => placeOf(found.get(one)))))
  const first = list[Math.min(...kept)]
  return list.flatMap((wanted, at): RowMove[] => {
    const above = list[at - 1]
    if (kept.has(at) || first === undefined) return []
    return [above ? { wanted, place: 'after', other: above } : { wanted, place: 'before', other: first }]
  })
}

const isBeforeForBoth = (first: WantedRow, second: WantedRow): boolean =>
  SIDES.every((side) => placeOf(first[side]) < placeOf(second[side]))

/** The rows of the base that a side moved within its `list`. */
function movedIn(list: readonly WantedRow[], name: string | undefined): WantedRow[] {
  const old = list.filter((one) => basePlace(one, name) < Infinity)
  const kept = longestIncreasingSubsequence(old.map((one) => basePlace(one, name)))
  return old.filter((_, at) => !kept.has(at))
}

/**
 * For a list that both sides reordered, a pair of rows keeps the order that this side gave it, or that both sides have.
 * If Anna moves 慰问 down and Ben moves it up, no order does that for every pair, and the merge asks. A new row stays
 * in its place if the `rival` side moves another past it.
 */
function movesOfPairs(
  list: readonly WantedRow[],
  rival: readonly WantedRow[],
  found: Found,
  name?: string,
): RowMove[] {
  const moved = movedIn(rival, name)
  return list.flatMap((wanted, at) =>
    list
      .slice(at + 1)
      .filter((other) => basePlace(other, name) < basePlace(wanted, name) || isBeforeForBoth(wanted, other))
      .filter((other) => placeOf(found.get(other)) < placeOf(found.get(wanted)))
      .filter((other) => wanted.base !== undefined || !moved.includes(other))
      .map((other): RowMove => ({ wanted, place: 'before', other })),
  )
}

/** The moves that a text still needs to have the order that the sides gave its rows. */
export function missingMoves(all: readonly WantedRow[], found: Found): RowMove[] {
  const { ours, theirs } = reorderedBy(all)
  return [...new Set([...theirs.keys(), ...ours.keys()])].flatMap((name) => {
    const lists = [ours.get(name), theirs.get(name)].filter((list) => !!list)
    return lists
      .map((list) => list.filter((one) => listOf(found.get(one)) === name))
      .flatMap((list, at) => {
        const rival = lists[1 - at]
        return rival ? movesOfPairs(list, rival, found, name) : movesTo(list, found)
      })
  })
}
