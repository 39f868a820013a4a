/** The merge of a plan, for every caller: first its words, and then its rows. See docs/develop/merging.md. */
import { hashOf } from '#shared/plan/lib/hash.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { changedKeys, sameList, sameNode, textOf } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { pinDecisions } from './lineDecisions.ts'
import { readMergeVersions } from './replacements.ts'
import { type MergedRows, mergeRows } from './rowMerge.ts'
import { Versioner } from './version.ts'
import { mergeOf } from './wanted.ts'

const seedOf = (trees: readonly Tree[]): string =>
  trees.map(({ body }) => hashOf(body.map((node) => String(node.attrs['id']) + textOf(node)).join())).join()

export const versionerFor = (...trees: Tree[]): Versioner => new Versioner(seedOf(trees))

export const isSameTree = (a: Tree, b: Tree): boolean =>
  changedKeys(a.front, b.front).length === 0 && sameList(a.body, b.body, sameNode)

/** Replaces a side's unchanged blocks by the base's objects, so that each is read once and not three times. */
function withNodesOf(base: Tree, side: Tree): Tree {
  const old = new Map(base.body.map((node) => [node.source?.element, node]))
  const body = side.body.map((node) => {
    const twin = node.source && old.get(node.source.element)
    return twin && sameNode(twin, node) ? twin : node
  })
  return { ...side, body }
}

/** `others` reached the server first, and holds wherever there is a conflict. `known` is any reading of the plan, and only saves time. */
export function mergePlans(base: Tree, own: Tree, others: Tree, known?: ReadText): MergedRows {
  const [ours, theirs] = [withNodesOf(base, own), withNodesOf(base, others)]
  if (isSameTree(base, ours) || isSameTree(base, theirs)) {
    const { tree, conflicts } = mergeTrees(base, ours, theirs)
    return { tree, conflicts, subjects: new Map(), isReplayed: false }
  }
  const versioner = new Versioner(seedOf([ours, theirs]), known)
  const { record, ...trees } = pinDecisions({ base, ours, theirs }, versioner)
  const { bodies, ...words } = mergeTrees(trees.base, trees.ours, trees.theirs)
  const versions = readMergeVersions(versioner, trees, bodies)
  const merge = mergeOf(versioner, versions, [versions.theirs, versions.ours])
  const merged = mergeRows(merge, words)
  return { ...merged, tree: record(merged.tree, { merge }) }
}
