/** Three-way merge of the text of one cluster. */
import { maxOf, minOf, pushAll } from '../arrays.ts'
import { type MergeChildren, toBlocks } from './assemble.ts'
import { isReshaped, sameContent } from '../attributes.ts'
import { type Cluster, DisjointSets, isUnchanged, type MergedBlock, nodesOf } from '../matching/clusters.ts'
import {
  blockIdOfNode,
  type Conflict,
  CONTEXT_LENGTH,
  createConflict,
  describe,
  type MergeLog,
} from './conflict.ts'
import { createScript, type Hunk, sameHunk, type ClusterHunks } from './hunks.ts'
import {
  isImage,
  mapVersions,
  type Node,
  opposite,
  ownText,
  sameList,
  sameNode,
  type Side,
  SIDES,
} from '../node.ts'
import { arePair, clash, includes } from './overlap.ts'
import { render } from './render.ts'
import { isBoundary, isBreak, textOfTokens, splitTokens, type Token, wordRuns } from '../tokens.ts'

/** A change of type, attributes or cells must clash with the removal of that block, so it becomes a hunk. */
function shapeHunks({ base, kept }: ClusterHunks, side: Side): Hunk[] {
  return base.flatMap((token, from) => {
    const own = isBreak(token) && !kept[opposite(side)].has(token) ? kept[side].get(token) : undefined
    return own !== undefined && isReshaped(token.line.node, own.line.node)
      ? { side, from, to: from + 1, removed: [token], inserted: [own], endsBlock: false }
      : []
  })
}

/** Whether a hunk is in a block whose text the other side may have moved, or where it may have put it. */
function isInDoubt({ base, kept }: ClusterHunks, { side, from, to, removed }: Hunk): boolean {
  const isAtEnding = !base[to]?.text || !base[to + 1]?.text
  if (isAtEnding && kept[opposite(side)].get(base[from - 1])?.line.tokens.some(({ doubtful }) => doubtful))
    return true
  const lines = new Set((removed.length > 0 ? removed : [base[from - 1]]).map((token) => token?.line))
  return [...lines].some((line) => line?.tokens.some((token) => kept[opposite(side)].get(token)?.doubtful))
}

/** Whether a deletion kept one of two equal characters, to which the other side gave different marks. */
function confusesMarks({ base, kept }: ClusterHunks, { side, from, to, inserted }: Hunk): boolean {
  if (inserted.length > 0) return false
  return [-1, 0].some((shift) => {
    const [a, b] = [from, to].map((edge) => kept[opposite(side)].get(base[edge + shift]))
    if (a === undefined || a.text !== b?.text || sameList(a.marks, b.marks)) return false
    return [a, b].some((token) => !sameList(token.marks, token.base?.marks ?? []))
  })
}

/** Whether joined text would follow its new block into a month that nobody gave it. */
function joinsRescheduled(cluster: Cluster, { kept }: ClusterHunks, side: Side): boolean {
  return cluster[side].some(({ tokens }) => {
    const start = tokens[0]?.base
    const months = kept[opposite(side)].get(start)?.line.node.attrs['months']
    return (
      months !== undefined &&
      months !== start?.line.node.attrs['months'] &&
      tokens.some(
        ({ base }) =>
          base?.line !== start?.line &&
          (kept[opposite(side)].get(base)?.line.node.attrs['months'] ?? months) !== months,
      )
    )
  })
}

/** A range replaced across blocks looks like two hunks if the new text has punctuation that the old one had too. */
function areOneEdit(first: Hunk, second: Hunk, base: readonly Token[]): boolean {
  const both = [first, second]
  return (
    second.from === first.to + 1 &&
    isBoundary(base[first.to]) &&
    base[first.to]?.text !== '' &&
    both.every(({ removed }) => removed.some((token) => !isBreak(token))) &&
    both.some(({ removed }) => removed.some(isBreak)) &&
    both.some(({ inserted }) => inserted.length > 0)
  )
}

