/**
 * A verdict is stored under the words that it is about. If Anna drops 踏青 and Ben renames it 春游, her verdict would no
 * longer find its row, so the merge stores each verdict again under the merged words.
 */
import { startsFrom } from '#shared/plan/decisions/renames.ts'
import {
  decidedRole,
  droppedKey,
  isRejectable,
  sumVerdicts,
  type Verdict,
  verdictKey,
  type Verdicts,
} from '#shared/plan/decisions/verdicts.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import type { Conflict, Report } from '#shared/text/merge/merging/conflict.ts'
import { mapVersions, SIDES } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { withVerdicts } from '#shared/text/verdicts.ts'
import { type PlacedSum, sumsOfBlock } from '../costs/sums.ts'
import { ENTRY_KEYS } from '../answers/verdicts.ts'
import { isUncounted } from './deviations.ts'
import { notedTitle } from './follow.ts'
import { locate } from './locate.ts'
import { overruledVerdicts } from './overruled.ts'
import { dropKeysOf, hasChosenKind, isTouched } from './rowEdits.ts'
import { type PlanRow, wordsIn } from './rows.ts'
import { changed, drops, mergeRoles, sumsOf } from './sumRoles.ts'
import { judgedIn, type Version } from './version.ts'
import { type Merge, versionsOf, type Wanted } from './wanted.ts'

type KeyOf = (typeof ENTRY_KEYS)[number]

const hasVerdicts = ({ verdicts }: Version): boolean => Object.keys(verdicts).length > 0

const isJudged = (row: PlanRow | undefined): boolean => !!row && judgedIn(row.version).has(row.block)

const verdictOf = (row: PlanRow | undefined, keyOf: KeyOf): Verdict | undefined =>
  row?.entry && isJudged(row) ? row.version.verdicts[keyOf(row.entry)] : undefined

/**
 * Dismisses the sums of a dropped task that would otherwise count as costs: a budget that the other side gave it, or the
 * first 400元 of 棋赛，预算400元（经费：400元）.
 */
function sumsLeftOut({ base, ours, theirs }: Wanted, row: PlanRow): Verdicts {
  const dropped = [ours, theirs, base].find(drops)
  if (dropped === undefined) return {}
  const sums = sumsOf(row).filter(({ sum }) => sum.amount.value === row.entry?.amount?.value)
  const own = sums.find(({ role }) => role === 'entry')
  const repeated = own
    ? sums.filter(({ role, words }) => ['leftOut', 'subtotal'].includes(role) && words.block === row.block)
    : []
  const left = own && wordsIn(dropped, 'budget') === '' ? [own, ...repeated] : repeated
  return Object.fromEntries(left.flatMap(({ sum }) => Object.entries(sumVerdicts(sum, 'leftOut'))))
}

/** One verdict of an entry. No verdict is ever deleted, so a side that lacks it has only changed the words. */
function mergeVerdict(wanted: Wanted, row: PlanRow, keyOf: KeyOf): Verdict | undefined {
  const {
    base,
    ours = base,
    theirs = base,
  } = mapVersions(wanted, (one) =>
    one?.kind === row.kind || !hasChosenKind(wanted) ? verdictOf(one, keyOf) : undefined,
  )
  // Editing a row confirms it, which counts less than a colleague's dropping it.
  const isEdited = SIDES.some((side) => isTouched(wanted.base, wanted[side]))
  return ours === 'wrong' && ours !== base && isEdited ? ours : changed({ base, ours, theirs })
}

function entryVerdicts(all: readonly Wanted[], merged: Version): Verdicts {
  const verdicts: Verdicts = {}
  for (const [wanted, row] of locate(all, merged)) {
    if (row.entry === undefined || !versionsOf(wanted).some(isJudged)) continue
    for (const keyOf of ENTRY_KEYS) {
      const verdict = mergeVerdict(wanted, row, keyOf)
      if (verdict) verdicts[keyOf(row.entry)] = verdict
    }
    // 不对 holds only for what the reader found by itself. If a rename has since marked the words, they are dropped instead.
    const wasRejectable = [wanted.ours, wanted.theirs].some(
      (one) => one?.entry && drops(one) && isRejectable(one.entry),
    )
    if (wasRejectable && verdicts[verdictKey(row.entry)] === 'wrong' && !isRejectable(row.entry))
      verdicts[droppedKey(row.entry)] = 'wrong'
    Object.assign(verdicts, sumsLeftOut(wanted, row))
  }
  return verdicts
}

/** Whether one side dropped a row and the other confirmed it, with no change of its words. That is a conflict about the verdict. */
function hasRivalVerdicts({ base, ours, theirs }: Wanted): boolean {
  if (!base || !ours || !theirs || !isJudged(ours) || !isJudged(theirs)) return false
  const isRival = (key: string): boolean =>
    new Set([base, ours, theirs].map(({ version }) => version.verdicts[key])).size === 3
  return dropKeysOf(ours).some(isRival) && !isTouched(base, ours) && !isTouched(base, theirs)
}

