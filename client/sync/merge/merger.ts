/**
 * Brings what the relay has into a document with a backlog (RULES L7).
 *
 * The merge reads the copy in memory, and runs inside one transaction of the local store. That makes it atomic: after a
 * crash the store has the relay's updates, the repair and the conflicts, or none of them. It is also the lock between
 * tabs (plain http has no Web Locks): the second tab finds the first one's rows and has nothing left to merge. If the
 * store fails, the tabs take turns through their channel instead.
 */
import type * as Y from 'yjs'
import { EventId } from '#shared/plan/ids.ts'
import { newId } from '../../lib/newId.ts'
import type { LocalCopy } from '../storage/localCopy.ts'
import type { LocalStore } from '../storage/localStore.ts'
import { addMerge, type MergeReport } from '../storage/mergeReport.ts'
import { settledRow, type UpdateRow } from '../storage/rows.ts'
import { CLAIM_MS, type TabChannel } from '../transport/tabChannel.ts'
import type { Fetched, Received } from '../transport/transport.ts'
import { mergeBacklog } from './backlog.ts'
import { deletionsSince, findBase, isOnRelay } from './base.ts'
import { DELETED_BY_THEM } from './origins.ts'

/** What a merge needs of session/replica.ts. */
type Replica = {
  doc: Y.Doc
  copy: LocalCopy
  store: LocalStore | null
  tabs: TabChannel | null
  mayWrite: boolean
  repairClient: number
  isStopped: () => boolean
  takeRows: (rows: readonly UpdateRow[], options: { isStored: boolean }) => void
  applyFetched: (fetched: Fetched) => Received
  applyMerge: (rows: readonly UpdateRow[], report: MergeReport) => void
}

/** 'failed': the backlog cannot be merged and must not be sent. */
type Outcome = Received | 'failed'

export async function mergeInTurn(replica: Replica, fetched: Fetched): Promise<Outcome> {
  const { store, tabs } = replica
  const attempt = (): Outcome | 'claimed' => {
    if (replica.isStopped()) return 'withheld'
    if (tabs?.isClaimed()) return 'claimed'
    try {
      return merge(replica, fetched)
    } catch (cause) {
      console.error('merge:', cause)
      return 'failed'
    }
  }
  for (;;) {
    let outcome = await store?.lock((rows) => {
      // Another tab may have stored edits, or this very merge, without having told this one yet.
      replica.takeRows(rows, { isStored: true })
      return attempt()
    })
    if (outcome === undefined) {
      await tabs?.claim()
      outcome = attempt()
    }
    if (outcome !== 'claimed') return outcome
    await new Promise((resolve) => setTimeout(resolve, CLAIM_MS))
  }
}

function merge(replica: Replica, fetched: Fetched): Received {
  const { doc, copy, mayWrite } = replica
  const rows = copy.rows()
  // A backlog that the server will refuse must be set aside as it was written.
  if (!mayWrite && !isOnRelay(rows, fetched)) return 'withheld'
  const base = mayWrite ? findBase(doc, rows, fetched) : null
  if (base === null) return replica.applyFetched(fetched)

  const isDeletedByThem = deletionsSince(base, fetched)
  const { repair, hasMerged, conflicts } = mergeBacklog(base, doc, fetched.updates, replica.repairClient)
  const added = fetched.updates.map((update) => settledRow(update))
  if (repair !== null)
    added.push({ key: newId(), update: repair, pending: true, places: [], exclusive: true })
  const events = conflicts.map((body) => ({ id: EventId.parse(newId()), body }))
  const isWorthTelling = events.length > 0 || (fetched.wasOffline && hasMerged)
  doc.once('beforeTransaction', ({ meta }) => meta.set(DELETED_BY_THEM, isDeletedByThem))
  replica.applyMerge(added, isWorthTelling ? addMerge(copy.report, hasMerged, events) : copy.report)
  return repair === null ? 'applied' : 'repaired'
}
