/** Which blocks of a wanted text are which of its base, and which of them moved. */
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'
import { copyValues } from '../attributes.ts'
import { alignVersions, DisjointSets } from '../matching/clusters.ts'
import { withoutRenumbering } from '../merging/listNumbers.ts'
import { type Body, hasId, isHeading, monthsAttribute } from '../outline.ts'
import { idsOf, type Node, withoutSource } from '../node.ts'
import { baseLineOf } from '../tokens.ts'

/** Blocks before and after a change. */
export type ChangedGroup = { from: Body; to: Body }

export type BodyComparison = {
  base: Body
  /** Block for block the wanted text, without the differences that only follow from others. */
  wanted: Body
  /** The base's block for a wanted one. */
  original: Map<Node | undefined, Node>
  /** Blocks that exchanged text; usually one block, or a new or a deleted one. */
  groups: ChangedGroup[]
}

const withValues = (node: Node, source: Node | undefined, ...names: string[]): Node =>
  source ? { ...node, attrs: copyValues(node.attrs, source.attrs, names) } : node

const areItems = (...nodes: Body): boolean => nodes.every(({ attrs }) => 'listItem' in attrs)

export function compare(base: Body, target: Body): BodyComparison {
  const lines = alignVersions({ base, ours: withoutRenumbering(base, target), theirs: base }).ours
  // Enter or a paste can give a text another id. It gets its own back, and the block that had that one takes the other.
  const traded = new Map<unknown, Node>()
  for (const line of lines) {
    const old = baseLineOf(line)?.node
    if (old && ('id' in old.attrs || areItems(old, line.node)) && !hasId(line.node, idsOf(old)))
      for (const id of idsOf(old)) traded.set(id, line.node)
  }
  const [original, sets] = [new Map<Node | undefined, Node>(), new DisjointSets<Node>()]
  const wanted = lines.map((line) => {
    const old = baseLineOf(line)?.node
    const taker = idsOf(old ?? line.node)
      .map((id) => traded.get(id))
      .find(Boolean)
    const owner = taker && (old ?? taker)
    let node = withValues(withoutSource(line.node), owner, 'id')
    if (owner && areItems(node, owner)) node = withValues(node, owner, 'listItem')
    // A month's heading passing from one item to another is no change of either.
    if (
      old &&
      monthsAttribute(node) === monthsAttribute(old) &&
      !('monthHeading' in node.attrs && 'monthHeading' in old.attrs)
    )
      node = withValues(node, old, 'monthHeading')
    if (old) original.set(node, old)
    for (const { base: source, doubtful } of line.tokens)
      if (source && (!doubtful || isNextTo(line.index, source.line.node))) sets.union(node, source.line.node)
    return node
  })
  function isNextTo(index: number, source: Node): boolean {
    const own = [index - 1, index].flatMap((one) => (lines[one] && baseLineOf(lines[one])?.node) ?? [])
    return own.some((node) => node === source || base[base.indexOf(node) + 1] === source)
  }
  const inBase = new Set(base)
  const groups = [...Map.groupBy([...base, ...wanted], (node) => sets.find(node)).values()].map((nodes) => ({
    from: nodes.filter((node) => inBase.has(node)),
    to: nodes.filter((node) => !inBase.has(node)),
  }))
  return { base, wanted, original, groups }
}

/** The heading that each other block is under. */
export function headingsAbove(body: Body): Map<Node | undefined, Node | undefined> {
  const headings = new Map<Node | undefined, Node | undefined>()
  let heading: Node | undefined
  for (const node of body) {
    if (isHeading(node)) heading = node
    else headings.set(node, heading)
  }
  return headings
}

export const changesMonth = (node: Node, old: Node | undefined): boolean =>
  node.type === old?.type && monthsAttribute(node) !== monthsAttribute(old)

/** The fewest moves that explain the order, given that a block with another section or month has moved. A tie goes to the `likely` ids. */
export function findMoved(
  { base, wanted, original }: BodyComparison,
  likely: readonly string[] = [],
): Node[] {
  const [before, after] = [headingsAbove(base), headingsAbove(wanted)]
  const known = wanted.filter((node) => original.has(node))
  const positions = new Map<Node | undefined, number>(base.map((node, index) => [node, index]))
  const placeOf = (node: Node | undefined): number => positions.get(original.get(node)) ?? 0
  const movedAmong = (headings: Body): Node[] => {
    const kept = new Set(headings.flatMap((node) => original.get(node) ?? []).filter(isHeading))
    const hasLeft = (node: Node): boolean => {
      const [from, to] = [before.get(original.get(node)), original.get(after.get(node))]
      return from !== undefined && to !== undefined && from !== to && kept.has(from) && kept.has(to)
    }
    const candidates = known.filter((node) => !hasLeft(node) && !changesMonth(node, original.get(node)))
    const inOrder = longestIncreasingSubsequence(candidates.map(placeOf))
    const others = candidates.filter((node) => !hasId(node, likely))
    const isTie =
      others.length === inOrder.size &&
      others.every((node, index) => placeOf(node) >= placeOf(others[index - 1]))
    const staying = new Set(isTie ? others : candidates.filter((_, index) => inOrder.has(index)))
    return known.filter((node) => !staying.has(node))
  }
  const headings = known.filter(isHeading)
  const moved = movedAmong(headings)
  // A heading that moves alone changes the section of blocks that stay where they are.
  const isAlone = (node: Node): boolean =>
    !known.some((one) => after.get(one) === node && before.get(original.get(one)) === original.get(node))
  return moved.filter(isHeading).some(isAlone) ? movedAmong(headings.filter((node) => !isAlone(node))) : moved
}
