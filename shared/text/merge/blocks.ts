/** Three-way merge of a sequence of blocks: the body, or the content of a cell. */
import { NODES } from '../schema.ts'
import { arrange, type Outcome } from './arrange.ts'
import { type MergeChildren, mergeNode } from './assemble.ts'
import { alignVersions, type Cluster, findClusters, type Merged, nodesOf } from './clusters.ts'
import { blockOf, type Conflict, createConflict, type Report } from './conflict.ts'
import { findDuplicates } from './duplicates.ts'
import {
  createNode,
  idsOf,
  mapVersions,
  type Node,
  ownText,
  sameList,
  sameNode,
  textOf,
  type Versions,
} from './node.ts'
import { mergeTable } from './table.ts'
import { clusterConflict, keepTheirs, mergeCluster } from './text.ts'
import type { Line } from './tokens.ts'
import { findMisaligned } from './wordCounts.ts'

/** How many preceding blocks a conflict remembers, in case the nearest are deleted before it is decided. */
const ANCHORS = 4

const mergeChildren: MergeChildren = (nodes, report) =>
  nodes.base.type === NODES.table
    ? mergeTable(nodes, mergeBlocks, report)
    : mergeBlocks(
        mapVersions(nodes, ({ children }) => children),
        report,
      )

/** Merges two copies of a new block. There is no base, so marks and attributes count as additions. */
function mergeCopies(ours: Line, theirs: Line, report: Report): Merged[] {
  if (textOf(ours.node) !== textOf(theirs.node)) {
    report.conflicts.push(clusterConflict({ base: [], ours: [ours], theirs: [theirs] }))
    return [theirs]
  }
  const nodes = { base: createNode(theirs.node.type), ours: ours.node, theirs: theirs.node }
  const { runs } = theirs.node.runs.some(({ marks }) => marks !== '') ? theirs.node : ours.node
  return [{ key: theirs.key, node: mergeNode(nodes, runs, theirs.node.children, report) }]
}

/** Records where our version of a conflict belongs: behind `preceding`, of which `result` has the survivors. */
export function locate(
  conflict: Conflict,
  preceding: readonly Line[],
  result: ReadonlyMap<string, Node>,
): void {
  if (conflict.patch.cell !== null) return
  const anchors: Node[] = []
  let nearest: Node | undefined
  for (const { key, node } of [...preceding].reverse()) {
    const survivor = result.get(key)
    nearest ??= survivor
    if (survivor !== undefined || anchors.length < ANCHORS) anchors.push(survivor ?? node)
    if (anchors.length >= 2 * ANCHORS) break
  }
  conflict.patch.after = anchors.flatMap((node) => idsOf(node).slice(0, 1))
  conflict.block ??= blockOf(nearest ?? result.values().next().value)
  const [[from], [to]] = [conflict.patch.from, conflict.patch.to]
  if (to !== undefined && from?.type === to.type && from.attrs['months'] !== to.attrs['months'])
    conflict.patch.move = idsOf(to)
}

export function positionConflict(
  keys: readonly string[],
  lines: Versions<Line[]>,
  result: ReadonlyMap<string, Node>,
): Conflict {
  const preceding = mapVersions(lines, (list) =>
    list.slice(
      0,
      list.findIndex(({ key }) => key === keys[0]),
    ),
  )
  const moved = keys.flatMap((key) => result.get(key) ?? [])
  const versions = mapVersions(preceding, (list) => nodesOf(list.slice(-1)).map(ownText).join(''))
  const conflict = createConflict({ kind: 'position', block: blockOf(moved[0]), ...versions })
  locate(conflict, preceding.ours, result)
  conflict.patch.move = moved.flatMap((node) => idsOf(node).slice(0, 1))
  return conflict
}

type ClusterMerge = { outcomes: Outcome[]; found: [Conflict, Cluster][]; merged: number }

/** Merges each cluster. If a word fails the count, it starts again with the word's blocks as one conflict. */
function mergeClusters(
  lines: Versions<Line[]>,
  duplicates: ReadonlyMap<Line, Line>,
  groups: readonly Line[][] = [],
): ClusterMerge {
  const originals = new Set<Line | undefined>(duplicates.values())
  const misaligned = new Set(groups.flat())
  const report: Report = { conflicts: [], merged: 0 }
  const merge = (cluster: Cluster): Merged[] => {
    if (cluster.base.some((line) => misaligned.has(line))) return keepTheirs(cluster, report)
    const [ours] = cluster.ours
    const copy = ours && duplicates.get(ours)
    return ours && copy ? mergeCopies(ours, copy, report) : mergeCluster(cluster, mergeChildren, report)
  }
  const found: [Conflict, Cluster][] = []
  const outcomes = findClusters(lines, groups)
    .filter(({ base, theirs }) => base.length > 0 || !originals.has(theirs[0]))
    .map((cluster): Outcome => {
      const known = report.conflicts.length
      const blocks = merge(cluster)
      for (const conflict of report.conflicts.slice(known)) found.push([conflict, cluster])
      return { cluster, blocks }
    })
  const more = findMisaligned(outcomes, report.conflicts).filter((group) =>
    group.some((line) => !misaligned.has(line)),
  )
  return more.length > 0
    ? mergeClusters(lines, duplicates, [...groups, ...more])
    : { outcomes, found, merged: report.merged }
}

export function mergeBlocks(nodes: Versions<readonly Node[]>, report: Report): readonly Node[] {
  if (sameList(nodes.base, nodes.ours, sameNode)) return nodes.theirs
  const lines = alignVersions(nodes)
  const duplicates = findDuplicates(lines)
  for (const [ours, theirs] of duplicates) ours.key = theirs.key
  const { outcomes, found, merged } = mergeClusters(lines, duplicates)
  const { blocks, contested, moved } = arrange(lines, outcomes)
  const result = new Map(blocks.map(({ key, node }) => [key, node]))
  for (const [conflict, cluster] of found) {
    const side = cluster.ours.length > 0 ? 'ours' : 'theirs'
    locate(conflict, lines[side].slice(0, cluster[side][0]?.index), result)
    report.conflicts.push(conflict)
  }
  for (const keys of contested) report.conflicts.push(positionConflict(keys, lines, result))
  report.merged += merged + moved.length
  return nodesOf(blocks)
}
