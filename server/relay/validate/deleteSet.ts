/** Compares an update's delete set with a replica. */
import * as encoding from 'lib0/encoding'
import type * as Y from 'yjs'
import { type ClockRange, nextClock, structsIn } from '#shared/text/yjsInternals.ts'

/** Smaller delete sets are cheaper to store than to filter. */
const MIN_DELETIONS_TO_STRIP = 64

/** The number of clocks in these ranges that are known and not deleted. */
export function liveLength(replica: Y.Doc, runs: readonly ClockRange[]): number {
  let clocks = 0
  for (const range of runs)
    for (const { id, length, deleted } of structsIn(replica, range))
      if (!deleted) clocks += Math.min(range.to, id.clock + length) - Math.max(range.from, id.clock)
  return clocks
}

/**
 * Removes deletions that the replica already has. Yjs includes the full delete set in every diff, which can add 100
 * kB to a one-character change.
 */
export function stripKnownDeletions(
  update: Uint8Array,
  { deletions, deletionsAt }: { deletions: readonly ClockRange[]; deletionsAt: number },
  replica: Y.Doc,
): Uint8Array {
  if (deletions.length < MIN_DELETIONS_TO_STRIP) return update
  const left = deletions.filter(
    (run) => run.to > nextClock(replica, run.client) || liveLength(replica, [run]) > 0,
  )
  if (left.length === deletions.length) return update
  const runs = Map.groupBy(left, ({ client }) => client)
  const encoder = encoding.createEncoder()
  encoding.writeUint8Array(encoder, update.subarray(0, deletionsAt))
  encoding.writeVarUint(encoder, runs.size)
  for (const [client, own] of runs) {
    encoding.writeVarUint(encoder, client)
    encoding.writeVarUint(encoder, own.length)
    for (const { from, to } of own) {
      encoding.writeVarUint(encoder, from)
      encoding.writeVarUint(encoder, to - from)
    }
  }
  return encoding.toUint8Array(encoder)
}
