import * as Y from 'yjs'
import { SYNC, syncFrame } from '#shared/wire/messages.ts'
import type { StoredText } from '../../store/text/textStore.ts'
import { rangesOf } from '../validate/scanUpdate.ts'

/** Bounded because merging is quadratic. */
const MAX_MERGED_UPDATES = 50
/** Larger updates are cheaper to send as separate frames. */
const MAX_MERGEABLE_BYTES = 1024

/**
 * Merges small consecutive updates, but never an insertion with an earlier deletion. Yjs applies an update's
 * insertions first, so content that was discarded unvalidated could throw on the client.
 */
export function* mergeTail(tail: readonly Uint8Array[]): Generator<Uint8Array> {
  let small: Uint8Array[] = []
  let isDeleted = false
  for (const update of tail) {
    const isSmall = update.byteLength <= MAX_MERGEABLE_BYTES
    // A large update is sent alone and needs no scan.
    const ranges = isSmall ? rangesOf(update) : null
    const writes = ranges?.structs.length !== 0
    if (small.length > 0 && (!isSmall || small.length === MAX_MERGED_UPDATES || (isDeleted && writes))) {
      yield Y.mergeUpdates(small)
      small = []
      isDeleted = false
    }
    if (ranges !== null) {
      small.push(update)
      isDeleted ||= ranges.deletions.length > 0
    } else yield update
  }
  if (small.length > 0) yield Y.mergeUpdates(small)
}

/** The stored snapshot and log tail as frames. The last one is the sync step 2. */
export function fullSyncFrames({ snapshot, tail }: StoredText): Uint8Array[] {
  const updates = [...(snapshot === null ? [] : [snapshot.state()]), ...mergeTail(tail)]
  return updates.map((update, nth) => syncFrame(nth < updates.length - 1 ? SYNC.update : SYNC.step2, update))
}
