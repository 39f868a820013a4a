import * as Y from 'yjs'
import type { ChoiceResult } from '#shared/text/merge/applying/resolve.ts'
import type { RejectionReason, RejectedRecord } from '../storage/rejectedRecord.ts'
import type { Idb } from '../storage/idb.ts'
import { createObservable } from '../../lib/observable.ts'
import { type ChoiceOptions, isSettled } from '../merge/conflicts.ts'
import { loadEngine } from '../merge/loadEngine.ts'
import { CHOSEN } from '../merge/origins.ts'
import { newId } from '../../lib/newId.ts'
import type { RejectedWork } from '../planSession.ts'
import type { Replica } from './replica.ts'
import { deleteRejected, moveToRejected, updateRejected } from '../storage/rejectedRecords.ts'

/** Debounce for listing the edits again after the text changed. */
const QUIET_MS = 300

const awaitsMerge = ({ reason, base }: RejectedRecord): boolean => reason === 'restored' && base !== null

/** A plan's rejected edits, stored locally and compared with the current text. */
export class RejectedEditStore {
  readonly list = createObservable<readonly RejectedWork[]>([])
  private readonly db: Idb
  private readonly replica: () => Replica | null
  private readonly onSettled: () => void
  private records: RejectedRecord[] = []
  private watched: Y.Doc | null = null
  private timer: ReturnType<typeof setTimeout> | null = null

  /** `onSettled` is called when a record was merged or dropped. */
  constructor(db: Idb, replica: () => Replica | null, onSettled: () => void) {
    this.db = db
    this.replica = replica
    this.onSettled = onSettled
  }

  /** The number of records whose work was never synced and is still to be merged. */
  unmerged(): number {
    return this.records.filter(awaitsMerge).length
  }

  load(records: readonly RejectedRecord[]): void {
    const known = new Set(records.map((record) => record.id))
    this.records = [...records, ...this.records.filter((record) => !known.has(record.id))]
    this.watched?.off('update', this.later)
    this.watched = this.replica()?.doc ?? null
    this.watched?.on('update', this.later)
    void this.refresh()
  }

  /** Saves a replica's unacknowledged work, in memory if the store fails. */
  async take(replica: Replica, reason: RejectionReason, baseHolds: boolean): Promise<void> {
    const state = Y.encodeStateAsUpdate(replica.doc)
    const keys = replica.acks.pending().map((entry) => entry.key)
    const at = Date.now()
    let record: RejectedRecord | null
    try {
      await replica.settle()
      const take = { generation: replica.generation, reason, at, state, keys, baseHolds }
      record = await moveToRejected(this.db, take)
    } catch (cause) {
      console.warn('set aside in memory only:', cause)
      const isNothing = baseHolds && keys.length === 0
      record = isNothing ? null : { id: newId(), at, reason, base: null, mine: state, keys, done: [] }
    }
    if (record === null) return
    const later = Y.encodeStateAsUpdate(replica.doc)
    const allKeys = replica.acks.pending().map((entry) => entry.key)
    if (allKeys.length > keys.length) {
      record = { ...record, mine: Y.mergeUpdates([record.mine, later]) }
      await updateRejected(this.db, record.id, (stored) => ({
        mine: Y.mergeUpdates([stored.mine, later]),
        keys: [...new Set([...stored.keys, ...allKeys])],
      }))
    }
    this.records.push(record)
  }

  private readonly later = (): void => {
    if (this.records.length === 0 || this.timer !== null) return
    this.timer = setTimeout(() => void this.refresh(), QUIET_MS)
  }

  /** After a restore, merges the work that was never synced, once the server's text is here. */
  private async mergeUnsynced(): Promise<void> {
    const { mergeUnsynced } = await loadEngine()
    for (const record of this.records.filter(awaitsMerge)) {
      if (this.replica()?.connected() !== true) return
      try {
        // Only one call of one tab finds the base. If that tab is closed now, the work is still listed.
        const base = (await updateRejected(this.db, record.id, () => ({ base: null })))?.base
        const replica = this.replica()
        if (base && replica?.connected() && replica.mayWrite)
          replica.doc.transact(() => mergeUnsynced(base, record, replica.doc), CHOSEN)
      } finally {
        this.records = this.records.map((one) => (one.id === record.id ? { ...one, base: null } : one))
        this.onSettled()
      }
    }
  }

  /** Lists the edits that still differ. Once synced, drops records that have none. */
  async refresh(): Promise<void> {
    if (this.timer !== null) clearTimeout(this.timer)
    this.timer = null
    if (this.records.length === 0) return
    try {
      const { rejectedEdits } = await loadEngine()
      await this.mergeUnsynced()
      const replica = this.replica()
      if (replica?.doc !== this.watched) return
      const list = this.records.map((record) => {
        const { id, at, reason } = record
        return { id, at, reason, edits: rejectedEdits(record, replica.doc) }
      })
      this.list.set(list)
      if (replica.connected()) for (const { id, edits } of list) if (edits.length === 0) void this.drop(id)
    } catch (cause) {
      console.error('set aside:', cause)
    }
  }

  /** Applies one rejected edit as a new local edit. */
  async apply(id: string, key: string, options: ChoiceOptions = {}): Promise<ChoiceResult> {
    const { applyChoice } = await loadEngine()
    const edits = this.list.get().find((one) => one.id === id)?.edits ?? []
    const edit = edits.find((one) => one.key === key)
    const doc = this.watched
    if (edit === undefined || doc === null) return 'missing'
    const outcome = doc.transact(() => applyChoice(doc, edit, 'ours', options), CHOSEN)
    if (!isSettled(outcome)) return outcome
    // A finished block must not come back when it is edited later.
    const done = edits.some((other) => other !== edit && other.place === edit.place) ? key : edit.place
    this.records = this.records.map((one) => (one.id === id ? { ...one, done: [...one.done, done] } : one))
    updateRejected(this.db, id, (stored) => ({ done: [...stored.done, done] })).catch((cause: unknown) =>
      console.warn('set aside:', cause),
    )
    await this.refresh()
    return outcome
  }

  async drop(id: string): Promise<void> {
    this.records = this.records.filter((record) => record.id !== id)
    this.list.set(this.list.get().filter((one) => one.id !== id))
    this.onSettled()
    await deleteRejected(this.db, id).catch((cause: unknown) => console.warn('set aside:', cause))
  }

  close(): void {
    if (this.timer !== null) clearTimeout(this.timer)
    this.watched?.off('update', this.later)
  }
}