/** A contested row stays or returns as its editor had it, although its deleter may first have dropped it or counted its sum. */
function keptVerdicts(own: PlanRow, row: PlanRow, verdicts: Verdicts): Verdicts {
  const kept: Verdicts = {}
  const keys = drops(own) ? [] : dropKeysOf(row)
  for (const key of keys) if (verdicts[key] === 'wrong') kept[key] = 'right'
  for (const { sum, isLabelled } of sumsWithin(row)) {
    // A label may repeat the sum of its sentence.
    const twins = sumsWithin(own).filter((one) => one.sum.quote === sum.quote)
    const twin = twins.find((one) => one.isLabelled === isLabelled) ?? twins[0]
    const role = twin && decidedRole(twin.sum, own.version.verdicts)
    const decided = decidedRole(sum, verdicts)
    // A sum that the reader counted for her may need the verdict `counted` now, as when the 合计 no longer agrees.
    const isAsHers = decided === role || (!role && decided === 'counted' && twin?.role === 'cost')
    if (twin && !isAsHers) Object.assign(kept, sumVerdicts(sum, role ?? null))
  }
  return kept
}

/** A row's sums, including one in its title that a label has replaced: the 40元 of 每人40元（经费：900元）. */
const sumsWithin = (row: PlanRow): PlacedSum[] => [
  ...sumsOf(row),
  ...sumsOfBlock(row.version.text, row.block).filter(({ sum }) => row.cells.title.includes(sum.quote)),
]

/** The verdicts that `merged` lacks, and a conflict for each sum about which the sides decided differently. */
export function mergeDecisions(merge: Merge, merged: Version): Report & { verdicts: Verdicts } {
  const { versions, all } = merge
  if (!Object.values(versions).some(hasVerdicts)) return { verdicts: {}, conflicts: [] }
  const { verdicts: ofSums, conflicts } = mergeRoles(merge, merged)
  const verdicts = { ...entryVerdicts(all, merged), ...ofSums }
  for (const wanted of all.filter((one) => one.contested.includes('row') || hasRivalVerdicts(one))) {
    const own = wanted.model ?? wanted.ours ?? wanted.theirs
    for (const row of [own, wanted.model && locate(all, merged).get(wanted)])
      if (own && row) Object.assign(verdicts, keptVerdicts(own, row, { ...merged.verdicts, ...verdicts }))
  }
  Object.assign(verdicts, overruledVerdicts(merge, merged, verdicts))
  const lacking = Object.entries(verdicts).filter(([key, verdict]) => merged.verdicts[key] !== verdict)
  return { verdicts: Object.fromEntries(lacking), conflicts }
}

/** A drop also dismisses the task's sums. So a conflict about that verdict stores the roles that the sums have for us. */
export function withOurSums({ all }: Merge, merged: Version, conflict: Conflict): Conflict {
  for (const wanted of conflict.kind === 'front' ? all.filter(hasRivalVerdicts) : []) {
    const row = locate(all, merged).get(wanted)
    if (wanted.ours && row && dropKeysOf(row).some((key) => conflict.field?.endsWith(key)))
      return { ...conflict, verdicts: keptVerdicts(wanted.ours, row, merged.verdicts) }
  }
  return conflict
}

/**
 * Counts each old cost that every version counts and the merged text does not. If the two sides' edits put 170元 and
 * 70元 below 保险：240元, the reader takes that line for their subtotal.
 */
export function withKeptCosts({ all, versioner }: Merge, merged: Version): Version {
  const sums = [...locate(all, merged)].flatMap(([wanted, row]) =>
    wanted.base && wanted.model && row.sum && isUncounted(wanted, row) ? row.sum.sum : [],
  )
  const verdicts = Object.fromEntries(sums.flatMap((sum) => Object.entries(sumVerdicts(sum, 'counted'))))
  return versioner.apply(merged, { steps: [], verdicts })
}

/** Removes our note of each deletion that only became a conflict, or a third member's merge would take the row for gone. */
export function withoutVoidNotes({ all, versions }: Merge, merged: Version): Tree {
  const titles = [...locate(all, merged).keys()].flatMap(({ base, ours }) =>
    base && !ours ? notedTitle(base) : [],
  )
  const notes = Object.entries(merged.verdicts).filter(
    ([key]) => !(key in versions.theirs.verdicts) && titles.some((title) => startsFrom(key, title)),
  )
  const keys = Object.keys(withVerdicts({}, Object.fromEntries(notes)))
  return { ...merged.tree, front: copyValues(merged.tree.front, {}, keys) }
}
