/** Three-way merge of a sequence of blocks: the body, or the content of a cell. */
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { NODES } from '../../schema.ts'
import { arrange, type ClusterResult } from './arrange.ts'
import { type MergeChildren, mergeNode } from './assemble.ts'
import { copyValues } from '../attributes.ts'
import { alignVersions, type Cluster, findClusters, type MergedBlock, nodesOf } from '../matching/clusters.ts'
import { blockIdOfNode, type Conflict, createConflict, type MergeLog } from './conflict.ts'
import { findDuplicates } from '../matching/duplicates.ts'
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
} from '../node.ts'
import { describePlace, REMEMBERED_NEIGHBOURS } from '../describePlace.ts'
import { firstIds, hasId, sectionIdsOf } from '../outline.ts'
import type { StoredChange, ChangePlace } from '../storedChange.ts'
import { mergeTable } from './table.ts'
import { clusterConflict, keepTheirs, mergeCluster } from './text.ts'
import type { TokenLine } from '../tokens.ts'
import { findMisaligned } from './wordCounts.ts'

/** The merged blocks, by key and in their order. */
type Result = ReadonlyMap<string, Node>

const mergeChildren: MergeChildren = (nodes, report) =>
  nodes.base.type === NODES.table
    ? mergeTable(nodes, mergeBlocks, report)
    : mergeBlocks(
        mapVersions(nodes, ({ children }) => children),
        report,
      )

/** Merges two copies of a new block. There is no base, so marks and attributes count as additions. */
function mergeCopies(ours: TokenLine, theirs: TokenLine, report: MergeLog): MergedBlock[] {
  if (textOf(ours.node) !== textOf(theirs.node)) {
    // Whichever is chosen stands where theirs does, and the month keeps its heading.
    const own = { ...ours.node, attrs: copyValues(ours.node.attrs, theirs.node.attrs, ['monthHeading']) }
    report.conflicts.push(clusterConflict({ base: [], ours: [{ ...ours, node: own }], theirs: [theirs] }))
    const { attrs } = theirs.node
    const heading = copyValues({}, ours.node.attrs, ['monthHeading'])
    return [{ key: theirs.key, node: { ...theirs.node, attrs: { ...heading, ...attrs } } }]
  }
  const nodes = { base: createNode(theirs.node.type), ours: ours.node, theirs: theirs.node }
  const { runs } = theirs.node.runs.some(({ marks }) => marks !== '') ? theirs.node : ours.node
  return [{ key: theirs.key, node: mergeNode(nodes, runs, theirs.node.children, report) }]
}

/** Records where our version of a conflict belongs: behind `preceding`, of which `result` has the survivors. */
function locate(conflict: Conflict, preceding: readonly TokenLine[], result: Result): void {
  if (conflict.patch.cell !== null) return
  const anchors: Node[] = []
  let nearest: Node | undefined
  for (const { key, node } of [...preceding].reverse()) {
    const survivor = result.get(key)
    nearest ??= survivor
    if (survivor !== undefined || anchors.length < REMEMBERED_NEIGHBOURS) anchors.push(survivor ?? node)
    if (anchors.length >= 2 * REMEMBERED_NEIGHBOURS) break
  }
  conflict.patch.after = firstIds(anchors)
  conflict.block ??= blockIdOfNode(nearest ?? result.values().next().value)
  const [[from], [to]] = [conflict.patch.from, conflict.patch.to]
  if (to !== undefined && from?.type === to.type && from.attrs['months'] !== to.attrs['months'])
    conflict.patch.move = idsOf(to)
}

function placeInOurs(run: [number, number], ours: readonly TokenLine[], result: Result): ChangePlace {
  const settled = new Set(nodesOf(ours.filter(({ key }) => result.has(key))))
  return describePlace(nodesOf(ours), run, (node) => settled.has(node))
}

/** The runs of our blocks that the result lacks, and that stand apart from the conflict's other blocks. */
function strayRuns(patch: StoredChange, ours: readonly TokenLine[], result: Result): [number, number][] {
  const [wanted, present] = [firstIds(patch.to), firstIds(patch.from)]
  const indexes = ours.flatMap(({ node, index }) => (hasId(node, wanted) ? index : []))
  const runs = splitRuns(indexes, (next, last) => next === last + 1).map((run): [number, number] => [
    run[0],
    run[0] + run.length,
  ])
  const isLacking = ({ key, node }: TokenLine): boolean => !result.has(key) && !hasId(node, present)
  return runs.length > 1 ? runs.filter((run) => ours.slice(...run).every(isLacking)) : []
}

