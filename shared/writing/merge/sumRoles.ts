/** Merges the members' decisions about sums. If Anna dismisses 结余300元 and Ben retypes its line, it stays dismissed. */
import type { SumRole } from '#shared/plan/decisions/decision.ts'
import { allAbout, setDecision, decisionOn, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { decidedRole, sumDecision } from '#shared/plan/decisions/parts.ts'
import { overlap, quoteSpan, sentenceAround } from '#shared/reading/reader/entries.ts'
import { matchRowsWithEvidence } from '#shared/reading/reader/matchRows.ts'
import type { Conflict, MergeLog } from '#shared/text/merge/merging/conflict.ts'
import { addTo, mapVersions, opposite, SIDES, type Versions } from '#shared/text/merge/node.ts'
import { type PlacedSum, sumsOfBlock } from '../costs/sums.ts'
import { locateRows } from './locate.ts'
import { isDropped } from './rowEdits.ts'
import { budgetOf, versionLineOf, type VersionedRow, sumsInVersion } from './rows.ts'
import { sumConflict } from './sumChoice.ts'
import { blocksByIdIn, isCostIn, type Version } from './version.ts'
import { type Merge, rowsOfLineage, type WantedRow } from './wanted.ts'

/** What a version says of the merged text's sums. Null is a decision that was withdrawn. */
type Roles = Map<PlacedSum, SumRole | null>

export const drops = (row: VersionedRow | undefined): boolean => !!row?.entry && isDropped(row)

const rowOf = (wanted: WantedRow, version: Version): VersionedRow | undefined =>
  rowsOfLineage(wanted).find((row) => row.version === version)

/** The sums that belong to a row: a cost's own, or an entry's budget and any other sum among its words, such as 每人40元. */
export function sumsOfRow(row: VersionedRow): PlacedSum[] {
  const { version, block, entry, sum: own } = row
  if (entry === undefined) return own ? [own] : []
  const sentence = sentenceAround(blocksByIdIn(version).get(block)?.text ?? '', quoteSpan(entry))
  const isAmongWords = ({ sum, words }: PlacedSum): boolean => {
    const repeatsBudget = sum.amount.value === entry.amount?.value
    return words.block === block ? overlap(words, repeatsBudget ? sentence : quoteSpan(entry)) : repeatsBudget
  }
  return versionLineOf(version, block)
    .flatMap(({ id }) => sumsOfBlock(version.text, id))
    .filter((sum) => sum === budgetOf(row) || (sum.role !== 'entry' && isAmongWords(sum)))
}

function ownSums(row: VersionedRow | undefined): PlacedSum[] {
  const budget = row && budgetOf(row)
  return budget ? [budget] : row ? sumsOfRow(row) : []
}

/** For each sum of `merged`, what it was in `version`. A sum follows its row, and otherwise its own title and figure. */
function followSums(version: Version, all: readonly WantedRow[], merged: Version): Map<PlacedSum, PlacedSum> {
  const pairs = new Map<PlacedSum, PlacedSum>()
  const rows = new Map<PlacedSum, WantedRow[]>()
  for (const wanted of all) {
    const [before, after] = [ownSums(rowOf(wanted, version)), ownSums(locateRows(all, merged).get(wanted))]
    for (const sum of [...before, ...after]) addTo(rows, sum, wanted)
    const [[from], [to]] = [before, after]
    if (from && to && before.length + after.length === 2) pairs.set(to, from)
  }
  const taken = new Set(pairs.values())
  // A decision must not pass to another row's sum, nor from a deleted row to a new sum in its block.
  const mayBeOne = (old: PlacedSum, now: PlacedSum): boolean => {
    const [before, after] = [rows.get(old), rows.get(now)]
    if (taken.has(old) || pairs.has(now) || before?.some(({ model, isDeleted }) => !model && isDeleted))
      return false
    return !before || !after || before.some((one) => after.includes(one))
  }
  for (const [now, { old, by }] of matchRowsWithEvidence(sumsInVersion(version), sumsInVersion(merged)))
    if ((by === 'title' && old.cells.budget === now.cells.budget) || mayBeOne(old.sum, now.sum))
      pairs.set(now.sum, old.sum)
  return pairs
}

/** The roles that `decisions` give the sums of `merged`, under the words that those sums have in `version`. */
function rolesIn(version: Version, decisions: Decisions, all: readonly WantedRow[], merged: Version): Roles {
  const roles: Roles = new Map()
  if (allAbout('sum', decisions).length === 0) return roles
  // A budget that a label has replaced stays in the sentence, and must not count beside it: 每人40元（经费：—）.
  const isReplaced = (old: PlacedSum, now: PlacedSum): boolean =>
    [...locateRows(all, merged)].some(([wanted, { entry }]) => {
      const row = rowOf(wanted, version)
      return row && entry && budgetOf(row) === old && entry.amount?.value !== now.sum.amount.value
    })
  for (const [now, old] of followSums(version, all, merged)) {
    if (!decisionOn(sumDecision(old.sum, null), decisions)) continue
    const role = decidedRole(old.sum, decisions) ?? null
    roles.set(now, role === 'counted' && isReplaced(old, now) ? null : role)
  }
  return roles
}

/** The budgets of the tasks that a version has made costs. If the reader counted such a sum anyway, no decision says so. */
function madeCosts(version: Version, all: readonly WantedRow[], merged: Version): PlacedSum[] {
  return [...locateRows(all, merged)].flatMap(([wanted, row]) => {
    const old = rowOf(wanted, version)
    if (!old || !drops(old)) return []
    // "30 at $6 each, $180 in all" gives the budget twice, and a label replaces either.
    const isRepeat = ({ sum }: PlacedSum): boolean =>
      !!budgetOf(row)?.isLabelled && sum.amount.value === old.entry?.amount?.value
    const sums = sumsOfRow(old).filter((one) => one === budgetOf(old) || isRepeat(one))
    return (sums.some((sum) => isCostIn(version, sum)) && budgetOf(row)) || []
  })
}

/** A member may have decided before she retyped a sum's line, so her decisions are looked up under the base's words too. */
function rolesOfSide({ versions: { base }, all }: Merge, side: Version, merged: Version): Roles {
  const roles = rolesIn(base, side.decisions, all, merged)
  for (const [sum, role] of rolesIn(side, side.decisions, all, merged))
    if (
      !roles.has(sum) ||
      !blocksByIdIn(base).has(sum.sum.block) ||
      role !== decidedRole(sum.sum, base.decisions)
    )
      roles.set(sum, role)
  for (const sum of madeCosts(side, all, merged)) roles.set(sum, 'counted')
  return roles
}

function rolesOf(merge: Merge, merged: Version): Versions<Roles> {
  const { versions, all } = merge
  const roles = mapVersions(versions, (version) => rolesOfSide(merge, version, merged))
  // The base's sum may not be recognised in the merged words. Its decision is then known from our copy of it.
  roles.base = new Map([...rolesIn(versions.ours, versions.base.decisions, all, merged), ...roles.base])
  // Dropping a task stores no decision about a budget in a later clause, but still contradicts making it a cost.
  for (const [wanted, row] of locateRows(all, merged)) {
    const sum = drops(wanted.ours) && drops(wanted.theirs) && !drops(wanted.base) && budgetOf(row)
    for (const side of SIDES)
      if (
        sum &&
        wanted[side]?.entry?.amount &&
        !roles[side].has(sum) &&
        roles[opposite(side)].get(sum) === 'counted'
      )
        roles[side].set(sum, 'leftOut')
  }
  return roles
}

export function mergeRoles(merge: Merge, merged: Version): MergeLog & { decisions: Decisions } {
  const [decisions, conflicts]: [Decisions, Conflict[]] = [{}, []]
  const roles = rolesOf(merge, merged)
  // The conflict about a whole row settles its sum too.
  const asked = [...locateRows(merge.all, merged)].flatMap(([{ contested }, row]) =>
    contested.includes('row') ? sumsOfRow(row) : [],
  )
  for (const sum of new Set(Object.values(roles).flatMap((decided) => [...decided.keys()]))) {
    const { base = null, ours = base, theirs = base } = mapVersions(roles, (decided) => decided.get(sum))
    const role = theirs === base ? ours : theirs
    if ([base, ours, theirs, decidedRole(sum.sum, merged.decisions)].some(Boolean))
      setDecision(decisions, sumDecision(sum.sum, role))
    if (ours !== null && ours !== base && ours !== role && !asked.includes(sum))
      conflicts.push(sumConflict(merged, sum.sum, { ours, theirs: role }))
  }
  return { decisions, conflicts }
}
