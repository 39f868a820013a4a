/** A month's heading is stored on its first item, and so passes from item to item. It is merged as the month's own. */
import { copyValues } from '../attributes.ts'
import { mapVersions, type Node, SIDES, type Versions } from '../node.ts'
import { type Body, monthsOf } from '../outline.ts'

const headingOf = (node: Node | undefined): unknown => node?.attrs['monthHeading']
const keyOf = (node: Node): string => `${String(monthsOf(node))} ${String(node.attrs['id'])}`

/** The first item under the heading that each item is under, by the item's months and id. */
function headsOf(body: Body): Map<string, Node> {
  const heads = new Map<string, Node>()
  let head: Node | undefined
  for (const node of body) {
    if (monthsOf(node) !== monthsOf(head) || headingOf(node) !== undefined) head = node
    if (head && monthsOf(node)) heads.set(keyOf(node), head)
  }
  return heads
}

/**
 * Gives a month its heading back if one side handed that to an item which the other side removed. It also keeps one
 * side's new wording of a heading that the other side handed on.
 */
export function withMonthHeadings(merged: Body, bodies: Versions<Body>): Body {
  if (merged === bodies.theirs || !bodies.base.some((node) => headingOf(node) !== undefined)) return merged
  const heads = mapVersions(bodies, headsOf)
  const reworded = new Map<string, unknown>()
  const wordingOf = (node: Node): string => JSON.stringify([monthsOf(node), headingOf(node)])
  for (const old of new Set(heads.base.values())) {
    const [theirs, ours] = SIDES.map((side) => heads[side].get(keyOf(old)))
    const own = [theirs, ours].find(
      (head) => head && keyOf(head) === keyOf(old) && wordingOf(head) !== wordingOf(old),
    )
    const isUnique = !bodies.base.some((node) => node !== old && wordingOf(node) === wordingOf(old))
    if (headingOf(own) && headingOf(old) && isUnique) reworded.set(wordingOf(old), headingOf(own))
  }
  return merged.map((node, index) => {
    if (!monthsOf(node)) return node
    const owners = SIDES.flatMap((side) => heads[side].get(keyOf(node)) ?? [])
    const isBare = headingOf(node) === undefined && monthsOf(merged[index - 1]) !== monthsOf(node)
    const head = isBare && owners.every((one) => headingOf(one)) ? (owners[0] ?? node) : node
    const monthHeading = reworded.get(wordingOf(head)) ?? headingOf(head)
    return monthHeading === headingOf(node)
      ? node
      : { ...node, attrs: copyValues(node.attrs, { monthHeading }, ['monthHeading']) }
  })
}
