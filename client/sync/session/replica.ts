/**
 * A Y.Doc with a fresh client id, connected to the local store, other tabs and the relay. It is replaced after a
 * refusal (sessionManager.ts).
 *
 * 1. The ack tracker sees each change before the transport, because its listener is registered first.
 * 2. Updates loaded from the store are not written back.
 */
import { Presence } from './presence.ts'
import * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/refusals.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { AckTracker, type PendingUpdate } from '../transport/ackTracker.ts'
import { DivergenceDetector } from '../recovery/divergenceDetector.ts'
import { applyRemote } from '../yjs/applyUpdate.ts'
import type { Idb } from '../storage/idb.ts'
import { LocalStore } from '../storage/localStore.ts'
import { settledRow, SNAPSHOT, updatesInOrder } from '../storage/rows.ts'
import type { StoreState } from '../storage/writeQueue.ts'
import { Merger } from '../merge/merger.ts'
import { CHOSEN, MERGED } from '../merge/origins.ts'
import type { MergeReport } from '../storage/mergeReport.ts'
import { newId } from '../../lib/newId.ts'
import { changedBlockIds, changesStructure } from '../yjs/changedBlocks.ts'
import { changesFigure } from '../yjs/structStore.ts'
import type { Transport } from '../transport/transport.ts'
import { connectRelay } from '../transport/connect.ts'
import type { SocketConstructor } from '../transport/gatedSocket.ts'
import { openTabChannel, TabOrigin, type TabChannel } from '../transport/tabChannel.ts'
import { disableFormattingCleanup } from '../yjs/formattingCleanup.ts'

export type ReplicaEvents = {
  /** The sync state may have changed. */
  changed: () => void
  refused: (code: RefusalCode) => void
  /** False when this replica belongs to another epoch or another person. */
  access: (access: AccessMessage) => boolean
  record: (seq: number, event?: unknown) => void
  unreachable: () => void
  /** The text differs from the relay's after a full sync. */
  differs: () => void
  /** This tab or another merged the backlog with colleagues' edits. */
  merged: (report: MergeReport) => void
  /** Another tab started a new generation. */
  replaced: () => void
}

export type ReplicaOptions = {
  plan: PlanId
  user: UserId
  db: Idb
  channel: string
  events: ReplicaEvents
  Socket?: SocketConstructor
}

/** No script runs while the browser asks whether to leave, so writes must have started before that. */
const LEAVING = ['beforeunload', 'pagehide'] as const

const FROM_STORE = Symbol('from the local store')

export class Replica {
  readonly doc = new Y.Doc()
  readonly awareness = new Presence(this.doc)
  readonly acks = new AckTracker()
  store: StoreState = { stored: true, broken: false }
  generation = 1
  mayWrite = true
  private readonly options: ReplicaOptions
  private readonly local: LocalStore
  private readonly changes = new WeakMap<Y.Transaction, Omit<PendingUpdate, 'key'>>()
  private transport: Transport | null = null
  private tabs: TabChannel | null = null
  private watch: DivergenceDetector | null = null
  private readonly keyPrefix = newId()
  private keyCount = 0
  private isLatestExclusive = false
  /** An editor with an older schema may drop unknown content. */
  private isSameSchema = true

  constructor(options: ReplicaOptions) {
    this.options = options
    const { events } = options
    disableFormattingCleanup(this.doc)
    this.local = new LocalStore(
      options.db,
      (state) => {
        this.store = state
        events.changed()
      },
      () => events.replaced(),
    )
  }

  /** Loads the local store and starts listening. `rows` may be empty. */
  async load(): ReturnType<LocalStore['load']> {
    const loaded = await this.local.load()
    const { rows, meta } = loaded
    this.generation = meta.generation
    const applyRows = (): void => updatesInOrder(rows).forEach((update) => Y.applyUpdate(this.doc, update))
    Y.transact(this.doc, applyRows, FROM_STORE, false)
    for (const row of rows) if (row.pending) this.acks.note(row)
    this.doc.on('afterTransaction', this.onTransaction)
    this.doc.on('update', this.onUpdate)
    this.tabs = openTabChannel(this.options.channel, this.doc, this.generation, {
      pending: () => this.acks.pending(),
      known: (entries) => {
        for (const entry of entries) this.acks.noteKnown(entry)
        this.options.events.changed()
      },
      received: (update, entry) => this.keep(update, entry),
      remote: (update) => {
        if (this.transport !== null) applyRemote(this.doc, [update], this.transport.origin)
      },
      merged: this.options.events.merged,
      whenStored: () => this.local.whenStored(),
      stored: (keys) => {
        this.acks.clear(keys)
        // The other tab may have marked the row before this tab wrote it.
        this.local.acknowledge(keys)
        this.options.events.changed()
      },
      replaced: () => this.options.events.replaced(),
    })
    for (const event of LEAVING) globalThis.addEventListener?.(event, this.flush)
    return loaded
  }

