/** A verdict is stored under the words that it is about. This stores it again under the words that a merge gave them. */
import { memoizeWeak } from '#shared/plan/memoize.ts'
import {
  decidedRole,
  droppedKey,
  isRejectable,
  isSumKey,
  judgedBlocks,
  renamedKey,
  type SumRole,
  sumVerdicts,
  type Verdict,
  verdictKey,
  type Verdicts,
} from '#shared/plan/verdicts.ts'
import { overlap, quoteSpan, sentenceAround } from '#shared/reading/reader/fields/spans.ts'
import { cellsOfSum } from '#shared/reading/table/costRows.ts'
import { matchRowsWithEvidence } from '#shared/reading/table/matchRows.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { addTo, mapVersions, opposite, SIDES, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { withVerdicts } from '#shared/text/verdicts.ts'
import { type PlacedSum, sumsOfPlan, sumsOfBlock } from '../costs/sums.ts'
import { ENTRY_KEYS } from '../verdicts.ts'
import { locate } from './locate.ts'
import { overruledVerdicts } from './overruled.ts'
import { isTouched } from './rowEdits.ts'
import { budgetOf, lineOf, type PlanRow, wordsIn } from './rows.ts'
import { sumConflict } from './sumChoice.ts'
import { blockIn, isCostIn, type Version } from './version.ts'
import type { Merge, Wanted } from './wanted.ts'

type KeyOf = (typeof ENTRY_KEYS)[number]

const hasVerdicts = ({ verdicts }: Version): boolean => Object.keys(verdicts).length > 0

/** The value of the side that changed it, and theirs if both did. */
const changed = <T>({ base, ours, theirs }: Versions<T>): T => (theirs === base ? ours : theirs)

const judgedIn = memoizeWeak(({ verdicts }: Version) => judgedBlocks(verdicts))

const isJudged = (row: PlanRow | undefined): boolean => !!row && judgedIn(row.version).has(row.block)

const verdictOf = (row: PlanRow | undefined, keyOf: KeyOf): Verdict | undefined =>
  row?.entry && isJudged(row) ? row.version.verdicts[keyOf(row.entry)] : undefined

const drops = (one: PlanRow | undefined): boolean =>
  [droppedKey, verdictKey].some((keyOf) => verdictOf(one, keyOf) === 'wrong')

const rowOf = ({ base, ours, theirs }: Wanted, version: Version): PlanRow | undefined =>
  [base, ours, theirs].find((row) => row?.version === version)

/** A row's own sum, or its entry's budget and the sums among its words that are no neighbour's budget. */
function sumsOf(row: PlanRow): PlacedSum[] {
  const { version, block, entry, sum: own } = row
  if (entry === undefined) return own ? [own] : []
  const sentence = sentenceAround(blockIn(version).get(block)?.text ?? '', quoteSpan(entry))
  const isAmongWords = ({ sum, words }: PlacedSum): boolean => {
    const repeatsBudget = sum.amount.value === entry.amount?.value
    return words.block === block ? overlap(words, repeatsBudget ? sentence : quoteSpan(entry)) : repeatsBudget
  }
  return lineOf(version, block)
    .flatMap(({ id }) => sumsOfBlock(version.text, id))
    .filter((sum) => sum === budgetOf(row) || (sum.role !== 'entry' && isAmongWords(sum)))
}

/** A label's sum replaces one in the sentence. */
function ownSums(row: PlanRow): PlacedSum[] {
  const budget = budgetOf(row)
  return budget ? [budget] : sumsOf(row)
}

/**
 * A row that was dropped while the other side gave it a budget must not leave that sum behind as a cost. Nor must a
 * label that repeats the sentence's sum leave the repeated one.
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

/** No verdict is ever deleted, so a side that lacks one has only changed the words. */
function entryVerdicts(all: readonly Wanted[], merged: Version): Verdicts {
  const verdicts: Verdicts = {}
  for (const [wanted, row] of locate(all, merged)) {
    if (row.entry === undefined || ![wanted.base, wanted.ours, wanted.theirs].some(isJudged)) continue
    for (const keyOf of ENTRY_KEYS) {
      const [base, ours = base, theirs = base] = [wanted.base, wanted.ours, wanted.theirs].map((one) =>
        verdictOf(one, keyOf),
      )
      // Editing a row confirms it, which counts less than a colleague's dropping it.
      const isDropped =
        ours === 'wrong' &&
        ours !== base &&
        [wanted.ours, wanted.theirs].some((one) => isTouched(wanted.base, one))
      const verdict = isDropped ? ours : changed({ base, ours, theirs })
      if (verdict) verdicts[keyOf(row.entry)] = verdict
    }
    // Only what the rules alone found can be rejected. Other words are dropped.
    const wasRejectable = [wanted.ours, wanted.theirs].some(
      (one) => one?.entry && drops(one) && isRejectable(one.entry),
    )
    if (wasRejectable && verdicts[verdictKey(row.entry)] === 'wrong' && !isRejectable(row.entry))
      verdicts[droppedKey(row.entry)] = 'wrong'
    Object.assign(verdicts, sumsLeftOut(wanted, row))
  }
  return verdicts
}

