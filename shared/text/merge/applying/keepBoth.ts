import type { Conflict } from '../merging/conflict.ts'
import { idsOf } from '../node.ts'

/** For two new blocks that are alike: the conflict whose choice adds ours behind theirs (都保留). Otherwise null. */
export function keepingBoth(conflict: Conflict): Conflict | null {
  const { kind, base, patch } = conflict
  const [[theirs, ...more], [ours]] = [patch.from, patch.to]
  if (kind !== 'text' || base !== '' || theirs === undefined || ours === undefined) return null
  // A cell's lines may have no ids, but new words inside a line have a context.
  if (conflict.before + conflict.after !== '') return null
  if (more.length > 0 || patch.to.length > 1 || idsOf(ours).some((id) => idsOf(theirs).includes(id)))
    return null
  // A month's heading stays with the first.
  const { monthHeading: _heading, ...attrs } = ours.attrs
  return { ...conflict, patch: { ...patch, to: [theirs, { ...ours, attrs }] } }
}
