/**
 * A decision names the words that it is about. If Anna drops 踏青 and Ben renames it 春游, her decision would no longer
 * find its row, so the merge makes each decision again for the merged words.
 */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import {
  allAbout,
  changedSince,
  setDecision,
  type Decisions,
  decisionsOf,
  hasDecisions,
  isSameDecision,
} from '#shared/plan/decisions/decisions.ts'
import {
  decidedRole,
  decisionsAbout,
  isDrop,
  type QuotedPart,
  partRefOf,
  rowDecision,
  rowState,
  sumDecision,
} from '#shared/plan/decisions/parts.ts'
import { titleHash } from '#shared/plan/decisions/renames.ts'
import { frontKeyOf } from '#shared/text/decisionKeys.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import type { Conflict, MergeLog } from '#shared/text/merge/merging/conflict.ts'
import { mapVersions, SIDES } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { type PlacedSum, sumsOfBlock } from '../costs/sums.ts'
import { isUncounted } from './deviations.ts'
import { notedTitle } from './follow.ts'
import { locateRows } from './locate.ts'
import { overruledSumDecisions } from './overruled.ts'
import { hasChosenKind, isAboutRow, isTouched } from './rowEdits.ts'
import { type VersionedRow, fieldWordsIn } from './rows.ts'
import { drops, mergeRoles, sumsOfRow } from './sumRoles.ts'
import { decidedIn, type Version } from './version.ts'
import { type Merge, rowsOfLineage, type WantedRow } from './wanted.ts'

const hasDecidedBlock = (row: VersionedRow | undefined): boolean =>
  !!row && decidedIn(row.version).has(row.block)

/**
 * Dismisses the sums of a dropped task that would otherwise count as costs: a budget that the other side gave it, or the
 * first 400元 of 棋赛，预算400元（经费：400元）.
 */
function sumsLeftOut({ base, ours, theirs }: WantedRow, row: VersionedRow): Decisions {
  const dropped = [ours, theirs, base].find(drops)
  if (dropped === undefined) return {}
  const sums = sumsOfRow(row).filter(({ sum }) => sum.amount.value === row.entry?.amount?.value)
  const own = sums.find(({ role }) => role === 'entry')
  const repeated = own
    ? sums.filter(
        ({ role, words }) => ['leftOut', 'income', 'subtotal'].includes(role) && words.block === row.block,
      )
    : []
  const left = own && fieldWordsIn(dropped, 'budget') === '' ? [own, ...repeated] : repeated
  return decisionsOf(left.map(({ sum }) => sumDecision(sum, 'leftOut')))
}

/** The merged decisions about an entry. None is ever deleted, so a side that lacks one has only changed the words. */
function mergedAbout(wanted: WantedRow, row: VersionedRow, entry: QuotedPart): Decision[] {
  const versions = mapVersions(wanted, (one) => {
    const isAlike = one?.kind === row.kind || !hasChosenKind(wanted)
    const own = one?.entry && isAlike ? decisionsAbout(one.entry, one.version.decisions) : []
    return decisionsOf(own.map((decision) => ({ ...decision, ...partRefOf(entry) })))
  })
  // Editing a row confirms it, which counts less than a colleague's dropping it.
  const isEdited = SIDES.some((side) => isTouched(wanted.base, wanted[side]))
  return Object.keys({ ...versions.base, ...versions.ours, ...versions.theirs }).flatMap((key) => {
    const { base, ours = base, theirs = base } = mapVersions(versions, (decisions) => decisions[key])
    const isOurDrop = !!ours && isDrop(ours) && !isSameDecision(ours, base)
    return ((isOurDrop && isEdited) || isSameDecision(theirs, base) ? ours : theirs) ?? []
  })
}

function entryDecisions(all: readonly WantedRow[], merged: Version): Decisions {
  const decisions: Decisions = {}
  for (const [wanted, row] of locateRows(all, merged))
    if (row.entry && rowsOfLineage(wanted).some(hasDecidedBlock))
      Object.assign(decisions, decisionsOf(mergedAbout(wanted, row, row.entry)), sumsLeftOut(wanted, row))
  return decisions
}

/** Whether one side dropped a row and the other confirmed it, with no change of its words. That is a conflict about the decision. */
function hasRivalDecisions({ base, ours, theirs }: WantedRow): boolean {
  if (!base || !theirs || !ours?.entry || !hasDecidedBlock(ours) || !hasDecidedBlock(theirs)) return false
  const { entry } = ours
  const states = new Set([base, ours, theirs].map(({ version }) => rowState(entry, version.decisions)))
  return states.size === 3 && !isTouched(base, ours) && !isTouched(base, theirs)
}

