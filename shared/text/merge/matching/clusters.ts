import { alignTokens } from './align.ts'
import { at, mapVersions, type Node, opposite, sameNode, type Side, SIDES, type Versions } from '../node.ts'
import { pairBlocks } from '../pair.ts'
import { baseLineOf, createLine, type TokenLine, tokenize } from '../tokens.ts'
import { hasUnmatched } from './transfers.ts'
import { matchEdgeWords, matchMovedWords, matchRetyped, matchRewrites } from './weakMatches.ts'

/** Blocks that exchanged text, in base order; usually just one block. A new block is a cluster without base. */
export type Cluster = Versions<TokenLine[]>

/** A block of the result. */
export type MergedBlock = { key: string; node: Node }

export const nodesOf = (lines: readonly MergedBlock[]): Node[] => lines.map(({ node }) => node)

export const isNewLine = (line: TokenLine): boolean => line.origin === undefined

export const isUnchanged = (cluster: Cluster, side: Side): boolean =>
  cluster[side].length === cluster.base.length &&
  cluster[side].every(({ node }, index) => sameNode(node, at(cluster.base, index).node))

/** The three versions as lines, with both sides aligned to the base. */
export function alignVersions(nodes: Versions<readonly Node[]>): Versions<TokenLine[]> {
  let keys = 0
  const lines = mapVersions(nodes, (list) =>
    list.map((node, index) => createLine(node, String(keys++), index)),
  )
  const unchangedSides = lines.base.map(() => 0)
  for (const side of SIDES) {
    for (const [index, partner] of pairBlocks(nodes.base, nodes[side]).entries()) {
      const [original, line] = [lines.base[partner], at(lines[side], index)]
      if (original === undefined) continue
      at(line.tokens, 0).base = at(original.tokens, 0)
      if (sameNode(original.node, line.node)) unchangedSides[partner] = at(unchangedSides, partner) + 1
    }
  }
  for (const line of lines.base) if (unchangedSides[line.index] !== 2) tokenize(line)
  for (const side of SIDES) {
    for (const line of lines[side]) if (unchangedSides[baseLineOf(line)?.index ?? -1] !== 2) tokenize(line)
    alignTokens(lines.base, lines[side])
    for (const line of lines[side]) line.key = baseLineOf(line)?.key ?? line.key
  }
  // A weak match is always about a block that both sides changed.
  if (!unchangedSides.includes(0)) return lines
  for (const side of SIDES.filter((one) => lines[one].some(hasUnmatched)))
    for (const match of [matchRewrites, matchEdgeWords, matchMovedWords, matchRetyped])
      match(lines.base, lines[side], lines[opposite(side)])
  return lines
}

function compareInBase({ origin: x }: TokenLine, { origin: y }: TokenLine): number {
  if (x === undefined || y === undefined) return 0
  return x.line.index - y.line.index || x.line.tokens.indexOf(x) - y.line.tokens.indexOf(y)
}

/** Union-find over items compared by identity. */
export class DisjointSets<T> {
  private readonly parents = new Map<T, T>()

  find(item: T): T {
    let root = item
    for (let next = this.parents.get(root); next !== undefined; next = this.parents.get(root)) root = next
    if (root !== item) this.parents.set(item, root)
    return root
  }

  union(a: T, b: T): void {
    if (this.find(a) !== this.find(b)) this.parents.set(this.find(a), this.find(b))
  }
}

/** The lines of each of `groups` end up in one cluster. */
export function findClusters(lines: Versions<TokenLine[]>, groups: readonly TokenLine[][] = []): Cluster[] {
  const sets = new DisjointSets<TokenLine>()
  for (const group of groups) for (const line of group) sets.union(line, at(group, 0))
  for (const line of [...lines.ours, ...lines.theirs])
    for (const source of new Set([
      line.origin?.line,
      line.mergedWith,
      ...line.tokens.map(({ base }) => base?.line),
    ]))
      if (source) sets.union(line, source)
  const clusters = new Map<TokenLine, Cluster>()
  for (const version of ['base', ...SIDES] as const) {
    for (const line of lines[version]) {
      const cluster = clusters.get(sets.find(line)) ?? { base: [], ours: [], theirs: [] }
      cluster[version].push(line)
      clusters.set(sets.find(line), cluster)
    }
  }
  for (const cluster of clusters.values()) for (const side of SIDES) cluster[side].sort(compareInBase)
  return [...clusters.values()]
}