  /** Connects to the relay. */
  join(): void {
    if (this.transport !== null) return
    const { plan, user, events, Socket } = this.options
    const { receive } = new Merger({
      doc: this.doc,
      acks: this.acks,
      store: this.local,
      origin: () => this.transport?.origin,
      mayWrite: () => this.mayWrite,
      onMerged: (report, before) => {
        this.tabs?.merged(report, before)
        events.merged(report)
      },
      onFailed: () => events.refused('conflict'),
    })
    const transport = connectRelay({
      plan,
      user,
      doc: this.doc,
      awareness: this.awareness,
      acks: this.acks,
      whenStored: () => this.local.whenStored(),
      receive,
      isExclusive: () => this.isLatestExclusive,
      ...(Socket === undefined ? {} : { Socket }),
      events: {
        changed: events.changed,
        acked: (keys) => {
          if (keys.length === 0) return
          this.local.acknowledge(keys)
          this.tabs?.stored(keys)
        },
        refused: events.refused,
        access: (access) => {
          this.isSameSchema = access.schema === SCHEMA_VERSION
          this.mayWrite = access.mayWrite
          const same = events.access(access)
          if (same) this.local.saveAccess(access)
          return same
        },
        record: events.record,
        unreachable: events.unreachable,
        digest: (digest) => this.watch?.answered(digest),
      },
    })
    this.transport = transport
    this.watch = new DivergenceDetector({
      doc: this.doc,
      isSettled: () => transport.connected() && !this.acks.isBehind() && this.isSameSchema,
      ask: transport.askDigest,
      resync: transport.resync,
      differs: events.differs,
    })
  }

  connected(): boolean {
    return this.transport?.connected() ?? false
  }

  connecting(): boolean {
    return this.transport?.connecting() ?? false
  }

  private readonly flush = (): void => this.local.leave()

  /** Keys ascend, so that the store can acknowledge a run of keystrokes as one range. */
  private nextKey(): string {
    this.keyCount += 1
    return `${this.keyPrefix}.${String(this.keyCount).padStart(9, '0')}`
  }

  private keep(update: Uint8Array, entry: PendingUpdate): void {
    this.local.append({ ...entry, update, pending: true, sent: this.connected() })
  }

  private readonly onTransaction = (transaction: Y.Transaction): void => {
    const origin: unknown = transaction.origin
    const isOwn = origin !== this.transport?.origin && origin !== MERGED && !(origin instanceof TabOrigin)
    if (!isOwn || transaction.changed.size === 0) return
    const exclusive = origin === CHOSEN || changesStructure(transaction) || changesFigure(transaction)
    this.changes.set(transaction, { places: changedBlockIds(transaction), exclusive })
  }

  private readonly onUpdate = (
    update: Uint8Array,
    origin: unknown,
    doc: Y.Doc,
    transaction: Y.Transaction,
  ): void => {
    if (this.transport !== null && origin === this.transport.origin) {
      // What fills an empty document is the relay's collected state.
      this.local.append(settledRow(update, transaction.beforeState.size === 0 ? SNAPSHOT : ''))
      if (this.isSameSchema) this.tabs?.remote(update)
    } else if (origin instanceof TabOrigin) {
      this.acks.note(null)
      for (const entry of origin.entries) this.acks.note(entry)
      this.isLatestExclusive = origin.entries.some(({ exclusive }) => exclusive)
    } else if (origin !== MERGED) {
      const next = { client: doc.clientID, clock: transaction.afterState.get(doc.clientID) ?? 0 }
      const entry: PendingUpdate = { key: this.nextKey(), places: [], next, ...this.changes.get(transaction) }
      this.isLatestExclusive = entry.exclusive === true
      this.acks.note(entry)
      this.keep(update, entry)
      this.tabs?.update(update, entry)
    }
    this.options.events.changed()
  }

  /** Records that the plan was deleted on the server. */
  markDeleted(): void {
    this.local.markDeleted()
  }

  /** Disconnects immediately, after a refusal or an epoch change. */
  cut(): void {
    this.watch?.close()
    this.watch = null
    this.transport?.close()
    this.transport = null
  }

  /** Tells other tabs to switch to the next generation. */
  announceReplaced(): void {
    this.tabs?.replaced(this.generation + 1)
  }

  /** Waits for pending writes to the local store. */
  settle(): Promise<void> {
    return this.local.settle()
  }

  /** Frees everything but the database. */
  async close(): Promise<void> {
    this.cut()
    for (const event of LEAVING) globalThis.removeEventListener?.(event, this.flush)
    this.tabs?.close()
    this.doc.off('update', this.onUpdate)
    this.doc.off('afterTransaction', this.onTransaction)
    await this.local.settle()
    this.awareness.destroy()
    this.doc.destroy()
  }
}
