/**
 * Brings what the relay has into a document with a backlog (RULES L7).
 *
 * The merge runs inside one transaction of the local store. That makes it atomic: after a crash the store has the
 * relay's updates, the repair and the conflicts, or none of them. It is also the lock between tabs (plain http has no
 * Web Locks): the second tab finds the first one's rows and has nothing left to merge.
 */
import { uint32 } from 'lib0/random'
import * as Y from 'yjs'
import { EventId } from '#shared/plan/ids.ts'
import type { AckTracker } from '../transport/ackTracker.ts'
import { applyRemote } from '../yjs/applyUpdate.ts'
import type { Fetched, Received } from '../transport/transport.ts'
import type { LocalStore, StoreContents } from '../storage/localStore.ts'
import { newId } from '../../lib/newId.ts'
import { isPending, settledRow, updatesInOrder } from '../storage/rows.ts'
import { TabOrigin } from '../transport/tabChannel.ts'
import { type Engine, loadEngine } from './loadEngine.ts'
import { DELETED_BY_THEM, MERGED } from './origins.ts'
import { addMerge, type MergeReport } from '../storage/mergeReport.ts'

type Options = {
  doc: Y.Doc
  acks: AckTracker
  store: LocalStore
  /** The origin for the relay's updates; undefined once the document is cut off from the relay. */
  origin: () => unknown
  mayWrite: () => boolean
  /** A merge is stored. `before` is the document's state vector before it. */
  onMerged: (report: MergeReport, before: Uint8Array) => void
  /** The backlog cannot be merged and must not be sent. */
  onFailed: () => void
}

type Outcome = { kind: Received | 'failed'; write?: StoreContents }

export class Merger {
  private readonly options: Options
  /** Yjs changes a document's client id if a remote transaction writes under it, so repairs have their own. */
  private readonly client = uint32()

  constructor(options: Options) {
    this.options = options
  }

  readonly receive = async (fetched: Fetched): Promise<Received> => {
    const { doc, acks, store, onMerged, onFailed } = this.options
    if (acks.pendingPlaces() === 0) {
      this.apply(fetched)
      return 'applied'
    }
    const engine = await loadEngine()
    const before = Y.encodeStateVector(doc)
    const outcome = await store.transact((stored): Outcome => {
      try {
        return this.merge(engine, stored, fetched)
      } catch (cause) {
        console.error('merge:', cause)
        return { kind: 'failed' }
      }
    })
    if (outcome?.write !== undefined) onMerged(outcome.write.report, before)
    if (outcome?.kind !== 'failed') return outcome?.kind ?? 'withheld'
    onFailed()
    return 'withheld'
  }

  private apply({ updates }: Fetched): void {
    for (const update of updates) applyRemote(this.options.doc, [update], this.options.origin())
  }

  private merge(engine: Engine, { rows, report }: StoreContents, fetched: Fetched): Outcome {
    const { doc, acks, origin, mayWrite } = this.options
    if (origin() === undefined) return { kind: 'withheld' }
    // Another tab may have stored edits, or this very merge, without having told this one yet.
    applyRemote(doc, updatesInOrder(rows), new TabOrigin(rows.filter(isPending)))
    // A backlog that is about to be rejected is to be set aside as it was written.
    if (!mayWrite() && !engine.isOnRelay(rows, fetched)) return { kind: 'withheld' }
    const base = mayWrite() ? engine.findBase(doc, rows, fetched) : null
    if (base === null) {
      this.apply(fetched)
      return { kind: 'applied' }
    }

    const isDeletedByThem = engine.deletionsSince(base, fetched)
    const { repair, merged, conflicts } = engine.mergeBacklog(base, doc, fetched.updates, this.client)
    const added = fetched.updates.map((update) => settledRow(update))
    if (repair !== null) added.push({ key: newId(), update: repair, pending: true, places: [] })
    for (const row of added.filter(isPending)) acks.note(row)
    doc.once('beforeTransaction', ({ meta }) => meta.set(DELETED_BY_THEM, isDeletedByThem))
    // One transaction, so that the editor never sees, or reacts to, the unrepaired state.
    applyRemote(
      doc,
      added.map((row) => row.update),
      MERGED,
    )

    const events = conflicts.map((body) => ({ id: EventId.parse(newId()), body }))
    const isWorthTelling = events.length > 0 || (fetched.wasOffline && merged > 0)
    return {
      kind: repair === null ? 'applied' : 'repaired',
      write: { rows: added, report: isWorthTelling ? addMerge(report, merged, events) : report },
    }
  }
}
