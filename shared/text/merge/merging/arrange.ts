/** Puts merged blocks in order, and repairs what depends on their neighbours. */
import { NODES } from '../../schema.ts'
import { copyValues } from '../attributes.ts'
import { type Cluster, isNewLine, type MergedBlock } from '../matching/clusters.ts'
import {
  at,
  deriveId,
  idsOf,
  mapVersions,
  type Node,
  sameNode,
  type Side,
  SIDES,
  type Versions,
} from '../node.ts'
import { mergeOrder, type Order } from './order.ts'
import type { TokenLine } from '../tokens.ts'

export type ClusterResult = { cluster: Cluster; blocks: readonly MergedBlock[] }
type Index = Versions<Map<string, TokenLine>>

/** By key, the blocks that must come right behind it: the rest of a split block, and what was typed in between. */
function findTails(
  lines: Versions<TokenLine[]>,
  index: Index,
  outcomes: readonly ClusterResult[],
): Map<string, string[]> {
  const tails = new Map<string, string[]>()
  const isShared = ({ key }: MergedBlock): boolean => index.ours.has(key) && index.theirs.has(key)
  for (const { cluster, blocks } of outcomes) {
    for (const [place, block] of blocks.entries()) {
      if (place === 0 || isShared(block)) continue
      const side = index.theirs.has(block.key) ? 'theirs' : 'ours'
      const own = cluster[side].findIndex(({ key }) => key === block.key)
      if (own < 1) continue
      const tail = lines[side].slice(at(cluster[side], own - 1).index + 1, at(cluster[side], own).index + 1)
      if (tail.slice(0, -1).every(isNewLine))
        tails.set(
          at(blocks, place - 1).key,
          tail.filter((line) => !isShared(line)).map(({ key }) => key),
        )
    }
  }
  return tails
}

const sameMonth = (a: Node | undefined, b: Node | undefined): boolean =>
  a?.type === b?.type && a?.attrs['months'] === b?.attrs['months']

/** Moves a month's heading that ended up in the middle of the month to its first item. */
export function liftMonthHeading(nodes: Node[], place: number): void {
  const node = nodes[place]
  const heading = node?.attrs['monthHeading']
  if (node === undefined || heading === undefined || !sameMonth(nodes[place - 1], node)) return
  let first = place - 1
  while (!('monthHeading' in at(nodes, first).attrs) && sameMonth(nodes[first - 1], node)) first--
  const head = at(nodes, first)
  if ((head.attrs['monthHeading'] ?? heading) !== heading) return
  nodes[first] = { ...head, attrs: { ...head.attrs, monthHeading: heading } }
  nodes[place] = { ...node, attrs: copyValues(node.attrs, {}, ['monthHeading']) }
}

function fitNeighbours(
  blocks: readonly MergedBlock[],
  lines: Versions<TokenLine[]>,
  index: Index,
): MergedBlock[] {
  const theirIds = new Set(
    blocks.filter(({ key }) => index.theirs.has(key)).flatMap(({ node }) => idsOf(node)),
  )
  const nodes: Node[] = []
  for (const [place, { key, node }] of blocks.entries()) {
    const attrs = { ...node.attrs }
    const origins = SIDES.flatMap((side) => {
      const line = index[side].get(key)
      return line === undefined ? [] : { own: line.node, before: lines[side][line.index - 1] }
    })
    // A new item stays in its list when the other side changes the list's type.
    const neighbour = origins.length === 1 ? origins[0]?.before : undefined
    if (
      'list' in attrs &&
      neighbour?.node.attrs['list'] === attrs['list'] &&
      neighbour?.key === blocks[place - 1]?.key
    )
      attrs['list'] = nodes.at(-1)?.attrs['list'] ?? attrs['list']
    for (const name of index.theirs.has(key) ? [] : ['id', 'listItem']) {
      const id = attrs[name]
      if (typeof id === 'string' && theirIds.has(id)) attrs[name] = deriveId(`${id} ${key}`)
    }
    nodes.push(sameNode(node, { ...node, attrs }) ? node : { ...node, attrs })
    const wasInside = origins.some(
      ({ own, before }) => 'monthHeading' in own.attrs && sameMonth(before?.node, own),
    )
    if (!wasInside) liftMonthHeading(nodes, place)
  }
  return blocks.map(({ key }, place) => ({ key, node: at(nodes, place) }))
}

export function arrange(
  lines: Versions<TokenLine[]>,
  outcomes: readonly ClusterResult[],
): Omit<Order, 'keys'> & { blocks: MergedBlock[] } {
  const nodes = new Map(outcomes.flatMap(({ blocks }) => blocks.map(({ key, node }) => [key, node] as const)))
  const index = mapVersions(lines, (list) => new Map(list.map((line) => [line.key, line])))
  const tails = findTails(lines, index, outcomes)
  const attached = new Set([...tails.values()].flat())
  const wasMoved = (key: string, side: Side): boolean => {
    const [before, after] = [index.base.get(key)?.node, index[side].get(key)?.node]
    return before?.type === after?.type && !sameMonth(before, after)
  }
  const orders = mapVersions(lines, (list) =>
    list.map(({ key }) => key).filter((key) => nodes.has(key) && !attached.has(key)),
  )
  // If our change of month became a conflict, the move that went with it is void too.
  const isVoid = (key: string): boolean =>
    index.theirs.has(key) && wasMoved(key, 'ours') && !sameMonth(index.ours.get(key)?.node, nodes.get(key))
  orders.ours = orders.ours.filter((key) => !isVoid(key))
  const { keys, contested } = mergeOrder(orders, {
    wasMoved,
    isHeading: (key) => nodes.get(key)?.type === NODES.heading,
    continues: (previous, key) => sameMonth(nodes.get(previous), nodes.get(key)),
    monthOf: (key) => parseInt(String(nodes.get(key)?.attrs['months'])) || undefined,
  })
  const withTail = (key: string): MergedBlock[] => {
    const node = nodes.get(key)
    return node === undefined ? [] : [{ key, node }, ...(tails.get(key) ?? []).flatMap(withTail)]
  }
  return { blocks: fitNeighbours(keys.flatMap(withTail), lines, index), contested }
}