/** Drops changes made twice, and groups the hunks that clash. */
function classifyHunks(script: ClusterHunks): { hunks: Hunk[]; groups: Hunk[][] } {
  const { ours: own, theirs: other } = script.hunks
  const ours = own.filter((hunk) => !other.some((outer) => includes(outer, hunk)))
  const theirs = other.filter((hunk) => !ours.some((outer) => includes(outer, hunk)))
  pushAll(ours, shapeHunks(script, 'ours'))
  pushAll(theirs, shapeHunks(script, 'theirs'))
  const sets = new DisjointSets<Hunk>()
  for (const a of ours) for (const b of theirs) if (clash(a, b, script.base)) sets.union(a, b)
  for (const list of [ours, theirs])
    for (const a of list) {
      for (const b of list) if (areOneEdit(a, b, script.base)) sets.union(a, b)
      sets.union(a, list.find((b) => arePair(a, b, script.base)) ?? a)
    }
  const hunks = [...theirs, ...ours].sort((a, b) => a.from - b.from)
  const groups = Map.groupBy(hunks, (hunk) => sets.find(hunk))
  return {
    hunks,
    groups: [...groups.values()].filter((group) => new Set(group.map(({ side }) => side)).size > 1),
  }
}

/**
 * A word that a side both removed and inserted was moved or misaligned. If the other side deleted or formatted it,
 * the inserted copy would undo that; an edit next to it has no certain place.
 */
function retypesEditedWord({ base, hunks, kept }: ClusterHunks, side: Side): boolean {
  const typedBy = (author: Side): Set<string> =>
    new Set(hunks[author].flatMap(({ inserted }) => wordRuns(inserted).map(textOfTokens)))
  const [own, other] = [typedBy(side), typedBy(opposite(side))]
  const isEdited = (token: Token): boolean =>
    !sameList(token.marks, kept[opposite(side)].get(token)?.marks ?? [])
  const touched = new Set(
    hunks[opposite(side)]
      .filter((hunk) => !hunks[side].some((twin) => sameHunk(hunk, twin)))
      .flatMap(({ from, to }) => base.slice(Math.max(0, from - 1), to + 1)),
  )
  return hunks[side]
    .flatMap(({ removed }) => wordRuns(removed))
    .filter((word) => own.has(textOfTokens(word)))
    .some((word) =>
      word.some((token) => touched.has(token) || (!other.has(textOfTokens(word)) && isEdited(token))),
    )
}

function textConflict(
  { base }: ClusterHunks,
  group: readonly Hunk[],
  merged: Node[],
  alternative: Node[],
): Conflict {
  const [from, to] = [minOf(group.map((hunk) => hunk.from)), maxOf(group.map((hunk) => hunk.to))]
  const version = (side: Side | null): Token[] => {
    let tokens = base.slice(from, to)
    for (const hunk of group.filter((one) => one.side === side).reverse())
      tokens = [...tokens.slice(0, hunk.from - from), ...hunk.inserted, ...tokens.slice(hunk.to - from)]
    return tokens
  }
  const versions = { base: version(null), ours: version('ours'), theirs: version('theirs') }
  const affected = merged.find((node) => !alternative.some((other) => sameNode(node, other)))
  const details = {
    ...mapVersions(versions, (tokens) =>
      from === 0 ? textOfTokens(tokens).replace(/^\n/u, '') : textOfTokens(tokens),
    ),
    block: blockIdOfNode(affected ?? merged[0]),
    before:
      textOfTokens(base.slice(Math.max(0, from - CONTEXT_LENGTH), from))
        .split('\n')
        .at(-1) ?? '',
    after: textOfTokens(base.slice(to, to + CONTEXT_LENGTH)).split('\n')[0] ?? '',
  }
  return createConflict({ kind: 'text', ...details }, merged, alternative)
}

