/** Keeps a schedule's months whole when a change adds, moves or deletes items. */
import { liftMonthHeading } from '../merging/arrange.ts'
import { copyValues } from '../attributes.ts'
import { at, idsOf, type Node } from '../node.ts'
import { type Body, hasId, monthsAttribute } from '../outline.ts'
import type { ChangePlace } from '../storedChange.ts'

/** The attributes that say which month an item is in. */
export const MONTH_ATTRIBUTES = ['months', 'monthHeading']

/** Whether an item has passed a neighbour of its month. It was then moved itself, and its heading not just retyped. */
function hasLeft(item: Node, { above, below, month = [], unsettled = [] }: ChangePlace, body: Body): boolean {
  const others = (ids: readonly string[]): string[] =>
    ids.filter((id) => ![...month, ...unsettled].includes(id))
  const position = body.indexOf(item)
  return body.some((node, index) => hasId(node, others(index < position ? below : above)))
}

/** A new or moved item goes with the other items of its month, if all of those were moved to another. */
export function followMonth(node: Node, places: readonly ChangePlace[], from: Body, body: Body): Node {
  const [id = ''] = idsOf(node)
  const place = places.find(({ blocks }) => blocks.includes(id))
  const mates = new Set(place?.month)
  if (mates.size === 0) return node
  const found = body.filter((one) => mates.has(idsOf(one)[0] ?? ''))
  const [months, ...others] = new Set(found.map(monthsAttribute))
  if (place && found.length === 1 && hasLeft(at(found, 0), place, body)) return node
  const former = monthsAttribute(from.find((one) => idsOf(one)[0] === id))
  if (!months || others.length > 0 || !monthsAttribute(node) || months === monthsAttribute(node)) return node
  // An item that is to leave that month does not follow back into it, and one that keeps its month stays.
  if (months === former || monthsAttribute(node) === former) return node
  return { ...node, attrs: copyValues(node.attrs, { months }, MONTH_ATTRIBUTES) }
}

/** A month's heading is stored on its first item. It stays with the month when that one leaves, or another comes first. */
export function keepMonthHeadings(current: Body, result: Body, written: Body): Body {
  const body = [...result]
  let first: Node | undefined
  for (const node of current) {
    if ('monthHeading' in node.attrs) first = node
    if (!first || monthsAttribute(node) !== monthsAttribute(first)) continue
    const same = result.indexOf(node)
    const position = same < 0 ? result.findIndex(({ attrs }) => attrs['id'] === node.attrs['id']) : same
    const heir = body[position]
    if (!heir || monthsAttribute(heir) !== monthsAttribute(first)) continue
    if (first !== node)
      body[position] = { ...heir, attrs: copyValues(heir.attrs, first.attrs, MONTH_ATTRIBUTES) }
    first = undefined
  }
  const months = new Set(written.map(monthsAttribute))
  // A text may repeat a month's heading, and those words stay.
  const isRepeated = ({ attrs }: Node): boolean =>
    current.some(
      (node, index) =>
        node.attrs['id'] === attrs['id'] &&
        'monthHeading' in node.attrs &&
        monthsAttribute(current[index - 1]) === monthsAttribute(node),
    )
  body.forEach((node, position) => {
    if ('monthHeading' in node.attrs && months.has(monthsAttribute(node)) && !isRepeated(node))
      liftMonthHeading(body, position)
  })
  return body
}