/** A contested row stays or returns as its editor had it, although its deleter may first have dropped it or counted its sum. */
function keptDecisions(own: VersionedRow, row: VersionedRow, decisions: Decisions): Decisions {
  const kept: Decisions = {}
  if (row.entry && !drops(own) && rowState(row.entry, decisions) === 'dropped')
    setDecision(kept, rowDecision(row.entry, 'kept'))
  for (const { sum, isLabelled } of sumsWithin(row)) {
    // A label may repeat the sum of its sentence.
    const twins = sumsWithin(own).filter((one) => one.sum.quote === sum.quote)
    const twin = twins.find((one) => one.isLabelled === isLabelled) ?? twins[0]
    const role = twin && decidedRole(twin.sum, own.version.decisions)
    const decided = decidedRole(sum, decisions)
    // A sum that the reader counted for her may need a decision now, as when the 合计 no longer agrees.
    const isAsHers = decided === role || (!role && decided === 'counted' && twin?.role === 'cost')
    if (twin && !isAsHers) setDecision(kept, sumDecision(sum, role ?? null))
  }
  return kept
}

/** A row's sums, including one in its title that a label has replaced: the 40元 of 每人40元（经费：900元）. */
const sumsWithin = (row: VersionedRow): PlacedSum[] => [
  ...sumsOfRow(row),
  ...sumsOfBlock(row.version.text, row.block).filter(({ sum }) => row.cells.title.includes(sum.quote)),
]

/** The decisions that `merged` lacks, and a conflict for each sum about which the sides decided differently. */
export function mergeDecisions(merge: Merge, merged: Version): MergeLog & { decisions: Decisions } {
  const { versions, all } = merge
  if (!Object.values(versions).some(({ decisions }) => hasDecisions(decisions)))
    return { decisions: {}, conflicts: [] }
  const { decisions: ofSums, conflicts } = mergeRoles(merge, merged)
  const decisions = { ...entryDecisions(all, merged), ...ofSums }
  for (const wanted of all.filter((one) => one.contested.includes('row') || hasRivalDecisions(one))) {
    const own = wanted.model ?? wanted.ours ?? wanted.theirs
    for (const row of [own, wanted.model && locateRows(all, merged).get(wanted)])
      if (own && row) Object.assign(decisions, keptDecisions(own, row, { ...merged.decisions, ...decisions }))
  }
  Object.assign(decisions, overruledSumDecisions(merge, merged, decisions))
  return { decisions: changedSince(merged.decisions, decisions), conflicts }
}

/** A drop also dismisses the task's sums. So a conflict about that decision stores the roles that the sums have for us. */
export function withOurSums({ all }: Merge, merged: Version, conflict: Conflict): Conflict {
  for (const wanted of conflict.kind === 'front' ? all.filter(hasRivalDecisions) : []) {
    const row = locateRows(all, merged).get(wanted)
    if (wanted.ours && row && isAboutRow(conflict, row))
      return { ...conflict, decisions: Object.values(keptDecisions(wanted.ours, row, merged.decisions)) }
  }
  return conflict
}

/**
 * Counts each old cost that every version counts and the merged text does not. If the two sides' edits put 170元 and
 * 70元 below 保险：240元, the reader takes that line for their subtotal.
 */
export function withKeptCosts({ all, versioner }: Merge, merged: Version): Version {
  const sums = [...locateRows(all, merged)].flatMap(([wanted, row]) =>
    wanted.base && wanted.model && row.sum && isUncounted(wanted, row) ? row.sum.sum : [],
  )
  const decisions = decisionsOf(sums.map((sum) => sumDecision(sum, 'counted')))
  return versioner.apply(merged, { steps: [], decisions })
}

/** Removes our note of each deletion that only became a conflict, or a third member's merge would take the row for gone. */
export function withoutVoidNotes({ all, versions }: Merge, merged: Version): Tree {
  const titles = [...locateRows(all, merged).keys()].flatMap(({ base, ours }) =>
    base && !ours ? notedTitle(base) : [],
  )
  const notes = allAbout('rename', changedSince(versions.theirs.decisions, merged.decisions))
  const keys = notes.filter(({ from }) => titles.some((title) => from === titleHash(title))).map(frontKeyOf)
  return { ...merged.tree, front: copyValues(merged.tree.front, {}, keys) }
}