/** Whether edits that met formed a figure or word that is in neither version. */
function inventsToken(cluster: Cluster, blocks: readonly MergedBlock[]): boolean {
  const written = new Set(
    [...cluster.ours, ...cluster.theirs].flatMap(({ tokens }) => tokens.map(({ text }) => text)),
  )
  return blocks.some(({ node }) => splitTokens(ownText(node)).some((token) => !written.has(token)))
}

/** Null when in doubt. */
function mergeHunks(
  cluster: Cluster,
  mergeChildren: MergeChildren,
): (MergeLog & { blocks: MergedBlock[] }) | null {
  const script = createScript(cluster)
  if (script === null || SIDES.some((side) => joinsRescheduled(cluster, script, side))) return null
  if (SIDES.some((side) => retypesEditedWord(script, side))) return null
  const { hunks, groups } = classifyHunks(script)
  if (hunks.some((hunk) => isInDoubt(script, hunk) || confusesMarks(script, hunk))) return null
  const contested = new Set(groups.flat())
  const accepted = hunks.filter((hunk) => hunk.side === 'theirs' || !contested.has(hunk))
  const build = (chosen: readonly Hunk[], report: MergeLog): MergedBlock[] | null => {
    const rendered = render(script, chosen)
    const blocks = rendered && toBlocks(script, rendered, mergeChildren, report)
    if (blocks?.some(({ node }) => isImage(node) && node.runs.length > 0)) return null
    return blocks === null || inventsToken(cluster, blocks) ? null : blocks
  }
  const report: MergeLog = { conflicts: [] }
  const blocks = build(accepted, report)
  if (blocks === null) return null
  for (const group of groups) {
    const chosen = [
      ...accepted.filter((hunk) => !group.includes(hunk)),
      ...group.filter(({ side }) => side === 'ours'),
    ]
    const alternative = build(chosen, { conflicts: [] })
    if (alternative === null) return null
    report.conflicts.push(textConflict(script, group, nodesOf(blocks), nodesOf(alternative)))
  }
  return { ...report, blocks }
}

/** A conflict over all the blocks of a cluster. */
export function clusterConflict(cluster: Cluster): Conflict {
  const nodes = mapVersions(cluster, nodesOf)
  const kind = [...nodes.ours, ...nodes.theirs].some(({ children }) => children.length > 0) ? 'table' : 'text'
  return createConflict({ kind, ...mapVersions(nodes, describe) }, nodes.theirs, nodes.ours)
}

const differs = (a: readonly MergedBlock[], b: readonly MergedBlock[]): boolean =>
  !sameList(nodesOf(a), nodesOf(b), sameContent)

/** Keeps their blocks, and reports ours as one conflict. */
export function keepTheirs(cluster: Cluster, report: MergeLog): MergedBlock[] {
  if (differs(cluster.theirs, cluster.ours)) report.conflicts.push(clusterConflict(cluster))
  return cluster.theirs
}

export function mergeCluster(
  cluster: Cluster,
  mergeChildren: MergeChildren,
  report: MergeLog,
): MergedBlock[] {
  if (isUnchanged(cluster, 'ours')) return cluster.theirs
  const hasChildren = cluster.base.some(({ node }) => node.children.length > 0)
  if (isUnchanged(cluster, 'theirs') && !hasChildren) return cluster.ours
  const result = mergeHunks(cluster, mergeChildren)
  const deletesTable = hasChildren && SIDES.some((side) => cluster[side].length === 0)
  // A text conflict could not show the image.
  const hasImage = Object.values(cluster)
    .flat()
    .some(({ node }) => isImage(node))
  const hidesImage = hasImage && result?.conflicts.some(({ kind }) => kind === 'text')
  if (result === null || hidesImage || (deletesTable && result.conflicts.length > 0))
    return keepTheirs(cluster, report)
  pushAll(report.conflicts, result.conflicts)
  return result.blocks
}