/** What else finds a conflict's blocks again after later edits, or the place of ours if theirs were deleted. */
function addNeighbours(patch: StoredChange, ours: readonly TokenLine[], result: Result): void {
  const isAbsent = patch.from.length === 0
  const [body, ids] = isAbsent
    ? [nodesOf(ours), firstIds(patch.to)]
    : [[...result.values()], firstIds(patch.from)]
  const isOwn = (node: Node): boolean => hasId(node, ids)
  const [start, end] = [body.findIndex(isOwn), body.findLastIndex(isOwn) + 1]
  if (start < 0) return
  if (isAbsent) {
    patch.places = [{ ...placeInOurs([start, end], ours, result), blocks: ids }]
    return
  }
  const strays = patch.move.length > 0 ? [] : strayRuns(patch, ours, result)
  if (strays.length > 0) patch.places = strays.map((run) => placeInOurs(run, ours, result))
  patch.before = firstIds(body.slice(end, end + REMEMBERED_NEIGHBOURS))
  patch.sections = sectionIdsOf(body, patch.from)
  const above = body[start - 1]
  if (above?.runs[0] && hasId(above, patch.after.slice(0, 1))) patch.preceding = ownText(above)
}

function positionConflict(keys: readonly string[], lines: Versions<TokenLine[]>, result: Result): Conflict {
  const preceding = mapVersions(lines, (list) =>
    list.slice(
      0,
      list.findIndex(({ key }) => key === keys[0]),
    ),
  )
  const moved = keys.flatMap((key) => result.get(key) ?? [])
  const versions = mapVersions(preceding, (list) => nodesOf(list.slice(-1)).map(ownText).join(''))
  const conflict = createConflict({ kind: 'position', block: blockIdOfNode(moved[0]), ...versions })
  locate(conflict, preceding.ours, result)
  conflict.patch.move = firstIds(moved)
  return conflict
}

type ClusterMerge = { outcomes: ClusterResult[]; found: [Conflict, Cluster][] }

/** Merges each cluster. If a word fails the count, it starts again with the word's blocks as one conflict. */
function mergeClusters(
  lines: Versions<TokenLine[]>,
  duplicates: ReadonlyMap<TokenLine, TokenLine>,
  groups: readonly TokenLine[][] = [],
): ClusterMerge {
  const misaligned = new Set(groups.flat())
  const report: MergeLog = { conflicts: [] }
  const merge = (cluster: Cluster): MergedBlock[] => {
    if (cluster.base.some((line) => misaligned.has(line))) return keepTheirs(cluster, report)
    const [[ours], [theirs]] = [cluster.ours, cluster.theirs]
    return ours && theirs && duplicates.has(ours) && cluster.base.length === 0
      ? mergeCopies(ours, theirs, report)
      : mergeCluster(cluster, mergeChildren, report)
  }
  const found: [Conflict, Cluster][] = []
  const outcomes = findClusters(lines, [...groups, ...duplicates]).map((cluster): ClusterResult => {
    const known = report.conflicts.length
    const blocks = merge(cluster)
    for (const conflict of report.conflicts.slice(known)) found.push([conflict, cluster])
    return { cluster, blocks }
  })
  const more = findMisaligned(outcomes, report.conflicts).filter((group) =>
    group.some((line) => !misaligned.has(line)),
  )
  return more.length > 0 ? mergeClusters(lines, duplicates, [...groups, ...more]) : { outcomes, found }
}

export function mergeBlocks(nodes: Versions<readonly Node[]>, report: MergeLog): readonly Node[] {
  if (sameList(nodes.base, nodes.ours, sameNode)) return nodes.theirs
  const lines = alignVersions(nodes)
  const duplicates = findDuplicates(lines)
  for (const [ours, theirs] of duplicates) ours.key = theirs.key
  const { outcomes, found } = mergeClusters(lines, duplicates)
  const { blocks, contested } = arrange(lines, outcomes)
  const result = new Map(blocks.map(({ key, node }) => [key, node]))
  for (const [conflict, cluster] of found) {
    const side = cluster.ours.length > 0 ? 'ours' : 'theirs'
    locate(conflict, lines[side].slice(0, cluster[side][0]?.index), result)
    if (conflict.patch.cell === null) addNeighbours(conflict.patch, lines.ours, result)
    report.conflicts.push(conflict)
  }
  for (const keys of contested) report.conflicts.push(positionConflict(keys, lines, result))
  return nodesOf(blocks)
}
