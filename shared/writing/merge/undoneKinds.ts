/** A suggestion stores no marks. So one that rewords or moves 踏青 can make it a task again, after a member made it a goal. */
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import { matchingRowsIn } from './follow.ts'
import { isDropped } from './rowEdits.ts'
import { type VersionedRow, rowsIn, rowsOfBlock } from './rows.ts'
import type { Version } from './version.ts'

/** Whether a row's words also give an entry of the other kind that nobody has dropped. */
const isDoubled = ({ version, block, kind, entry }: VersionedRow): boolean =>
  rowsOfBlock(version, block).some(
    (other) =>
      entry &&
      other.entry &&
      other.kind !== kind &&
      !isDropped(other) &&
      overlap(quoteSpan(other.entry), quoteSpan(entry)),
  )

/** The title of a row whose kind a member chose, if `result` gives it the other kind, or both. */
export function undoneKind(today: Version, result: Version): string | undefined {
  const chosen = rowsIn(today).filter(({ entry }) => entry && isMarked(entry))
  if (chosen.length === 0) return undefined
  const followed = matchingRowsIn(today, result)
  return chosen.find((old) => {
    const row = followed.get(old)
    return row && (row.kind !== old.kind || (isDoubled(row) && !isDoubled(old)))
  })?.cells.title
}
