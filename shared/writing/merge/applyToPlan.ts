/** Applies earlier changes to today's plan: a suggestion, a restored passage, a set-aside edit or a conflict's choice. */
import type { Sum } from '#shared/plan/plan.ts'
import { isRejection, isRenamedKey, type Verdicts } from '#shared/plan/verdicts.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { findBlocks } from '#shared/text/merge/applying/findBlocks.ts'
import { describe, type Report } from '#shared/text/merge/merging/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { idsOf, type Node, sameList, sameNode } from '#shared/text/merge/node.ts'
import { type Body, hasId } from '#shared/text/merge/outline.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { withVerdicts } from '#shared/text/verdicts.ts'
import { hasEntryMarks, knownText, withoutEntryMarks } from './knownText.ts'
import { isSameTree, versionerFor } from './mergePlans.ts'
import { isRagged } from './revert.ts'
import { type Merged, RowMerge } from './rowMerge.ts'
import { rowsIn } from './rows.ts'
import { canFollowTasks, inTodaysCell, renamesOf, withoutMovedTasks } from './tasksInCells.ts'
import { clashingTime } from './taskTimes.ts'
import type { Version, Versioner } from './version.ts'

export type PlanChange =
  | { outcome: 'applied' | 'unchanged'; tree: Tree }
  /** As in `ChangeResult`: something is in the way, and `forced` is the plan if the change overrides it. */
  | { outcome: 'missing' | 'changed'; current: string; forced: Tree | null }

/** False if a split or a join has given the change's words to other blocks. Only the merge of words can follow those. */
function isWhole(change: Change, body: Body): boolean {
  const ids = [...change.from, ...change.to].flatMap(idsOf)
  return change.cell !== null || findBlocks(body, change).blocks.every((node) => hasId(node, ids))
}

/** The base and our version of a merge; undefined if today's text is the change's own base, or that cannot be rebuilt. */
function versionsOf(
  changes: readonly Change[],
  today: Version,
  versioner: Versioner,
  { hasOwnMarks, written }: { hasOwnMarks: boolean; written: Body },
): { base: Version; ours: Version } | undefined {
  const { body } = today.tree
  // A block that was deleted since has its place only in the text that the words give by force.
  const isLost = (node: Node): boolean =>
    !body.some((one) => hasId(one, idsOf(node))) && written.some((one) => hasId(one, idsOf(node)))
  const hasLost = changes.every(
    ({ cell, from, to }) => cell === null && from.length === 1 && to.length === 1 && from.every(isLost),
  )
  const known = changes.reduce((text, change) => knownText(change, text), hasLost ? written : body)
  if (sameList(known, body, sameNode) || !changes.every((change) => isWhole(change, body))) return undefined
  // Rows that were stored before their cells were merged do not fit into today's table.
  if (known.filter(isRagged).length > body.filter(isRagged).length) return undefined
  // A colleague's rename may have marked the words since. Where the rules find as many rows, those are what the change saw.
  const asSeen = (text: Body): Version => {
    const marked = versioner.withBody(today, text)
    if (hasOwnMarks) return marked
    const plain = versioner.withBody(today, withoutEntryMarks(text, body))
    return rowsIn(plain).length < rowsIn(marked).length ? marked : plain
  }
  const seen = asSeen(known)
  const base = withoutMovedTasks(changes, seen, today, versioner)
  const wanted = applyChanges(
    changes.map((change) => ({ ...change, isContested: false })),
    base.tree.body,
  )
  if (!('body' in wanted)) return undefined
  // A wording brings those marks along, and its edit can move one onto other words.
  const isUnmarked = !sameList(seen.tree.body, known)
  return { base, ours: isUnmarked ? asSeen(wanted.body) : versioner.withBody(today, wanted.body) }
}

/** Verdicts have no date, so each row that was dropped or renamed counts as a colleague's doing, apart from `own`. */
function withOwnVerdicts(version: Version, own: Verdicts = {}): Version {
  const all = Object.entries(version.verdicts)
  const kept = all.filter(([key, verdict]) => !isRejection(key, verdict) && !isRenamedKey(key))
  const isSame = kept.length === all.length && Object.keys(own).length === 0
  return isSame ? version : { ...version, verdicts: { ...Object.fromEntries(kept), ...own } }
}

