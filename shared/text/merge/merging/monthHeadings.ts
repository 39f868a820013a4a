/** A month's heading is stored on its first item, and so passes from item to item. It is merged as the month's own. */
import { mapVersions, type Node, SIDES, type Versions } from '../node.ts'
import { type Body, monthsAttribute } from '../outline.ts'

const headingOf = (node: Node | undefined): unknown => node?.attrs['monthHeading']
const keyOf = (node: Node): string => `${String(monthsAttribute(node))} ${String(node.attrs['id'])}`
const wordingOf = (node: Node): string => `${String(monthsAttribute(node))} ${String(headingOf(node))}`

const withHeading = (node: Node, monthHeading: unknown): Node =>
  monthHeading === undefined ? node : { ...node, attrs: { ...node.attrs, monthHeading } }

/** The heading that each item is under, by the item's months and id. It is undefined where it is automatic. */
function headingsIn(body: Body): Map<string, unknown> {
  const headings = new Map<string, unknown>()
  let first: Node | undefined
  for (const node of body) {
    if (monthsAttribute(node) !== monthsAttribute(first) || headingOf(node) !== undefined) first = node
    if (monthsAttribute(node)) headings.set(keyOf(node), headingOf(first))
  }
  return headings
}

/** Gives every version one side's new wording of a heading, which the other side may have handed to another item. */
function withRewordings(bodies: Versions<Body>): Versions<Body> {
  const headed = mapVersions(bodies, (body) => body.filter(headingOf))
  const reworded = new Map<string, unknown>()
  for (const [wording, [old, repeated]] of Map.groupBy(headed.base, wordingOf)) {
    if (old === undefined || repeated) continue
    const [own, rival] = [...headed.ours, ...headed.theirs].filter(
      (node) => keyOf(node) === keyOf(old) && headingOf(node) !== headingOf(old),
    )
    if (own && !rival) reworded.set(wording, headingOf(own))
  }
  if (reworded.size === 0) return bodies
  return mapVersions(bodies, (body) => body.map((node) => withHeading(node, reworded.get(wordingOf(node)))))
}

/** Runs `merge`. A month gets its heading back if one side handed that to an item which the other side removed. */
export function mergeHeaded(given: Versions<Body>, merge: (bodies: Versions<Body>) => Body): Body {
  if (!given.base.some(headingOf)) return merge(given)
  const bodies = withRewordings(given)
  const sides = SIDES.map((side) => headingsIn(bodies[side]))
  return merge(bodies).map((node, index, merged) => {
    if (
      !monthsAttribute(node) ||
      headingOf(node) !== undefined ||
      monthsAttribute(merged[index - 1]) === monthsAttribute(node)
    )
      return node
    const headings = sides.filter((side) => side.has(keyOf(node))).map((side) => side.get(keyOf(node)))
    return headings.every(Boolean) ? withHeading(node, headings[0]) : node
  })
}
