/** Lines up the rows of a merge's three versions. */
import { bareWords } from '#shared/plan/compare/similarity.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import { opposite, SIDES, type Side, type Versions } from '#shared/text/merge/node.ts'
import { guess, trailOf } from './follow.ts'
import { isDropped, isEdited, isTouched } from './rowEdits.ts'
import { fieldsOfRow, hasSameValue, type RowPairs, type VersionedRow, rowsIn, wordsOfLine } from './rows.ts'
import type { Version } from './version.ts'

/** One row in each version that has it. */
export type Lineage = Versions<VersionedRow | undefined> & {
  /** A side removed the row's words. Otherwise a side that lacks the row still has them, and the reader finds no row there. */
  isDeleted?: boolean
  /** The side that lacks the row has a new one that may be it, as when 踏青 was retyped as 春游 in a shared cell. */
  isInDoubt?: boolean
}

const isSameAddition = (a: VersionedRow, b: VersionedRow): boolean =>
  a.kind === b.kind &&
  ((a.sum?.role === 'stated' && b.sum?.role === 'stated' && a.cells.title === b.cells.title) ||
    (bareWords(a.cells.title) === bareWords(b.cells.title) &&
      fieldsOfRow(a).every((field) => hasSameValue(a, b, field))))

/** The rows that a side added. A sum in an unchanged line is not new, even if the reader has only now made it a row. */
const addedIn = (base: Version, side: Version, known: RowPairs): Set<VersionedRow> => {
  const old = new Set(known.values())
  return new Set(
    rowsIn(side).filter(
      (row) => !old.has(row) && (row.kind !== 'cost' || isTouched({ ...row, version: base }, row)),
    ),
  )
}

const deletes = (side: Version, followed: RowPairs, row: VersionedRow): boolean =>
  !followed.has(row) && wordsOfLine({ ...row, version: side }) !== wordsOfLine(row)

/**
 * Follows the rows into both sides. If nothing shows whether a row was renamed or replaced, this assumes whatever leads
 * to a question: replaced if the other side edited it, and renamed if the other side deleted it.
 */
function followBoth({ base, ours, theirs }: Versions<Version>): {
  pairs: Record<Side, RowPairs>
  doubts: Set<VersionedRow>
} {
  const trails = { ours: trailOf(base, ours), theirs: trailOf(base, theirs) }
  const pairs = { ours: new Map(trails.ours.certain), theirs: new Map(trails.theirs.certain) }
  const doubts = new Set<VersionedRow>()
  for (const side of SIDES) {
    const [trail, others] = [trails[side], trails[opposite(side)].certain]
    for (const old of trail.candidates.keys()) if (!others.has(old)) guess(pairs[side], trail, old)
    for (const [old, candidates] of trail.candidates) {
      const other = others.get(old)
      if (other === undefined || candidates.length === 0) continue
      if (isEdited(old, other, false) || isDropped(old) !== isDropped(other)) doubts.add(old)
      else guess(pairs[side], trail, old, { inItsBlock: true })
    }
  }
  return { pairs, doubts }
}

export function lineagesOf(versions: Versions<Version>): Lineage[] {
  const { base, ours, theirs } = versions
  const { pairs, doubts } = followBoth(versions)
  const { ours: own, theirs: other } = pairs
  const [added, theirAdded] = [addedIn(base, ours, own), addedIn(base, theirs, other)]
  const twins = matchRows([...theirAdded], [...added])
  const both = [...added].map((row): Lineage => {
    const twin = twins.get(row)
    return twin && isSameAddition(row, twin) && theirAdded.delete(twin)
      ? { base: undefined, ours: row, theirs: twin }
      : { base: undefined, ours: row, theirs: undefined }
  })
  return [
    ...rowsIn(base).map((row) => ({
      base: row,
      ours: own.get(row),
      theirs: other.get(row),
      isDeleted: deletes(ours, own, row) || deletes(theirs, other, row),
      isInDoubt: doubts.has(row),
    })),
    ...Array.from(theirAdded, (row) => ({ base: undefined, ours: undefined, theirs: row })),
    ...both,
  ]
}
