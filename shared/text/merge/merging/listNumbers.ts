/** A list's numbers (1、 2、 3、) follow from its order, by the rule of renumber.ts, and are not merged as text. */
import type { Block, BlockKind } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import {
  type BlockLine,
  listLines,
  pinnedNumbers,
  renumberedMarkers,
} from '#shared/plan/numbering/listLines.ts'
import { memoize, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { listKey, paragraphNumber, renumbered } from '#shared/plan/numbering/paragraphNumbers.ts'
import { listLineOf, type NumberedLine, numberedLines } from '#shared/plan/numbering/renumber.ts'
import { frontOfValues } from '../../fromDoc.ts'
import { NODES } from '../../schema.ts'
import { at, type Attrs, mapVersions, type Node, ownText, sameList, SIDES, type Versions } from '../node.ts'
import type { Body } from '../outline.ts'
import { spliceText } from '../splice.ts'
import type { StoredChange } from '../storedChange.ts'

/** The number that each line is to have, by id. */
type Numbers = ReadonlyMap<unknown, number>

const idOf = (node: Node): unknown => node.attrs['id']
const stringOf = (value: unknown): string | null => (typeof value === 'string' ? value : null)
const monthsIn = memoize((months) => months.split(',').filter(Boolean).map(Number))

const KINDS: Readonly<Record<string, BlockKind>> = {
  [NODES.heading]: 'heading',
  [NODES.paragraph]: 'paragraph',
  [NODES.goal]: 'goal',
  [NODES.monthlyItem]: 'monthlyItem',
}
/** A marker is within a text's first characters. */
const MARKER_LENGTH = 40

/** As much of a block as its number depends on. Tables, images and real lists have none, like a list item. */
const blockOf = memoizeWeak((node: Node): Block => {
  const { id, number, months, monthHeading, list } = node.attrs
  return {
    id: id as BlockId,
    kind: (id !== undefined && list === undefined && KINDS[node.type]) || 'listItem',
    text: ownText(node).slice(0, MARKER_LENGTH),
    number: stringOf(number),
    months: monthsIn(stringOf(months) ?? ''),
    monthHeading: stringOf(monthHeading),
  }
})

export const listLinesOfBody = memoizeWeak((body: Body): BlockLine[] => listLines(body.map(blockOf)))

const hasOwnMarker = memoizeWeak((node: Node): boolean => {
  const block = blockOf(node)
  return block.kind !== 'heading' && (block.number !== null || listLineOf(block).marker !== '')
})

/** The lines whose numbers are stored, by id. */
const storedIn = memoizeWeak((body: Body): Map<unknown, NumberedLine & Pick<BlockLine, 'source'>> => {
  const lines = body.some(hasOwnMarker) ? listLinesOfBody(body) : []
  return new Map(
    numberedLines(lines).flatMap((line) => {
      const { source } = at(lines, line.index)
      return source === 'automatic' ? [] : [[line.id, { ...line, source }]]
    }),
  )
})

export const haveSameLines = (a: Body, b: Body): boolean =>
  sameList(
    listLinesOfBody(a),
    listLinesOfBody(b),
    (x, y) => x.id === y.id && x.marker === y.marker && x.opens === y.opens,
  )

const pinnedIn = (base: Body, side: Body): Numbers =>
  haveSameLines(base, side) ? new Map() : pinnedNumbers(listLinesOfBody(base), listLinesOfBody(side))

const styleOf = memoizeWeak((front: Attrs) => frontOfValues({ numbering: front['numbering'] }).numbering[2])

/** `markers` are by index. */
function withMarkers(body: Body, markers: ReadonlyMap<number, string>): Body {
  if (markers.size === 0) return body
  return body.map((node, index) => {
    const text = markers.get(index)
    if (text === undefined) return node
    const { source, marker } = at(listLinesOfBody(body), index)
    return source === 'text'
      ? spliceText(node, [{ from: 0, to: marker.length, text }])
      : { ...node, attrs: { ...node.attrs, number: text } }
  })
}

export function withNumbers(body: Body, numbers: Numbers): Body {
  const markers = new Map<number, string>()
  for (const line of storedIn(body).values()) {
    const value = numbers.get(line.id) ?? line.value
    if (value !== line.value) markers.set(line.index, renumbered(line, value))
  }
  return withMarkers(body, markers)
}

/** The numbers that `model` stores for the same lines of `body`, except the `pinned` ones. */
function numbersFrom(model: Body, body: Body, pinned?: Numbers): Map<unknown, number> {
  const numbers = new Map<unknown, number>()
  for (const line of storedIn(body).values()) {
    const twin = storedIn(model).get(line.id)
    if (twin?.source === line.source && listKey(twin) === listKey(line) && !pinned?.has(line.id))
      numbers.set(line.id, twin.value)
  }
  return numbers
}

/** `wanted` with the base's number for each line whose number only follows from its position in a list. */
export const withoutRenumbering = (base: Body, wanted: Body): Body =>
  storedIn(base).size === 0 ? wanted : withNumbers(wanted, numbersFrom(base, wanted, pinnedIn(base, wanted)))

/** The numbers with which a side is merged. A new paragraph has its list's first, so that two copies of it are equal. */
function neutralNumbers(base: Body, side: Body, pinned: Numbers): Numbers {
  const numbers = numbersFrom(base, side, pinned)
  const old = new Set(base.map(idOf))
  for (const { id, source, list } of storedIn(side).values())
    if (source === 'text' && !old.has(id) && !pinned.has(id)) numbers.set(id, at(list, 0).value)
  return numbers
}

/** Merges with the same number for a line in all versions, and then counts the lists again. */
export function mergeNumbered(
  bodies: Versions<Body>,
  merge: (bodies: Versions<Body>) => Body,
  front?: Attrs,
): Body {
  const { base, ours, theirs } = bodies
  const hasNumbers = [base, ours, theirs].some((body) => storedIn(body).size > 0)
  if (!hasNumbers || SIDES.every((side) => haveSameLines(base, bodies[side]))) return merge(bodies)
  const pins = mapVersions(bodies, (body) => pinnedIn(base, body))
  const neutral = (side: 'ours' | 'theirs'): Body =>
    withNumbers(bodies[side], neutralNumbers(base, bodies[side], pins[side]))
  const words = merge({ base, ours: neutral('ours'), theirs: neutral('theirs') })

  // The rule tells a new line's sequence by its number, so each line first gets its side's number back.
  const pinned = new Map([...pins.ours, ...pins.theirs])
  const shifted = SIDES.flatMap((side) =>
    [...numbersFrom(bodies[side], words, pinned)].filter(
      ([id, value]) => value !== storedIn(base).get(id)?.value,
    ),
  )
  const merged = withNumbers(words, new Map(shifted))
  // Counting from the side that set numbers lets them move too: 1、2、2、 corrected to 1、2、3、 is one sequence there.
  const start = pins.ours.size > pins.theirs.size ? 'ours' : pins.theirs.size > 0 ? 'theirs' : 'base'
  const markers = renumberedMarkers(listLinesOfBody(bodies[start]), listLinesOfBody(merged), {
    keeps: ({ id, value }) =>
      pins[start].has(id) ? pins[start].get(id) !== value : pinned.get(id) === value,
    style: front && styleOf(front),
    sides: SIDES.map((side) => listLinesOfBody(bodies[side])),
  })
  return withMarkers(merged, markers)
}

const isParagraph = (node: Node): boolean => blockOf(node).kind === 'paragraph'

/** `wanted` with each numbered paragraph still a paragraph. A suggestion carries no conversion, so it stays in its list. */
export function withoutListConversions(base: Body, wanted: Body): Body {
  const lists = new Set<NumberedLine[]>()
  const kept = wanted.map((node) => {
    const line = storedIn(base).get(idOf(node))
    const old = line && at(base, line.index)
    if (!old || !isParagraph(old) || isParagraph(node) || paragraphNumber(ownText(node)) === null) return node
    lists.add(line.list)
    return { ...node, type: old.type, attrs: old.attrs }
  })
  // The editor has counted those lists without it.
  return withNumbers(kept, new Map([...lists].flat().map(({ id, value }) => [id, value])))
}

/** Applies a change whatever numbers its lines have by now, and renumbers the lists that it changes. */
export function keepListsConsecutive<Result extends { body: Body }>(
  body: Body,
  change: StoredChange,
  apply: (body: Body, change: StoredChange) => Result,
  front?: Attrs,
): Result {
  if (change.keepsNumbers) return apply(body, change)
  // A number that the change itself retypes is what it is about. An attribute's differs only because its line moved.
  const retyped = new Map(
    [...pinnedIn(change.from, change.to)].filter(([id]) =>
      [change.from, change.to].every((nodes) => storedIn(nodes).get(id)?.source === 'text'),
    ),
  )
  const asToday = (nodes: Body): Node[] => [...withNumbers(nodes, numbersFrom(body, nodes, retyped))]
  const result = apply(body, { ...change, from: asToday(change.from), to: asToday(change.to) })
  if (storedIn(result.body).size === 0 || haveSameLines(body, result.body)) return result
  const markers = renumberedMarkers(listLinesOfBody(body), listLinesOfBody(result.body), {
    keeps: ({ id }, isNewList) => retyped.has(id) || (isNewList && !storedIn(body).has(id)),
    style: front && styleOf(front),
  })
  return { ...result, body: withMarkers(result.body, markers) }
}
