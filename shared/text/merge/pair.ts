import { addTo, idsOf, type Node, textOf } from './node.ts'

type Keys<T> = (value: T) => readonly unknown[]

/** For each of `after`, the index of its partner in `before` or -1. Each pass pairs what the earlier ones left. */
export function pairBy<T>(before: readonly T[], after: readonly T[], passes: readonly Keys<T>[]): number[] {
  const pairs = after.map(() => -1)
  const taken = new Set<number>()
  for (const keysOf of passes) {
    const candidates = new Map<unknown, number[]>()
    for (const [index, value] of before.entries())
      if (!taken.has(index)) for (const key of keysOf(value)) addTo(candidates, key, index)
    for (const [index, value] of after.entries()) {
      if (pairs[index] !== -1) continue
      const partner = keysOf(value)
        .flatMap((key) => candidates.get(key) ?? [])
        .find((candidate) => !taken.has(candidate))
      if (partner === undefined) continue
      pairs[index] = partner
      taken.add(partner)
    }
  }
  return pairs
}

/** Element and id together: the binding reuses elements for other blocks, and an id can occur twice. */
export const byIdentity: Keys<Node> = (node) =>
  node.source === undefined ? [] : [`${node.source.element} ${node.type} ${idsOf(node)[0]}`]

/** Pairs blocks by id. An imported paragraph in a cell has none until it is first edited. */
export function pairBlocks(base: readonly Node[], side: readonly Node[]): number[] {
  const named = new Set(base.filter((node) => idsOf(node).length > 0))
  const ifUnnamed =
    (keys: Keys<Node>): Keys<Node> =>
    (node) =>
      named.has(node) ? [] : keys(node)
  return pairBy(base, side, [
    (node) => (idsOf(node).length > 0 ? byIdentity(node) : []),
    ({ attrs }) => (attrs['id'] === undefined ? [] : [attrs['id']]),
    // A block that was dragged into a table is not that table.
    (node) => idsOf(node).map((id) => `${node.children.length > 0} ${id}`),
    ifUnnamed((node) => [`${node.type} ${textOf(node)}`]),
    ifUnnamed(({ source }) => (source === undefined ? [] : [source.element])),
    ifUnnamed(({ type }) => (base.length === 1 ? [type] : [])),
  ])
}
