/** The order that a side gave to the goals, the costs or the items of one month. */
import { longestIncreasingSubsequence } from '#shared/plan/longestIncreasingSubsequence.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { opposite, type Side, SIDES } from '#shared/text/merge/node.ts'
import type { Reorder } from '../operations.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import type { Version } from './version.ts'
import type { Wanted } from './wanted.ts'

type Found = ReadonlyMap<Wanted, PlanRow>

/** Puts `wanted` beside `other`. `isCertain` is false if both sides reordered these rows, so that neither order must hold. */
export type Move = { wanted: Wanted; place: Reorder['place']; other: Wanted; isCertain: boolean }

const placesIn = memoizeWeak((version: Version) => new Map(rowsIn(version).map((row, at) => [row, at])))
const placeOf = (row: PlanRow | undefined): number => (row && placesIn(row.version).get(row)) ?? NaN

/** Only rows of one list can change places. */
function listOf(row: PlanRow | undefined): string | undefined {
  const { kind, entry } = row ?? {}
  return entry && 'part' in entry ? `${entry.months.join()} ${entry.part}` : kind
}

const isSorted = (places: readonly number[]): boolean =>
  places.every((place, at) => at === 0 || (places[at - 1] ?? place) <= place)

/** The places in the base of a side's rows. A row that is new to its list counts as behind all others. */
const basePlaces = (rows: readonly Wanted[], side: Side): number[] =>
  rows.map((one) => (listOf(one.base) === listOf(one[side]) ? placeOf(one.base) : Infinity))

/** The lists whose order a side changed, in that order. */
const reorderedBy = memoizeWeak((all: readonly Wanted[]) => {
  const listsOf = (side: Side): Map<string | undefined, Wanted[]> => {
    const rows = all.filter((one) => one.model && (one[side]?.index ?? -1) >= 0)
    rows.sort((a, b) => placeOf(a[side]) - placeOf(b[side]))
    const lists = [...Map.groupBy(rows, (one) => listOf(one[side]))]
    return new Map(lists.filter(([, list]) => !isSorted(basePlaces(list, side))))
  }
  return { ours: listsOf('ours'), theirs: listsOf('theirs') }
})

/** The fewest moves that give a text's rows the order of `list`. They apply one after another. */
function movesTo(list: readonly Wanted[], found: Found): Omit<Move, 'isCertain'>[] {
  const kept = new Set(longestIncreasingSubsequence(list.map((one) => placeOf(found.get(one)))))
  const first = list[Math.min(...kept)]
  return list.flatMap((wanted, at): Omit<Move, 'isCertain'>[] => {
    const above = list[at - 1]
    if (kept.has(at) || first === undefined) return []
    return [above ? { wanted, place: 'after', other: above } : { wanted, place: 'before', other: first }]
  })
}

/** Each row that a side moved, with the neighbour that it then had. */
function movedIn(list: readonly Wanted[], side: Side): Wanted[][] {
  const places = basePlaces(list, side)
  return list.flatMap((one, at) => {
    const above = list[at - 1]
    return above && (places[at - 1] ?? 0) > (places[at] ?? 0) ? [[above, one]] : []
  })
}

/** What a text lacks of the sides' orders. */
export function missingMoves(all: readonly Wanted[], found: Found): Move[] {
  const reordered = reorderedBy(all)
  return SIDES.flatMap((side) =>
    [...reordered[side]].flatMap(([name, rows]) => {
      const list = rows.filter((one) => listOf(found.get(one)) === name)
      const isCertain = !reordered[opposite(side)].has(name)
      return (isCertain ? [list] : movedIn(list, side))
        .flatMap((part) => movesTo(part, found))
        .map((move) => ({ ...move, isCertain }))
    }),
  )
}
