/** What a change stores about where its blocks stand. applying/place.ts finds that place again. */
import { at, idsOf, type Node } from './node.ts'
import { type Body, firstIds, isHeading, levelOf, monthsOf, until } from './outline.ts'
import { MAX_NEIGHBOURS, type Place } from './storedChange.ts'

/** How many neighbours a change remembers on each side, in case the nearest are deleted or moved. */
export const NEIGHBOURS = 4

/** The place of `wanted[start, end)`. A settled block is one that no other change adds or moves. */
export function describePlace(
  wanted: Body,
  [start, end]: [number, number],
  isSettled: (node: Node) => boolean,
): Place {
  const first = at(wanted, start)
  const [above, below] = [wanted.slice(0, start).reverse(), wanted.slice(end)]
  const next = below.find((node) => isHeading(node) || isSettled(node))
  const isSection = isHeading(first) && (next === undefined || levelOf(next) <= levelOf(first))
  const heading = above.find((node) => levelOf(node) < (isSection ? levelOf(first) : Infinity))
  const nearest = (nodes: Body, loose: number): Node[] => [
    ...until(nodes, isSettled).slice(0, loose),
    ...nodes.filter(isSettled).slice(0, NEIGHBOURS),
  ]
  const neighbours = [nearest(above, NEIGHBOURS), nearest(below, MAX_NEIGHBOURS - 2 * NEIGHBOURS)] as const
  const unsettled = firstIds(neighbours.flat().filter((node) => !isSettled(node)))
  const month = [above, below]
    .flatMap((nodes) => until(nodes, (node) => monthsOf(node) !== monthsOf(first) || !monthsOf(first)))
    .filter(isSettled)
  return {
    blocks: firstIds(wanted.slice(start, end)),
    ...(heading && { section: idsOf(heading)[0] }),
    ...(isSection && { isSection }),
    ...(month.length > 0 && !isSection && { month: firstIds(month).slice(0, MAX_NEIGHBOURS) }),
    above: firstIds(neighbours[0]),
    below: firstIds(neighbours[1]),
    ...(unsettled.length > 0 && { unsettled }),
  }
}