const sumRows = memoizeWeak(({ text }: Version) =>
  sumsOfPlan(text).map((sum) => ({ block: sum.words.block, cells: cellsOfSum(sum.sum), sum })),
)

/** The roles that `verdicts` give the sums of `merged` under a version's words; null where a decision is withdrawn. */
function rolesIn(
  version: Version,
  verdicts: Verdicts,
  all: readonly Wanted[],
  merged: Version,
): Map<PlacedSum, SumRole | null> {
  if (!Object.keys(verdicts).some(isSumKey)) return new Map()
  const found = locate(all, merged)
  const pairs = new Map<PlacedSum, PlacedSum>()
  const gone = new Set<PlacedSum>()
  const owners = new Map<PlacedSum, Wanted[]>()
  /** For the sum that was an entry's budget, that entry's budget in `merged`. */
  const budgets = new Map<PlacedSum, number | undefined>()
  for (const wanted of all) {
    const old = rowOf(wanted, version)
    const [before = [], after = []] = [old, found.get(wanted)].map((row) => row && ownSums(row))
    // The decision about a deleted row's sum must not pass to a new sum in its block.
    if (wanted.model === undefined && wanted.isDeleted) for (const sum of before) gone.add(sum)
    for (const sum of [...before, ...after]) addTo(owners, sum, wanted)
    const [[from], [to], now] = [before, after, found.get(wanted)?.entry]
    if (from && now && from.sum.amount.value === old?.entry?.amount?.value)
      budgets.set(from, now.amount?.value)
    if (from && to && before.length + after.length === 2) pairs.set(to, from)
  }
  const settled = new Set([...gone, ...pairs.values()])
  // A sum's title may have the words of the rows before it, or be only a label, so alone it does not outweigh the rows.
  const mayBeOne = (old: PlacedSum, now: PlacedSum): boolean => {
    const [before, after] = [owners.get(old), owners.get(now)]
    const isOtherRow = before && after && !before.some((one) => after.includes(one))
    return !settled.has(old) && !pairs.has(now) && !isOtherRow
  }
  for (const [now, { old, by }] of matchRowsWithEvidence(sumRows(version), sumRows(merged)))
    if ((by === 'title' && old.cells.budget === now.cells.budget) || mayBeOne(old.sum, now.sum))
      pairs.set(now.sum, old.sum)
  const decided = [...pairs].filter(([, { sum }]) =>
    Object.keys(sumVerdicts(sum, null)).some((key) => key in verdicts),
  )
  return new Map(
    decided.map(([now, old]) => {
      const role = decidedRole(old.sum, verdicts) ?? null
      // A sum that a label replaced stays in the sentence, and must not count beside it.
      const isReplaced = budgets.has(old) && budgets.get(old) !== now.sum.amount.value
      return [now, role === 'counted' && isReplaced ? null : role]
    }),
  )
}

/** The sums of `merged` whose entries a version shows as costs. Where the rules counted such a sum anyway, no verdict says so. */
function madeCosts(version: Version, all: readonly Wanted[], merged: Version): PlacedSum[] {
  return [...locate(all, merged)].flatMap(([wanted, row]) => {
    const old = rowOf(wanted, version)
    if (!old || !drops(old)) return []
    // A sentence may give the budget twice, as a product and as its result. A label replaces either.
    const isRepeat = ({ sum }: PlacedSum): boolean =>
      !!budgetOf(row)?.isLabelled && sum.amount.value === old.entry?.amount?.value
    const sums = sumsOf(old).filter((one) => one === budgetOf(old) || isRepeat(one))
    return (sums.some((sum) => isCostIn(version, sum)) && budgetOf(row)) || []
  })
}

/** A side may have decided before it changed a sum's words. Under its own words, only a new decision outweighs that. */
function rolesOfSide(
  side: Version,
  base: Version,
  all: readonly Wanted[],
  merged: Version,
): Map<PlacedSum, SumRole | null> {
  const roles = rolesIn(base, side.verdicts, all, merged)
  for (const [sum, role] of rolesIn(side, side.verdicts, all, merged))
    if (!roles.has(sum) || role !== decidedRole(sum.sum, base.verdicts)) roles.set(sum, role)
  for (const sum of madeCosts(side, all, merged)) roles.set(sum, 'counted')
  return roles
}

