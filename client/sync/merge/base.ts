import * as Y from 'yjs'
import type { Fetched } from '../transport/transport.ts'
import { isPendingRow, type UpdateRow, updatesInOrder } from '../storage/rows.ts'
import { coversVector } from '../yjs/stateVectors.ts'
import { contains, docOf, mergeAll } from '../yjs/updates.ts'
import type { DeletionTest } from './origins.ts'

const hasInsertions = ({ update }: UpdateRow): boolean => Y.parseUpdateMeta(update).to.size > 0

/** The answer to a sync step 1 always carries the relay's whole delete set. */
const relayState = ({ updates, vector }: Fetched): Y.Snapshot =>
  Y.createSnapshot(Y.decodeUpdate(mergeAll(updates)).ds, Y.decodeStateVector(vector))

/** Tests for the deletions that the relay has and the base lacks. */
export function deletionsSince(base: Y.Doc, fetched: Fetched): DeletionTest {
  const [before, after] = [Y.snapshot(base).ds, relayState(fetched).ds]
  return (id) => Y.isDeleted(after, id) && !Y.isDeleted(before, id)
}

/** Whether sending the pending rows would add nothing to the relay. */
export const isOnRelay = (rows: readonly UpdateRow[], fetched: Fetched): boolean =>
  contains(relayState(fetched), mergeAll(rows.filter(isPendingRow).map((row) => row.update)))

/**
 * The last state that this device and the relay had in common: the acknowledged rows, and those whose
 * acknowledgement was lost. Null when one side has nothing new, so that no merge is needed.
 * Throws when the rows do not add up to the document.
 */
export function findBase(doc: Y.Doc, rows: readonly UpdateRow[], fetched: Fetched): Y.Doc | null {
  const incoming = mergeAll(fetched.updates)
  const relay = relayState(fetched)
  const onRelay = rows.filter((row) => !row.pending || contains(relay, row.update))
  const isAlone = contains(Y.snapshot(doc), incoming)
  // The whole backlog has arrived, and only its acknowledgement was lost.
  if (onRelay.length === rows.length && (isAlone || rows.filter(isPendingRow).some(hasInsertions)))
    return null

  // A deletion has no author, so the relay may have it from a colleague who replaced the same words. It counts as
  // ours if a later insertion arrived, or if it was sent and nobody else seems to have written.
  const hasArrived = ({ next, sent }: UpdateRow): boolean =>
    (next !== undefined && (relay.sv.get(next.client) ?? 0) > next.clock) || (sent === true && isAlone)
  const shared = onRelay.filter((row) => !row.pending || hasInsertions(row) || hasArrived(row))
  if (shared.length === rows.length) return null
  const common = updatesInOrder(shared).map((update) => Y.decodeUpdate(update))
  const acknowledged = new Map<number, number>()
  for (const { id, length } of common.flatMap(({ structs }) => structs))
    acknowledged.set(id.client, Math.max(acknowledged.get(id.client) ?? 0, id.clock + length))
  // By clock, not by row: the relay may have part of a compacted row.
  const clocks = Y.decodeStateVector(Y.encodeStateVector(doc))
  for (const [client, clock] of clocks)
    clocks.set(client, Math.min(clock, Math.max(relay.sv.get(client) ?? 0, acknowledged.get(client) ?? 0)))
  const base = Y.createSnapshot(Y.mergeDeleteSets(common.map(({ ds }) => ds)), clocks)
  if (contains(base, incoming)) return null

  const history = docOf(undefined, { gc: false })
  history.transact(() => updatesInOrder(rows).forEach((update) => Y.applyUpdate(history, update)))
  if (!coversVector(Y.encodeStateVector(history), Y.encodeStateVector(doc)))
    throw new Error('the local store lacks part of the document')
  return Y.createDocFromSnapshot(history, base, docOf())
}
