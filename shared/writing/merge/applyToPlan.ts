/** Applies earlier changes to today's plan: a suggestion, a restored passage, a set-aside edit or a conflict's choice. */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { type Decisions, filterDecisions, hasDecisions } from '#shared/plan/decisions/decisions.ts'
import { isDrop } from '#shared/plan/decisions/parts.ts'
import { withDecisions } from '#shared/text/decisions.ts'
import { overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { findBlocks } from '#shared/text/merge/applying/findBlocks.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { joinLoneEntries, startNewLists } from '#shared/text/merge/merging/newLines.ts'
import { idsOf, sameList, sameNode, type Versions } from '#shared/text/merge/node.ts'
import { type Body, hasId } from '#shared/text/merge/outline.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { pinDecisions } from './lineDecisions.ts'
import { hasEntryMarks, knownText, withoutEntryMarks } from './knownText.ts'
import { isSameTree, versionerFor } from './mergePlans.ts'
import { isRagged } from './revert.ts'
import { type MergedRows, mergeRows } from './rowMerge.ts'
import { type VersionedRow, rowsIn, rowsOfBlock } from './rows.ts'
import { canFollowTasks, inTodaysCell, renamesOf, withoutMovedTasks } from './tasksInCells.ts'
import { clashingTime } from './taskTimes.ts'
import { undoneKind } from './undoneKinds.ts'
import type { Version, Versioner } from './version.ts'
import { mergeOf } from './wanted.ts'

export type PlanChange =
  | { outcome: 'applied' | 'unchanged'; tree: Tree }
  /** As in `ChangeResult`: something is in the way, and `forced` is the plan if the change overrides it. */
  | { outcome: 'missing' | 'changed'; current: string; forced: Tree | null }

/** Whether a change's words are still in its own blocks. After a split or a join, only the merge of words can follow them. */
function isWhole(change: StoredChange, body: Body): boolean {
  const ids = [...change.from, ...change.to].flatMap(idsOf)
  return change.cell !== null || findBlocks(body, change).blocks.every((node) => hasId(node, ids))
}

type Rebuilt = { base: Version; ours: Version }

const isAlike = ({ block, entry, cells }: VersionedRow, other: VersionedRow): boolean =>
  block === other.block &&
  (!entry || !other.entry || overlap(quoteSpan(entry), quoteSpan(other.entry))) &&
  cells.owners === other.cells.owners &&
  cells.budget === other.cells.budget

/** Whether `plain` has each row of `marked` in the same words, with its owners and its budget, whatever its kind. */
function hasRowsOf(plain: Version, marked: Version): boolean {
  return (
    rowsIn(plain).length >= rowsIn(marked).length &&
    rowsIn(marked).every((row) => rowsOfBlock(plain, row.block).some((other) => isAlike(row, other)))
  )
}

/** Rebuilds the text that the changes saw (`base`) and wanted (`ours`). Undefined if that base is today's text, or cannot be rebuilt. */
function versionsOf(
  changes: readonly StoredChange[],
  today: Version,
  versioner: Versioner,
  hasTodaysMarks = false,
): Rebuilt | undefined {
  const { body } = today.tree
  const known = changes.reduce((text, change) => knownText(change, text), body)
  if (sameList(known, body, sameNode) || !changes.every((change) => isWhole(change, body))) return undefined
  // Rows that were stored before their cells were merged do not fit into today's table.
  if (known.filter(isRagged).length > body.filter(isRagged).length) return undefined
  const rebuilt = (shown: (text: Body) => Body): Rebuilt | undefined => {
    const seen = versioner.withBody(today, shown(known))
    const base = withoutMovedTasks(changes, seen, today, versioner)
    const wanted = applyChanges(
      changes.map((change) => ({ ...change, isContested: false })),
      base.tree.body,
      base.tree.front,
    )
    return 'body' in wanted ? { base, ours: versioner.withBody(today, shown(wanted.body)) } : undefined
  }
  const marked = rebuilt((text) => text)
  const hasOwnMarks = !hasTodaysMarks && changes.some(({ from }) => from.some(hasEntryMarks))
  if (!marked || hasOwnMarks || sameList(withoutEntryMarks(known, body), known)) return marked
  // A suggestion stores no marks. If a colleague has edited its block, the marks there count as hers, and are left out
  // of the base, unless its rows would then have other values.
  const plain = rebuilt((text) => withoutEntryMarks(text, body))
  return plain && hasRowsOf(plain.base, marked.base) && hasRowsOf(plain.ours, marked.ours) ? plain : marked
}

const isDropOrNote = (one: Decision): boolean => isDrop(one) || one.about === 'rename'

/** A rebuilt version with only its `own` drops and notes. Decisions have no date, so all others count as a colleague's later work. */
function withOwnDecisions(version: Version, own: Decisions = {}): Version {
  if (!Object.values(version.decisions).some(isDropOrNote) && !hasDecisions(own)) return version
  return {
    ...version,
    decisions: { ...filterDecisions(version.decisions, (one) => !isDropOrNote(one)), ...own },
  }
}

/** The total budget that a change displaces by adding a second one. The reader would count neither. */
function displacedBudget(today: Version, result: Version): string | undefined {
  const [stated, { budget }] = [today.text.plan.budget?.stated, result.text.plan]
  if (!stated) return undefined
  const isLeftOut = budget?.leftOut.some(
    ({ block, start }) => block === stated.block && start === stated.start,
  )
  return !budget?.stated || isLeftOut ? stated.quote : undefined
}

/** Changes as a three-way merge, in which today's text is theirs. `written` is what their words give, by force if `refusal` is set. */
type Application = Versions<Version> & {
  versioner: Versioner
  changes: readonly StoredChange[]
  written: Tree
  options: Options
  refusal: { outcome: 'missing' | 'changed'; current: string } | undefined
}

/** The plan after Use anyway. The changes take the place of theirs, and so win every contest. */
function forced({ versioner, base, ours, theirs, written }: Application): Tree {
  const merge = mergeOf(versioner, { base, ours: theirs, theirs: ours }, [theirs])
  return mergeRows(merge, { conflicts: [], tree: written }).tree
}

function merged(application: Application): MergedRows {
  const { versioner, base, ours, theirs, written, refusal, options } = application
  const merge = mergeOf(versioner, { base, ours, theirs }, [theirs])
  const contests = new Set(merge.all.flatMap(({ contested }) => contested))
  if (options.isPhrase && !refusal && [...contests].join() === 'what')
    return merged({ ...application, base: theirs, ours: versioner.read(written) })
  if (!refusal && base.tree.body.length === theirs.tree.body.length)
    return mergeRows(merge, { conflicts: [], tree: written })
  const words = mergeTrees(base.tree, ours.tree, theirs.tree)
  // Words that a guard has stopped stay out, so only a replay can bring their rows in.
  return mergeRows(merge, refusal ? { ...words, tree: theirs.tree } : words)
}

/** What `result` overrides although the merge found no conflict: a colleague's total budget, time or kind. */
function overridden({ changes, theirs: today, options }: Application, result: Version): string | undefined {
  const isInsertion = changes.every(({ from }) => from.length === 0)
  return (
    (isInsertion ? displacedBudget(today, result) : undefined) ??
    changes.flatMap((one) => clashingTime(one, today, result) ?? [])[0] ??
    (options.isSuggestion ? undoneKind(today, result) : undefined)
  )
}

function applyByRows(application: Application): PlanChange {
  const { versioner, changes, theirs: today, refusal } = application
  const { tree, conflicts, subjects, isReplayed } = merged(application)
  const clash = overridden(application, versioner.read(tree))
  if (clash !== undefined) return { outcome: 'changed', current: clash, forced: tree }
  if (conflicts.length === 0 && (!refusal || isReplayed))
    return isSameTree(tree, today.tree)
      ? { outcome: 'unchanged', tree }
      : { outcome: 'applied', tree: { ...tree, front: withDecisions(tree.front, renamesOf(changes)) } }
  if (conflicts.some((conflict) => subjects.get(conflict) === 'row' && conflict.theirs === ''))
    return { outcome: 'missing', current: '', forced: null }
  const current = describe(conflicts.flatMap(({ patch }) => patch.from))
  return { outcome: 'changed', current, ...refusal, forced: forced(application) }
}

/** Whether a replay may do what the words refuse. Words that are gone can be followed only if they are a task in a table. */
const mayOverrule = (outcome: 'missing' | 'changed', changes: readonly StoredChange[]): boolean =>
  !changes.some(({ isContested }) => isContested) && (outcome === 'changed' || changes.some(canFollowTasks))

type Options = {
  /** The changes' marks were copied from today's text, so they do not show what their author saw. */
  hasTodaysMarks?: boolean
  /** The change chooses a few words. If a sentence has two such conflicts, the first choice is no rival rename. */
  isPhrase?: boolean
  /** A suggestion carries only words. Applying one must not turn a goal into a task. */
  isSuggestion?: boolean
  /** The decisions that go with the changes. */
  decisions?: Decisions
}

function applyToWords(
  stored: readonly StoredChange[],
  current: Tree,
  versioner: Versioner,
  options: Options,
): PlanChange {
  const { hasTodaysMarks, decisions = {} } = options
  const today = versioner.read(current)
  const changes = stored.map((change) => inTodaysCell(change, today))
  const words = applyChanges(changes, current.body, current.front)
  const [body, refusal] = 'body' in words ? [words.body] : [words.forced, words]
  if (body === null) return { outcome: 'missing', current: '', forced: null }
  const known = versionsOf(changes, today, versioner, hasTodaysMarks)
  if (words.outcome === 'unchanged' && !known) return { outcome: 'unchanged', tree: current }

  const written = { front: withDecisions(current.front, decisions), body }
  const base = withOwnDecisions(known?.base ?? today)
  const ours = withOwnDecisions(versioner.read({ ...written, body: known?.ours.tree.body ?? body }), {
    ...renamesOf(changes),
    ...decisions,
  })
  const application = { versioner, changes, base, ours, theirs: today, written, refusal, options }
  if (refusal && !(known && mayOverrule(refusal.outcome, changes)))
    return { ...refusal, forced: forced(application) }
  return applyByRows(application)
}

/** The merge of words says whether the changes still apply, and where. The rows are then merged as in `mergePlans`. */
export function applyToPlan(
  stored: readonly StoredChange[],
  current: Tree,
  options: Options = {},
): PlanChange {
  const versioner = versionerFor(current, { front: {}, body: stored.flatMap(({ to }) => to) })
  const { theirs, record } = pinDecisions({ base: current, ours: current, theirs: current }, versioner)
  const result = applyToWords(stored, theirs, versioner, options)
  // Only a conflict's choice comes with decisions, and with its author's marks.
  const how = { keepsLines: options.decisions === undefined }
  const finish = (tree: Tree): Tree => {
    const { front, body } = record(tree, how)
    const joined = joinLoneEntries(current.body, body)
    // A suggestion's new list starts with the number that its author typed.
    return { front, body: options.isSuggestion ? joined : startNewLists(current.body, joined) }
  }
  if ('tree' in result)
    return { ...result, tree: result.outcome === 'unchanged' ? current : finish(result.tree) }
  return { ...result, forced: result.forced && finish(result.forced) }
}