/** A row's sums, with one in its title that a label has replaced. */
const sumsWithin = (row: PlanRow): PlacedSum[] => [
  ...sumsOf(row),
  ...sumsOfBlock(row.version.text, row.block).filter(({ sum }) => row.cells.title.includes(sum.quote)),
]

/** A row that one side deleted and the other edited stays or returns as its editor had it, whatever its deleter had decided. */
function keptVerdicts(all: readonly Wanted[], merged: Version, verdicts: Verdicts): Verdicts {
  const kept: Verdicts = {}
  for (const wanted of all.filter(({ contested }) => contested.includes('row'))) {
    const own = wanted.model ?? wanted.ours ?? wanted.theirs
    const found = wanted.model && locate(all, merged).get(wanted)
    if (own === undefined) continue
    for (const row of found ? [own, found] : [own]) {
      const { entry } = row
      const keys = entry && !drops(own) ? [droppedKey(entry), verdictKey(entry)] : []
      for (const key of keys) if (verdicts[key] === 'wrong') kept[key] = 'right'
      for (const { sum, isLabelled } of sumsWithin(row)) {
        // A label may repeat the sum of its sentence.
        const twins = sumsWithin(own).filter((one) => one.sum.quote === sum.quote)
        const twin = twins.find((one) => one.isLabelled === isLabelled) ?? twins[0]
        const role = twin && decidedRole(twin.sum, own.version.verdicts)
        if (twin && role !== decidedRole(sum, verdicts)) Object.assign(kept, sumVerdicts(sum, role ?? null))
      }
    }
  }
  return kept
}

/** The verdicts that `merged` lacks, and the sums about which the sides decided differently. */
export function mergeDecisions(merge: Merge, merged: Version): { verdicts: Verdicts; conflicts: Conflict[] } {
  const { versions, all } = merge
  const conflicts: Conflict[] = []
  if (!Object.values(versions).some(hasVerdicts)) return { verdicts: {}, conflicts }
  const verdicts = entryVerdicts(all, merged)
  const roles = mapVersions(versions, (version) => rolesOfSide(version, versions.base, all, merged))
  // The base's sum may not be recognised in the merged words. Its decision is then known from our copy of it.
  for (const [sum, role] of rolesIn(versions.ours, versions.base.verdicts, all, merged))
    if (!roles.base.has(sum)) roles.base.set(sum, role)
  // Dropping a row stores no decision about a budget in a later clause, but still contradicts making it a cost.
  for (const [wanted, row] of locate(all, merged))
    for (const side of SIDES) {
      const sum = drops(wanted[side]) && !drops(wanted.base) && wanted[side]?.entry?.amount && budgetOf(row)
      if (
        sum &&
        !roles[side].has(sum) &&
        drops(wanted[opposite(side)]) &&
        roles[opposite(side)].get(sum) === 'counted'
      )
        roles[side].set(sum, 'leftOut')
    }
  const hasRoles = Object.values(roles).some(({ size }) => size > 0)
  // The conflict about such a row settles its sum too.
  const isInContestedRow = (sum: PlacedSum): boolean =>
    [...locate(all, merged)].some(
      ([{ contested }, row]) => contested.includes('row') && sumsOf(row).includes(sum),
    )
  for (const { sum } of hasRoles ? sumRows(merged) : []) {
    const base = roles.base.get(sum) ?? null
    const own = mapVersions(roles, (decided) => (decided.has(sum) ? (decided.get(sum) ?? null) : base))
    const role = changed(own)
    const isWithdrawn = SIDES.some((side) => roles[side].has(sum)) && decidedRole(sum.sum, merged.verdicts)
    if (Object.values(own).some(Boolean) || isWithdrawn) Object.assign(verdicts, sumVerdicts(sum.sum, role))
    if (own.ours !== null && own.ours !== base && own.ours !== role && !isInContestedRow(sum))
      conflicts.push(sumConflict(merged, sum.sum, own.ours))
  }
  Object.assign(verdicts, keptVerdicts(all, merged, { ...merged.verdicts, ...verdicts }))
  Object.assign(verdicts, overruledVerdicts(merge, merged, verdicts))
  const lacking = Object.entries(verdicts).filter(([key, verdict]) => merged.verdicts[key] !== verdict)
  return { verdicts: Object.fromEntries(lacking), conflicts }
}

/** Removes our note of each deletion that only became a conflict, or a third member's merge would take the row for gone. */
export function withoutVoidNotes({ all }: Merge, merged: Version): Tree {
  const notes = [...locate(all, merged).keys()].flatMap(({ base, ours }) =>
    base?.entry?.title && !ours ? [[renamedKey(base.entry.title, ''), 'right'] as const] : [],
  )
  const keys = Object.keys(withVerdicts({}, Object.fromEntries(notes)))
  return { ...merged.tree, front: copyValues(merged.tree.front, {}, keys) }
}
