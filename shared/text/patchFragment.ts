/**
 * Patches a fragment to equal another, in the caller's transaction, to restore a version. Only the words that
 * differ are edited, so comments and cursors elsewhere stay in place.
 */
import * as Y from 'yjs'
import { longestIncreasingSubsequence } from '#shared/plan/longestIncreasingSubsequence.ts'
import { wordDifference } from '#shared/plan/wordDifference.ts'

type Child = Y.XmlElement | Y.XmlText

const childrenOf = (parent: Y.XmlFragment): Child[] =>
  parent.toArray().filter((child) => child instanceof Y.XmlElement || child instanceof Y.XmlText)

const nameOf = (child: Child): string => (child instanceof Y.XmlElement ? child.nodeName : '#text')

/** An element is identified by its id, or else by the ids inside it (a list, a table). */
function idsOf(child: Child): string[] {
  if (child instanceof Y.XmlText) return []
  const id: unknown = child.getAttribute('id')
  return typeof id === 'string' ? [id] : childrenOf(child).flatMap(idsOf)
}

/** For each source child, the index of the matching target child, or -1. */
function matchChildren(target: readonly Child[], source: readonly Child[]): number[] {
  const indexesByKey = new Map<string, number[]>()
  const register = (key: string, position: number): void => {
    indexesByKey.set(key, [...(indexesByKey.get(key) ?? []), position])
  }
  const taken = new Set<number>()
  const take = (key: string): number => {
    const position = indexesByKey.get(key)?.find((one) => !taken.has(one)) ?? -1
    if (position >= 0) taken.add(position)
    return position
  }
  for (const [position, child] of target.entries()) {
    const ids = idsOf(child)
    for (const id of ids) register(`${nameOf(child)} ${id}`, position)
    if (ids.length === 0) register(nameOf(child), position)
  }
  return source.map((child) => {
    const ids = idsOf(child)
    if (ids.length === 0) return take(nameOf(child))
    for (const id of ids) {
      const position = take(`${nameOf(child)} ${id}`)
      if (position >= 0) return position
    }
    return -1
  })
}

/** Makes the children of `target` equal those of `source`, which belongs to another document. */
export function patchFragment(target: Y.XmlFragment, source: Y.XmlFragment): void {
  const [current, desired] = [childrenOf(target), childrenOf(source)]
  const matches = matchChildren(current, desired)
  const matchedIndexes = desired.flatMap((_, index) => (matches[index] === -1 ? [] : [index]))
  const inOrder = longestIncreasingSubsequence(matchedIndexes.map((index) => matches[index] ?? -1))
  // Children that are out of order are deleted and reinserted, as in a move.
  const kept = new Map(
    matchedIndexes.filter((_, at) => inOrder.has(at)).map((index) => [index, matches[index] ?? -1] as const),
  )
  const keptPositions = new Set(kept.values())
  for (let position = current.length - 1; position >= 0; position--)
    if (!keptPositions.has(position)) target.delete(position, 1)
  for (const [index, child] of desired.entries()) {
    const existing = current[kept.get(index) ?? -1]
    if (existing === undefined) target.insert(index, [child.clone()])
    else patchChild(existing, child)
  }
}

/** Patches one element or text from another of the same type. */
function patchChild(target: Child, source: Child): void {
  if (target instanceof Y.XmlText && source instanceof Y.XmlText) patchText(target, source)
  else if (target instanceof Y.XmlElement && source instanceof Y.XmlElement) {
    patchAttributes(target, source)
    patchFragment(target, source)
  }
}

function patchAttributes(target: Y.XmlElement, source: Y.XmlElement): void {
  const [current, desired] = [target.getAttributes(), source.getAttributes()]
  for (const [name, value] of Object.entries(desired))
    if (value !== undefined && current[name] !== value) target.setAttribute(name, value)
  for (const name of Object.keys(current)) if (!(name in desired)) target.removeAttribute(name)
}

type Delta = { insert: unknown; attributes?: Record<string, unknown> }[]
const deltaOf = (text: Y.XmlText): Delta => text.toDelta() as Delta

const plainTextOf = (delta: Delta): string | null =>
  delta.every(({ insert }) => typeof insert === 'string') ? delta.map(({ insert }) => insert).join('') : null

function patchText(target: Y.XmlText, source: Y.XmlText): void {
  const [current, desired] = [deltaOf(target), deltaOf(source)]
  if (JSON.stringify(current) === JSON.stringify(desired)) return
  const [before, after] = [plainTextOf(current), plainTextOf(desired)]
  if (before === null || after === null) {
    // Embeds, which our editor never writes, cannot be diffed: replace the whole text.
    target.delete(0, target.length)
    target.applyDelta(desired)
    return
  }
  let at = 0
  for (const { kind, text } of wordDifference(before, after)) {
    if (kind === 'removed') target.delete(at, text.length)
    else {
      if (kind === 'added') target.insert(at, text, {})
      at += text.length
    }
  }
  patchMarks(target, desired)
}

function patchMarks(target: Y.XmlText, desired: Delta): void {
  const current = deltaOf(target)
  if (JSON.stringify(current) === JSON.stringify(desired)) return
  const names = new Set([...current, ...desired].flatMap(({ attributes = {} }) => Object.keys(attributes)))
  const cleared = Object.fromEntries([...names].map((name) => [name, null]))
  let at = 0
  for (const { insert, attributes = {} } of desired) {
    const { length } = String(insert)
    target.format(at, length, { ...cleared, ...attributes })
    at += length
  }
}
