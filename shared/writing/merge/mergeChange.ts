/** Brings a program's change, which was made for an earlier text, into today's. */
import type * as Y from 'yjs'
import type { BlockId } from '#shared/plan/ids.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import type { Change } from '../change/change.ts'
import { applyToDoc } from '../doc/applyToDoc.ts'
import { mergePlans } from './mergePlans.ts'

export type ChangeClash = {
  block: BlockId | null
  field: string | null
  original: string
  current: string
  wanted: string
}

/** Writes `change` to `current`, or returns its clashes with colleagues' edits. It was made for `base`, which this modifies. */
export function mergeChange(
  base: Y.Doc,
  current: Y.Doc,
  change: Change,
  newId: () => BlockId,
): ChangeClash[] {
  const before = readTree(base)
  applyToDoc(base, change, newId)
  const { tree, conflicts, subjects } = mergePlans(before, readTree(base), readTree(current))
  if (conflicts.length === 0) writeTree(current, tree)
  return conflicts.map((conflict) => {
    const subject = subjects.get(conflict)
    return {
      block: conflict.block,
      field: subject === undefined || subject === 'row' || subject === 'what' ? conflict.field : subject,
      original: conflict.base,
      current: conflict.theirs,
      wanted: conflict.ours,
    }
  })
}
