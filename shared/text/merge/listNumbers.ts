/** Paragraphs with typed numbers (1、 2、 3、) are a list: the numbers follow from the order, and are not merged as text. */
import type { TypedNumber } from '#shared/plan/numbering.ts'
import { listKey, paragraphNumber, renumbered } from '#shared/plan/paragraphNumbers.ts'
import { NODES } from '../schema.ts'
import { DisjointSets } from './clusters.ts'
import type { Patch } from './conflict.ts'
import { addTo, at, mapVersions, type Node, ownText, sameList, SIDES, type Versions } from './node.ts'
import { spliceText } from './splice.ts'

type Body = readonly Node[]
/** Paragraphs with consecutive numbers, by id. */
type List = { key: number; start: number; ids: unknown[] }
/** The number that each paragraph is to have, by id. */
type Numbers = ReadonlyMap<unknown, number>

const idOf = (node: Node): unknown => node.attrs['id']

const numberOf = (node: Node): TypedNumber | null =>
  node.type === NODES.paragraph && idOf(node) !== undefined && !('list' in node.attrs)
    ? paragraphNumber(ownText(node))
    : null

function listsOf(body: Body): List[] {
  const lists: List[] = []
  const open = new Map<number, List>()
  for (const node of body) {
    const number = numberOf(node)
    if (number === null) continue
    const key = listKey(number)
    let list = open.get(key)
    if (list === undefined || list.start + list.ids.length !== number.value) {
      lists.push((list = { key, start: number.value, ids: [] }))
      open.set(key, list)
    }
    list.ids.push(idOf(node))
  }
  return lists
}

const withNumbers = (body: Body, numbers: Numbers): Body =>
  body.map((node) => {
    const value = numbers.get(idOf(node))
    const number = value === undefined ? null : numberOf(node)
    return value === undefined || number === null || number.value === value
      ? node
      : spliceText(node, [{ from: 0, to: number.text.length, text: renumbered(number, value) }])
  })

/** Counts up through the members of each list, in the order of `body`. */
function count(body: Body, lists: readonly List[]): Map<unknown, number> {
  const listOf = new Map(lists.flatMap((list) => list.ids.map((id) => [id, list])))
  const numbers = new Map<unknown, number>()
  const next = new Map<List, number>()
  for (const node of body) {
    const list = listOf.get(idOf(node))
    if (list === undefined || numberOf(node) === null) continue
    const value = next.get(list) ?? list.start
    numbers.set(idOf(node), value)
    next.set(list, value + 1)
  }
  return numbers
}

/** The lists that are one list in every version, and whose members or order a side changed. */
function changedLists(bodies: Versions<Body>): List[] {
  const lists = mapVersions(bodies, listsOf)
  const sets = new DisjointSets<unknown>()
  for (const { ids } of Object.values(lists).flat()) for (const id of ids) sets.union(id, ids[0])
  const groups = mapVersions(lists, (own) => Map.groupBy(own, ({ ids }) => sets.find(ids[0])))
  return [...groups.base].flatMap(([root, bases]) => {
    const [theirs = [], ours = []] = SIDES.map((side) => groups[side].get(root))
    if ([bases, ours, theirs].some(({ length }) => length > 1)) return []
    const base = at(bases, 0)
    const sides = [...theirs, ...ours]
    if (sides.every(({ ids }) => sameList(ids, base.ids)) || sides.some(({ start }) => start !== base.start))
      return []
    return { ...base, ids: [...new Set([base, ...sides].flatMap(({ ids }) => ids))] }
  })
}

/** Merges with the same number for a paragraph in all versions, and then counts the changed lists again. */
export function mergeNumbered(bodies: Versions<Body>, merge: (bodies: Versions<Body>) => Body): Body {
  const lists = changedLists(bodies)
  if (lists.length === 0) return merge(bodies)
  const added = lists.flatMap(({ ids, start }) => ids.map((id) => [id, start] as const))
  const numbers = new Map([...added, ...count(bodies.base, lists)])
  const result = merge(mapVersions(bodies, (body) => withNumbers(body, numbers)))
  return withNumbers(result, count(result, lists))
}

/** Applies a conflict's patch whatever numbers its paragraphs have by now, and renumbers the lists that it changes. */
export function keepListsConsecutive(
  body: Body,
  patch: Patch,
  apply: (body: Body, patch: Patch) => Body,
): Body {
  if (patch.keepsNumbers) return apply(body, patch)
  const lists = listsOf(body)
  const current = count(body, lists)
  // A number that the patch itself changes is what the conflict is about.
  for (const node of patch.to) {
    const old = patch.from.find((other) => idOf(other) === idOf(node))
    if (old !== undefined && numberOf(old)?.value !== numberOf(node)?.value) current.delete(idOf(node))
  }
  const result = apply(body, {
    ...patch,
    from: [...withNumbers(patch.from, current)],
    to: [...withNumbers(patch.to, current)],
  })
  const members = result.map((node) => lists.find(({ ids }) => ids.includes(idOf(node))))
  const joined = new Map<List, unknown[]>()
  for (const [index, node] of result.entries()) {
    const number = members[index] === undefined ? numberOf(node) : null
    if (number === null) continue
    const below = members[index + 1]
    // A lower number above a list leads up to it, and does not take its first place.
    const neighbours = [members[index - 1], below && number.value >= below.start ? below : undefined]
    const list = (members[index] = neighbours.find((other) => other?.key === listKey(number)))
    if (list !== undefined) addTo(joined, list, idOf(node))
  }
  const grown = lists.map((list) => ({ ...list, ids: [...list.ids, ...(joined.get(list) ?? [])] }))
  return withNumbers(result, count(result, grown))
}
