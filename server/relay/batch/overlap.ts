/** Private API: a deleted element's content must be in the delete set too. */
import { RangeSet } from '../validate/rangeSet.ts'
import { rangesOf } from '../validate/scanUpdate.ts'

/**
 * Whether one of `edits` changes content that `update` deletes. Yjs moves a block by deleting and copying it, so such
 * an edit would be lost. The edits must have been validated.
 *
 * An insertion counts if all the items it refers to (its neighbours, or its parent) are deleted. That includes one
 * between older deletions, which only costs a retry.
 */
export function deletesEditedContent(update: Uint8Array, edits: readonly Uint8Array[]): boolean {
  let deleted: RangeSet
  try {
    deleted = new RangeSet(rangesOf(update).deletions)
  } catch {
    // Malformed: validation refuses it.
    return false
  }
  return edits
    .map(rangesOf)
    .some(
      ({ structs, deletions }) =>
        deletions.some(({ client, from, to }) => deleted.overlaps(client, from, to)) ||
        structs.some(
          ({ references }) =>
            references.length > 0 &&
            references.every(({ client, clock }) => deleted.covers(client, clock, clock + 1)),
        ),
    )
}