/** Of two total budgets the reader counts neither. */
function displaces({ text }: Version, stated: Sum): boolean {
  const { budget } = text.plan
  return (
    !budget?.stated ||
    budget.leftOut.some(({ block, start }) => block === stated.block && start === stated.start)
  )
}

/** Whether the rows clash in nothing but their wording. */
function clashesOnlyInWording({ all }: RowMerge, { conflicts, subjects }: Merged): boolean {
  const contested = all.flatMap((wanted) => wanted.contested)
  return (
    contested.length > 0 &&
    [...contested, ...conflicts.map((conflict) => subjects.get(conflict))].every((one) => one === 'what')
  )
}

/**
 * The merge of words says whether the changes still apply, and where. The rows are then merged as in `mergePlans`.
 * With `hasTodaysMarks`, the changes' marks were copied from `current`, and do not show what they saw.
 * With `isPhrase`, they are the choice of one phrase, which holds although another choice has reworded the same row.
 */
export function applyToPlan(
  stored: readonly Change[],
  current: Tree,
  { hasTodaysMarks = false, isPhrase = false } = {},
): PlanChange {
  const versioner = versionerFor(current, { front: {}, body: stored.flatMap(({ to }) => to) })
  const today = versioner.read(current)
  const changes = stored.map((change) => inTodaysCell(change, today))
  const words = applyChanges(changes, current.body)
  const body = 'body' in words ? words.body : words.forced
  if (body === null) return { outcome: 'missing', current: '', forced: null }

  const written = { ...current, body }
  const hasOwnMarks = !hasTodaysMarks && changes.some(({ from }) => from.some(hasEntryMarks))
  const known = versionsOf(changes, today, versioner, { hasOwnMarks, written: body })
  if (words.outcome === 'unchanged' && !known) return { outcome: 'unchanged', tree: current }
  const renames = renamesOf(changes)
  const base = withOwnVerdicts(known?.base ?? today)
  const ours = withOwnVerdicts(known?.ours ?? versioner.read(written), renames)
  const report = { conflicts: [], tree: written }
  const force = (): Tree =>
    new RowMerge(versioner, { base, ours: today, theirs: ours }, [today]).run(report).tree
  const mergeWords = (): Report & { tree: Tree } => {
    if ('body' in words && base.tree.body.length === current.body.length) return report
    const merged = mergeTrees(base.tree, ours.tree, current)
    // Words that a guard has stopped stay out, so only the table's operations can bring their rows in.
    return 'body' in words ? merged : { ...merged, tree: current }
  }

  const isContested = changes.some((change) => change.isContested)
  // A row that was added to a paragraph does not depend on the rows that have left it since.
  const addsRow = rowsIn(ours).length > rowsIn(base).length && base.tree.body.length > current.body.length
  const isGone = words.outcome === 'missing' && !changes.some(canFollowTasks) && !addsRow
  if (!('body' in words) && (!known || isContested || isGone)) return { ...words, forced: force() }
  const merge = new RowMerge(versioner, { base, ours, theirs: today }, [today])
  const merged = merge.run(mergeWords())
  const { tree, conflicts, subjects, isReplayed } =
    isPhrase && 'body' in words && clashesOnlyInWording(merge, merged)
      ? new RowMerge(versioner, { base: today, ours: versioner.read(written), theirs: today }, [today]).run(
          report,
        )
      : merged
  const stated = today.text.plan.budget?.stated
  if (stated && changes.every(({ from }) => from.length === 0) && displaces(versioner.read(tree), stated))
    return { outcome: 'changed', current: stated.quote, forced: tree }
  const [time] = changes.flatMap((change) => clashingTime(change, today, versioner.read(tree)) ?? [])
  if (time !== undefined) return { outcome: 'changed', current: time, forced: tree }
  if (conflicts.length === 0 && ('body' in words || isReplayed))
    return isSameTree(tree, current)
      ? { outcome: 'unchanged', tree }
      : { outcome: 'applied', tree: { ...tree, front: withVerdicts(tree.front, renames) } }
  if (conflicts.some((conflict) => subjects.get(conflict) === 'row' && conflict.theirs === ''))
    return { outcome: 'missing', current: '', forced: null }
  if (!('body' in words)) return { ...words, forced: force() }
  return {
    outcome: 'changed',
    current: describe(conflicts.flatMap(({ patch }) => patch.from)),
    forced: force(),
  }
}
