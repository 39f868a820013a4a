/** What a change stores about where its blocks stand. applying/place.ts finds that place again. */
import { at, idsOf, type Node } from './node.ts'
import { type Body, firstIds, isHeading, outlineLevel, monthsAttribute, until } from './outline.ts'
import { MAX_NEIGHBOURS, type ChangePlace } from './storedChange.ts'

/** How many neighbours a change remembers on each side, in case the nearest are deleted or moved. */
export const REMEMBERED_NEIGHBOURS = 4

/** The place of `wanted[start, end)`. A settled block is one that no other change adds or moves. */
export function describePlace(
  wanted: Body,
  [start, end]: [number, number],
  isSettled: (node: Node) => boolean,
): ChangePlace {
  const first = at(wanted, start)
  const [above, below] = [wanted.slice(0, start).reverse(), wanted.slice(end)]
  const next = below.find((node) => isHeading(node) || isSettled(node))
  const isSection = isHeading(first) && (next === undefined || outlineLevel(next) <= outlineLevel(first))
  const heading = above.find((node) => outlineLevel(node) < (isSection ? outlineLevel(first) : Infinity))
  const nearest = (nodes: Body, loose: number): Node[] => [
    ...until(nodes, isSettled).slice(0, loose),
    ...nodes.filter(isSettled).slice(0, REMEMBERED_NEIGHBOURS),
  ]
  const neighbours = [
    nearest(above, REMEMBERED_NEIGHBOURS),
    nearest(below, MAX_NEIGHBOURS - 2 * REMEMBERED_NEIGHBOURS),
  ] as const
  const unsettled = firstIds(neighbours.flat().filter((node) => !isSettled(node)))
  const month = [above, below]
    .flatMap((nodes) =>
      until(nodes, (node) => monthsAttribute(node) !== monthsAttribute(first) || !monthsAttribute(first)),
    )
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
