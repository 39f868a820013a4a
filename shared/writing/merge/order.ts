/** The order that a side gave to the goals, the costs or the items of one month. */
import { longestIncreasingSubsequence } from '#shared/plan/longestIncreasingSubsequence.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Side } from '#shared/text/merge/node.ts'
import type { Reorder } from '../operations.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import type { Version } from './version.ts'
import type { Wanted } from './wanted.ts'

type Found = ReadonlyMap<Wanted, PlanRow>

/** Puts `wanted` beside `other`. Putting it before `below` gives the same order. */
export type Move = { wanted: Wanted; place: Reorder['place']; other: Wanted; below?: Wanted | undefined }

const placesIn = memoizeWeak((version: Version) => new Map(rowsIn(version).map((row, at) => [row, at])))
const placeOf = (row: PlanRow | undefined): number => (row && placesIn(row.version).get(row)) ?? NaN

/** Only rows of one list can change places. */
function listOf(row: PlanRow | undefined): string | undefined {
  const { kind, entry } = row ?? {}
  return entry && 'part' in entry ? `${entry.months.join()} ${entry.part}` : kind
}

const isSorted = (places: readonly number[]): boolean =>
  places.every((place, at) => at === 0 || (places[at - 1] ?? place) <= place)

/** A row that is new to its list counts as behind all others. */
const basePlace = ({ base }: Wanted, list: string | undefined): number =>
  listOf(base) === list ? placeOf(base) : Infinity

/** The lists whose order a side changed, in that order. */
const reorderedBy = memoizeWeak((all: readonly Wanted[]) => {
  const listsOf = (side: Side): Map<string | undefined, Wanted[]> => {
    const rows = all.filter((one) => one.model && (one[side]?.index ?? -1) >= 0)
    rows.sort((a, b) => placeOf(a[side]) - placeOf(b[side]))
    const lists = [...Map.groupBy(rows, (one) => listOf(one[side]))]
    return new Map(lists.filter(([name, list]) => !isSorted(list.map((one) => basePlace(one, name)))))
  }
  return { ours: listsOf('ours'), theirs: listsOf('theirs') }
})

/** The fewest moves that give a text's rows the order of `list`. They apply one after another. */
function movesTo(list: readonly Wanted[], found: Found): Move[] {
  const kept = new Set(longestIncreasingSubsequence(list.map((one) => placeOf(found.get(one)))))
  const first = list[Math.min(...kept)]
  return list.flatMap((wanted, at): Move[] => {
    const above = list[at - 1]
    if (kept.has(at) || first === undefined) return []
    const below = list.find((_, index) => index > at && kept.has(index))
    return [
      above ? { wanted, place: 'after', other: above, below } : { wanted, place: 'before', other: first },
    ]
  })
}

type Precedes = (a: Wanted, b: Wanted) => boolean

/** False if the list lacks either row. */
function orderOf(list: readonly Wanted[]): Precedes {
  const places = new Map(list.map((one, at) => [one, at]))
  return (a, b) => (places.get(a) ?? NaN) < (places.get(b) ?? NaN)
}

/** `old` with each pair reversed that a side reversed, and as few others as that allows. Such an order always exists. */
function joinOrders(old: readonly Wanted[], isReversed: Precedes): Wanted[] {
  const passed = new Map<Wanted, Set<Wanted>>()
  for (const [at, one] of old.entries()) {
    const own = old.slice(0, at).filter((other) => isReversed(other, one))
    passed.set(one, new Set(own.flatMap((other) => [other, ...(passed.get(other) ?? [])])))
  }
  const wasBefore = orderOf(old)
  const precedes: Precedes = (a, b) => (wasBefore(a, b) ? !passed.get(b)?.has(a) : !!passed.get(a)?.has(b))
  return old.toSorted((a, b) => (precedes(a, b) ? -1 : 1))
}

/** The order for a list that both sides reordered. It keeps what it can of the order of `rows`, which is the text's. */
function withBothOrders(rows: readonly Wanted[], lists: readonly Wanted[][], name?: string): Wanted[] {
  const [isBefore, sides] = [orderOf(rows), lists.map(orderOf)]
  const isReversed: Precedes = (a, b) => sides.some((precedes) => precedes(b, a))
  const kept = rows.filter((one) => basePlace(one, name) < Infinity)
  const old = kept.toSorted((a, b) => basePlace(a, name) - basePlace(b, name))
  const lacksPair = old.some((a, at) => old.slice(at + 1).some((b) => isReversed(a, b) && isBefore(a, b)))
  const order = lacksPair ? joinOrders(old, isReversed) : kept
  const nearest = (others: readonly Wanted[]): number => {
    const row = others.find((one) => order.includes(one))
    return row ? order.indexOf(row) : -1
  }
  // A new row stays between its neighbours, unless those have changed places.
  for (const list of lists)
    for (const [at, one] of list.entries()) {
      if (order.includes(one) || !rows.includes(one)) continue
      const [from, to] = [nearest(list.slice(0, at).reverse()) + 1, nearest(list.slice(at))]
      const above = order.slice(from, to < 0 ? undefined : to).filter((row) => isBefore(row, one))
      if (to < 0 || to >= from) order.splice(from + above.length, 0, one)
    }
  return order
}

/** What a text lacks of the sides' orders. */
export function missingMoves(all: readonly Wanted[], found: Found): Move[] {
  const { ours, theirs } = reorderedBy(all)
  return [...new Set([...theirs.keys(), ...ours.keys()])].flatMap((name) => {
    const [own, others] = [ours, theirs].map((lists) => lists.get(name))
    const rows = [...new Set([...(own ?? []), ...(others ?? [])])].filter(
      (one) => listOf(found.get(one)) === name,
    )
    if (!own || !others) return movesTo(rows, found)
    rows.sort((a, b) => placeOf(found.get(a)) - placeOf(found.get(b)))
    return movesTo(withBothOrders(rows, [others, own], name), found)
  })
}
