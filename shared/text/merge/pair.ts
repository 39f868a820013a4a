import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type Keys, pairBy } from '#shared/plan/compare/pairBy.ts'
import { idsOf, type Node, textOf } from './node.ts'

/** Element and id together: the binding reuses elements for other blocks, and an id can occur twice. */
export const byIdentity: Keys<Node> = memoizeWeak((node: Node) =>
  node.source === undefined ? [] : [`${node.source.element} ${node.type} ${idsOf(node)[0]}`],
)

const identityIfNamed = memoizeWeak((node: Node) => (idsOf(node).length > 0 ? byIdentity(node) : []))

/** Pairs blocks by id. An imported paragraph in a cell has none until it is first edited. */
export function pairBlocks(base: readonly Node[], side: readonly Node[]): number[] {
  let named: ReadonlySet<Node> | undefined
  const ifUnnamed =
    (keys: Keys<Node>): Keys<Node> =>
    (node) =>
      (named ??= new Set(base.filter((one) => idsOf(one).length > 0))).has(node) ? [] : keys(node)
  return pairBy(base, side, [
    (node) => (node.source === undefined ? [] : [node]),
    identityIfNamed,
    ({ attrs }) => (attrs['id'] === undefined ? [] : [attrs['id']]),
    // A block that was dragged into a table is not that table.
    (node) => idsOf(node).map((id) => `${node.children.length > 0} ${id}`),
    ifUnnamed((node) => [`${node.type} ${textOf(node)}`]),
    ifUnnamed(({ source }) => (source === undefined ? [] : [source.element])),
    ifUnnamed(({ type }) => (base.length === 1 ? [type] : [])),
  ])
}
