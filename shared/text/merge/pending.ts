import { arrange } from './arrange.ts'
import { locate, positionConflict } from './blocks.ts'
import { alignVersions, findClusters } from './clusters.ts'
import type { Conflict } from './conflict.ts'
import { frontConflict, mergeTrees } from './merge.ts'
import { changedKeys } from './node.ts'
import { clusterConflict, differs } from './text.ts'
import type { Tree } from './tree.ts'

/**
 * Our edits that `current` lacks, each as a conflict that `applyChoice` can apply: for edits that the server
 * rejected.
 */
export function listChanges(base: Tree, ours: Tree, current: Tree): Conflict[] {
  const { tree, conflicts } = mergeTrees(base, ours, current)
  const fronts = { base: current.front, ours: tree.front, theirs: current.front }
  const changes = changedKeys(current.front, tree.front).map((field) => frontConflict(field, fronts))
  const lines = alignVersions({ base: current.body, ours: tree.body, theirs: current.body })
  const existing = new Map(lines.theirs.map(({ key, node }) => [key, node]))
  const clusters = findClusters(lines)
  for (const cluster of clusters) {
    if (!differs(cluster.base, cluster.ours)) continue
    const change = clusterConflict(cluster)
    locate(change, lines.ours.slice(0, cluster.ours[0]?.index ?? 0), existing)
    changes.push(change)
  }
  const { moved } = arrange(
    lines,
    clusters.map((cluster) => ({ cluster, blocks: cluster.ours })),
  )
  const wanted = new Map(lines.ours.map(({ key, node }) => [key, node]))
  const moves = moved.map((keys) => {
    // The changes can be applied in any order, so a move takes along the blocks added to what it moves.
    const rest = lines.ours.slice(lines.ours.findIndex(({ key }) => key === keys[0])).map(({ key }) => key)
    const end = rest.findIndex((key) => existing.has(key) && !keys.includes(key))
    return positionConflict(end < 0 ? rest : rest.slice(0, end), lines, wanted)
  })
  return [...changes, ...moves, ...conflicts]
}
