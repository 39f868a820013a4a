/** Places new and moved blocks by their section, month and neighbours as they are now. */
import { at, idsOf, type Node } from '../node.ts'
import { type Body, firstIds, hasId, isHeading, outlineLevel, monthsAttribute, until } from '../outline.ts'
import { MAX_NEIGHBOURS, type ChangePlace } from '../storedChange.ts'

/** The weight of a vote that only breaks ties. */
const WEAK = 0.001

function indexById(body: Body, ids: readonly (string | undefined)[]): Map<string | undefined, number> {
  const [wanted, indexes] = [new Set(ids), new Map<string | undefined, number>()]
  body.forEach((node, index) => {
    for (const id of idsOf(node)) if (wanted.has(id)) indexes.set(id, index)
  })
  return indexes
}

/** The place directly behind the first of `after` that is left. */
export function placeBehind(body: Body, after: string[], blocks: string[]): ChangePlace {
  const others = body.filter((node) => !hasId(node, blocks))
  const index = indexById(others, after)
  const anchor = after.find((id) => index.has(id))
  if (anchor === undefined && after.length > 0) return { blocks, above: after, below: [] }
  const next = (index.get(anchor) ?? -1) + 1
  return {
    blocks,
    above: anchor === undefined ? [] : [anchor],
    below: firstIds(others.slice(next, next + 1)),
  }
}

/** The first and last index at which the run can be inserted without leaving its section. */
function sectionRange(body: Body, place: ChangePlace, index: ReturnType<typeof indexById>): [number, number] {
  const settled = (ids: readonly string[]): number[] =>
    ids.flatMap((id) => (place.unsettled?.includes(id) ? [] : (index.get(id) ?? [])))
  const headingAbove = (position: number): number => body.slice(0, position + 1).findLastIndex(isHeading)
  const endOf = (start: number, level: number): number =>
    start + 1 + until(body.slice(start + 1), (node) => outlineLevel(node) <= level).length
  const named = index.get(place.section)
  const section = named === undefined ? -1 : headingAbove(named)
  const level = body[section] === undefined ? 0 : outlineLevel(at(body, section))
  if (place.isSection) return [section + 1, endOf(section, level)]
  // The neighbours decide if the heading is gone, or if they are under a subheading of it by now.
  const beside = headingAbove(settled(place.above)[0] ?? (settled(place.below)[0] ?? body.length) - 1)
  const start =
    named === undefined || (beside > section && beside < endOf(section, level) && level > 0)
      ? beside
      : section
  return [start + 1, endOf(start, Number.MAX_VALUE)]
}

const firstMonth = (months: unknown): number => Number.parseInt(String(months), 10)

/** Scores each gap: negative where an item would part a month, or be parted from its own. Otherwise it prefers calendar order. */
function monthScores(items: Body, first: Node): (gap: number) => number {
  const own = monthsAttribute(first)
  if (!own) return () => 0
  const months = items.map(monthsAttribute)
  const hasOwn = months.includes(own)
  const [above, below] = [nearestBefore(months), nearestBefore(months.toReversed()).reverse()]
  return (gap) => {
    const [previous, next] = [above[gap], below[gap]]
    if (previous === own || next === own) return 0
    if (hasOwn || (previous !== undefined && previous === next)) return -1
    return firstMonth(previous) > firstMonth(own) || firstMonth(next) < firstMonth(own) ? 0 : WEAK * WEAK
  }
}

/** For each gap of a list, the last month before it. */
function nearestBefore(months: readonly unknown[]): unknown[] {
  const nearest: unknown[] = [undefined]
  for (const month of months) nearest.push(month || nearest.at(-1))
  return nearest
}

/** The index at which a run that starts with `first` belongs: where it `stands`, or behind what colleagues added there. */
export function findPlace(body: Body, place: ChangePlace, first: Node, stands = -1): number {
  const index = indexById(body, [place.section, ...place.above, ...place.below])
  const [start, end] = sectionRange(body, place, index)
  const votesOf = (ids: readonly string[]): { position: number; weight: number }[] =>
    ids.flatMap((id, rank) => {
      const position = index.get(id)
      const weight = place.unsettled?.includes(id) ? WEAK : 1 + 1 / (rank + 2)
      return position === undefined ? [] : { position, weight }
    })
  const [above, below] = [votesOf(place.above), votesOf(place.below)]
  const monthScore = monthScores(body.slice(start, end), first)
  const votesFor = (gap: number): number =>
    above.reduce((sum, { position, weight }) => (position < gap ? sum + weight : sum), 0) +
    below.reduce((sum, { position, weight }) => (position >= gap ? sum + weight : sum), 0)
  const voters = new Set(index.values())
  let [best, highest, votes] = [end, -Infinity, votesFor(start)]
  for (let gap = start; gap <= end; gap++) {
    if (voters.has(gap - 1)) votes = votesFor(gap)
    const next = body[gap]
    if (place.isSection && next !== undefined && outlineLevel(next) > outlineLevel(first)) continue
    const score = votes + MAX_NEIGHBOURS * monthScore(gap - start)
    if (score > highest || (score === highest && best !== stands)) [best, highest] = [gap, score]
  }
  return best
}
