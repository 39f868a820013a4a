/** Applies earlier changes to today's plan: a suggestion, a restored passage, a set-aside edit or a conflict's choice. */
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { findBlocks } from '#shared/text/merge/applying/findBlocks.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { changedKeys, idsOf, type Node, sameList, sameNode, textOf } from '#shared/text/merge/node.ts'
import { type Body, hasId, isHeading, levelOf, until } from '#shared/text/merge/outline.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { versionerFor } from './mergePlans.ts'
import { blockIdsOf, isTable, withRowsOf } from './revert.ts'
import { type Merged, RowMerge } from './rowMerge.ts'

export type PlanChange =
  | { outcome: 'applied' | 'unchanged'; tree: Tree }
  /** As in `ChangeResult`: something is in the way, and `forced` is the plan if the change overrides it. */
  | { outcome: 'missing' | 'changed'; current: string; forced: Tree | null }

/** Today's text with the change's own blocks as it knew them. Its other blocks stand in for those that it did not store. */
function asKnownTo({ cell, from }: Pick<Change, 'cell' | 'from'>, body: Body): Body {
  if (cell !== null)
    return body.map((node) =>
      node.attrs['id'] === cell
        ? { ...node, children: from }
        : { ...node, children: asKnownTo({ cell, from }, node.children) },
    )
  const known = new Map(from.flatMap((node) => blockIdsOf(node).map((id) => [id, node])))
  return body.map((node): Node => {
    const [old] = blockIdsOf(node).flatMap((id) => known.get(id) ?? [])
    if (old === undefined || old.type !== node.type) return node
    if (isTable(node)) return withRowsOf(node, old)
    return { ...old, attrs: copyValues(old.attrs, node.attrs, ['monthHeading', 'number']) }
  })
}

/** Today's text without a section that a colleague began meanwhile under the very heading that the change adds. */
function withoutTwinSection({ from, to: [heading], places = [] }: Change, body: Body): Body {
  if (from.length > 0 || heading === undefined || !isHeading(heading)) return body
  const neighbours = places.flatMap(({ above, below }) => [...above, ...below])
  const isTwin = (node: Node): boolean =>
    levelOf(node) === levelOf(heading) &&
    textOf(node) === textOf(heading) &&
    !hasId(node, [...neighbours, ...idsOf(heading)])
  const start = body.findIndex(isTwin)
  const own = until(
    body.slice(start + 1),
    (node) => levelOf(node) <= levelOf(heading) || hasId(node, neighbours),
  )
  return start < 0 ? body : body.toSpliced(start, own.length + 1)
}

/** False if a split or a join has given the change's words to other blocks. Only the merge of words can follow those. */
function isWhole(change: Change, body: Body): boolean {
  const ids = [...change.from, ...change.to].flatMap(idsOf)
  return change.cell !== null || findBlocks(body, change).blocks.every((node) => hasId(node, ids))
}

/** The merge of words says whether the changes still apply, and where. The rows are then merged as in `mergePlans`. */
export function applyToPlan(changes: readonly Change[], current: Tree): PlanChange {
  const withBody = (body: Body): Tree => ({ ...current, body })
  const words = applyChanges(changes, current.body)
  if (words.outcome === 'unchanged') return { outcome: 'unchanged', tree: current }
  const written = 'body' in words ? words.body : words.forced
  const known = changes.reduce(
    (body, change) => asKnownTo(change, withoutTwinSection(change, body)),
    current.body,
  )
  const wanted = applyChanges(
    changes.map((change) => ({ ...change, isContested: false })),
    known,
  )
  const isKnown =
    'body' in wanted &&
    changes.every((change) => isWhole(change, current.body)) &&
    !sameList(known, current.body, sameNode)
  if (written === null) return { outcome: 'missing', current: '', forced: null }

  const versioner = versionerFor(current, withBody(written))
  const today = versioner.read(current)
  const versions = isKnown
    ? { base: versioner.withBody(today, known), ours: versioner.withBody(today, wanted.body), theirs: today }
    : { base: today, ours: versioner.withBody(today, written), theirs: today }
  const { base, ours } = versions
  const report = { conflicts: [], merged: 0, tree: withBody(written) }
  const force = (): Tree =>
    new RowMerge(versioner, { base, ours: today, theirs: ours }, [today]).run(report).tree
  const merge = (): Merged =>
    new RowMerge(versioner, versions, [today]).run(
      'body' in words && known.length === current.body.length
        ? report
        : mergeTrees(base.tree, ours.tree, current),
    )

  const isContested = changes.some((change) => change.isContested)
  if (!('body' in words) && (!isKnown || isContested || words.outcome === 'missing'))
    return { ...words, forced: force() }
  const { tree, conflicts, subjects, isReplayed } = merge()
  // A second total budget would leave the plan with none.
  const stated = today.text.plan.budget?.stated
  if (
    stated &&
    changes.every(({ from }) => from.length === 0) &&
    !versioner.read(tree).text.plan.budget?.stated
  )
    return { outcome: 'changed', current: stated.quote, forced: tree }
  if (conflicts.length === 0 && ('body' in words || isReplayed)) {
    const isSame =
      sameList(tree.body, current.body, sameNode) && changedKeys(tree.front, current.front).length === 0
    return { outcome: isSame ? 'unchanged' : 'applied', tree }
  }
  const isGone = conflicts.some((conflict) => subjects.get(conflict) === 'row' && conflict.theirs === '')
  if (isGone) return { outcome: 'missing', current: '', forced: null }
  const inTheWay = 'body' in words ? describe(conflicts.flatMap(({ patch }) => patch.from)) : words.current
  return { outcome: 'changed', current: inTheWay, forced: force() }
}
