/** Paragraphs with typed numbers (1、 2、 3、) are a list: the numbers follow from the order, and are not merged as text. */
import type { TypedNumber } from '#shared/plan/numbering.ts'
import { listKey, paragraphNumber, renumbered } from '#shared/plan/paragraphNumbers.ts'
import { NODES } from '../../schema.ts'
import { DisjointSets } from '../matching/clusters.ts'
import { at, mapVersions, type Node, ownText, sameList, SIDES, type Versions } from '../node.ts'
import { spliceText } from '../splice.ts'
import type { Change } from '../storedChange.ts'

type Body = readonly Node[]
/** Paragraphs with consecutive numbers, by id. */
type List = { key: number; start: number; ids: unknown[] }
/** The number that each paragraph is to have, by id. */
type Numbers = ReadonlyMap<unknown, number>

const idOf = (node: Node): unknown => node.attrs['id']

/** Nodes are immutable, and each change that is applied reads all of them several times. */
const knownNumbers = new WeakMap<Node, TypedNumber | null>()

function numberOf(node: Node): TypedNumber | null {
  if (node.type !== NODES.paragraph || idOf(node) === undefined || 'list' in node.attrs) return null
  if (!knownNumbers.has(node)) knownNumbers.set(node, paragraphNumber(ownText(node)))
  return knownNumbers.get(node) ?? null
}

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

/** `wanted` with the base's number for each paragraph whose number only follows from its position in a list. */
export function withoutRenumbering(base: Body, wanted: Body): Body {
  const lists = listsOf(base)
  const numbers = count(base, lists)
  const starts = new Map(listsOf(wanted).flatMap(({ ids, start }) => ids.map((id) => [id, start])))
  for (const { ids, start } of lists) for (const id of ids) if (starts.get(id) !== start) numbers.delete(id)
  return withNumbers(wanted, numbers)
}

/** `wanted` with each numbered paragraph still a paragraph. A suggestion carries no conversion, so it stays in its list. */
export function withoutListConversions(base: Body, wanted: Body): Body {
  const numbered = new Map(base.filter(numberOf).map((node) => [idOf(node), node]))
  const kept = wanted.map((node) => {
    const old = numbered.get(idOf(node))
    const isConverted = old && numberOf(node) === null && paragraphNumber(ownText(node)) !== null
    return isConverted ? { ...node, type: old.type, attrs: old.attrs } : node
  })
  // The editor has counted those lists without it.
  const converted = new Set(kept.filter((node, index) => node !== wanted[index]).map(idOf))
  const lists = listsOf(base).filter(({ ids }) => ids.some((id) => converted.has(id)))
  return withNumbers(kept, count(base, lists))
}

/** The list that a new or moved paragraph continues or leads into, within its section. */
function nearestList(
  body: Body,
  index: number,
  number: TypedNumber,
  lists: Map<unknown, List>,
): List | undefined {
  const search = (nodes: Body): List | undefined => {
    const found = nodes.find((node) => {
      const other = lists.has(idOf(node)) ? numberOf(node) : null
      return node.type === NODES.heading || (other !== null && listKey(other) <= listKey(number))
    })
    const list = found && lists.get(idOf(found))
    return list?.key === listKey(number) ? list : undefined
  }
  const [above, below] = [search(body.slice(0, index).reverse()), search(body.slice(index + 1))]
  const adjoins = (step: number): boolean =>
    body[index + step] !== undefined && numberOf(at(body, index + step)) !== null
  if (above && (adjoins(-1) || (number.value > 1 && !(below && adjoins(1))))) return above
  // A lower number above a list leads up to it, and does not take its first place.
  return below && number.value >= below.start ? below : undefined
}

/** Applies a change whatever numbers its paragraphs have by now, and renumbers the lists that it changes. */
export function keepListsConsecutive<Result extends { body: Body }>(
  body: Body,
  change: Change,
  apply: (body: Body, change: Change) => Result,
): Result {
  if (change.keepsNumbers) return apply(body, change)
  const lists = listsOf(body)
  const [current, wanted] = [count(body, lists), count(body, lists)]
  for (const node of change.to) {
    const old = change.from.find((other) => idOf(other) === idOf(node))
    const [before, after] = [old ? numberOf(old) : undefined, numberOf(node)]
    const isSameKind = before && after && listKey(before) === listKey(after)
    // A number that the change itself alters is what it is about, and leaves its list.
    if (before !== undefined && !(isSameKind && before.value === after.value)) wanted.delete(idOf(node))
    if (isSameKind && before.value !== after.value) current.delete(idOf(node))
  }
  const [from, to] = [[...withNumbers(change.from, current)], [...withNumbers(change.to, wanted)]]
  const result = apply(body, { ...change, from, to })
  const moved = new Set<unknown>(change.places?.[0]?.isSection ? [] : change.move)
  const stays = (id: unknown): boolean => wanted.has(id) && !moved.has(id)
  const members = new Map(lists.flatMap((list) => list.ids.filter(stays).map((id) => [id, list])))
  const numbered = new Set(lists.flatMap(({ ids }) => ids))
  for (const [index, node] of result.body.entries()) {
    const [id, number] = [idOf(node), numberOf(node)]
    if (number === null || (numbered.has(id) && !moved.has(id))) continue
    const own = moved.has(id) ? { key: listKey(number), start: 1, ids: [] } : undefined
    const list = nearestList(result.body, index, number, members) ?? own
    if (list !== undefined) members.set(id, list)
  }
  const grown = [...Map.groupBy(members.keys(), (id) => members.get(id))].flatMap(([list, ids]) =>
    list ? { ...list, ids } : [],
  )
  return { ...result, body: withNumbers(result.body, count(result.body, grown)) }
}
