/**
 * A Y.Doc with a fresh client id, made from a loaded copy and connected to its store, other tabs and the relay. It is
 * replaced when the copy is set aside (sessionMachine.ts).
 *
 * 1. Every update of the document has a row in the copy.
 * 2. The ack tracker sees each change before the transport, because its listener is registered first.
 * 3. Without a store the replica ignores other tabs, and syncs like a device of its own.
 */
import { uint32 } from 'lib0/random'
import * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { EXCLUSIVE } from '#shared/text/exclusive.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { newId } from '../../lib/newId.ts'
import { shallowEqual } from '../../lib/observable.ts'
import { loadEngine } from '../merge/loadEngine.ts'
import { CHOSEN, FOLLOWS_TEXT, MERGED } from '../merge/origins.ts'
import { DivergenceDetector } from '../recovery/divergenceDetector.ts'
import type { LocalCopy } from '../storage/localCopy.ts'
import type { LocalStore } from '../storage/localStore.ts'
import { type MergeReport, joinReports } from '../storage/mergeReport.ts'
import { planChannelName } from '../storage/names.ts'
import type { SetAsideReason } from '../storage/setAsideRecord.ts'
import {
  isPendingRow,
  type CopyMeta,
  settledRow,
  SNAPSHOT,
  type UpdateRow,
  updatesInOrder,
} from '../storage/rows.ts'
import type { StoreState } from '../storage/writeQueue.ts'
import { AckTracker } from '../transport/ackTracker.ts'
import { connectRelay } from '../transport/connect.ts'
import type { SocketConstructor } from '../transport/gatedSocket.ts'
import { type TabChange, TabChannel } from '../transport/tabChannel.ts'
import type { Fetched, Received, Transport, TransportEvents } from '../transport/transport.ts'
import { applyRemote } from '../yjs/applyUpdate.ts'
import { changedBlockIds, changesStructure } from '../yjs/changedBlocks.ts'
import { changesFigure } from '../yjs/structStore.ts'
import { contains, docOf } from '../yjs/updates.ts'
import { Presence } from './presence.ts'

/** Only `changed` fires after `stop`. */
export type ReplicaEvents = Pick<TransportEvents, 'changed' | 'access' | 'record' | 'unreachable'> & {
  refused: (code: RefusalCode) => void
  /** The text differs from the relay's after a full sync. */
  differs: () => void
  /** This tab or another merged the backlog with colleagues' edits. */
  merged: (report: MergeReport) => void
  /** Another tab is setting the copy aside. */
  settingAside: (reason: SetAsideReason) => void
  setAsideChanged: () => void
}

export type ReplicaOptions = {
  plan: PlanId
  user: UserId
  copy: LocalCopy
  store: LocalStore | null
  events: ReplicaEvents
  Socket?: SocketConstructor | undefined
}

/** No script runs while the browser asks whether to leave, so writes must have started before that. */
const LEAVING = ['beforeunload', 'pagehide'] as const

/** The origin of rows from the store or another tab. The transport sends them like this tab's own. */
const FROM_DEVICE = Symbol('from this device')

export class Replica {
  readonly doc = docOf()
  readonly awareness = new Presence(this.doc)
  readonly acks = new AckTracker()
  readonly copy: LocalCopy
  readonly store: LocalStore | null
  readonly tabs: TabChannel | null
  /** Yjs changes a document's client id if a remote transaction writes under it, so repairs have their own. */
  readonly repairClient = uint32()
  /** As the relay last said. */
  mayWrite = true
  private readonly options: ReplicaOptions
  private readonly changes = new WeakMap<Y.Transaction, Pick<UpdateRow, 'places' | 'exclusive'>>()
  private relay: { transport: Transport; watch: DivergenceDetector } | 'unjoined' | 'stopped' = 'unjoined'
  private readonly keyPrefix = newId()
  private keyCount = 0
  private isLatestExclusive = false
  /** An editor with an older schema may drop unknown content. */
  private isSameSchema = true

  constructor(options: ReplicaOptions) {
    const { plan, user, copy, store } = options
    this.options = options
    this.copy = copy
    this.store = store
    const rows = copy.rows()
    applyRemote(this.doc, updatesInOrder(rows), FROM_DEVICE)
    for (const row of rows) if (row.pending) this.acks.note(row)
    this.doc.on('afterTransaction', this.onTransaction)
    this.doc.on('update', this.onUpdate)
    const tabEvents = { changed: this.onTabChange, otherCopy: () => store?.verify() }
    this.tabs = store && new TabChannel(planChannelName(user, plan), this.doc, copy, tabEvents)
    for (const event of LEAVING) globalThis.addEventListener?.(event, this.flush)
  }

  private get transport(): Transport | undefined {
    return typeof this.relay === 'string' ? undefined : this.relay.transport
  }

  /** Connects to the relay, once. */
  join(): void {
    if (this.relay !== 'unjoined') return
    const { plan, user, events, Socket } = this.options
    const transport = connectRelay({
      plan,
      user,
      doc: this.doc,
      awareness: this.awareness,
      acks: this.acks,
      whenStored: () => this.whenStored(),
      receive: (fetched) => this.receive(fetched),
      isExclusive: () => this.isLatestExclusive,
      ...(Socket === undefined ? {} : { Socket }),
      events: {
        ...events,
        acked: (keys) => {
          if (keys.length === 0) return
          this.acknowledge(keys)
          this.tabs?.tell({ kind: 'acknowledged', keys })
          events.changed()
        },
        access: (access) => this.onAccess(access),
        digest: (digest) => void watch.answered(digest),
      },
    })
    const watch = new DivergenceDetector({
      doc: this.doc,
      isSettled: () => this.connected() && !this.acks.isBehind() && this.isSameSchema,
      ask: transport.askDigest,
      resync: transport.resync,
      differs: events.differs,
    })
    this.relay = { transport, watch }
  }

  isEmpty(): boolean {
    return this.doc.store.clients.size === 0
  }

  connected(): boolean {
    return this.transport?.connected() ?? false
  }

  connecting(): boolean {
    return this.transport?.connecting() ?? false
  }

  storeState(): StoreState {
    return this.store?.state ?? { stored: this.acks.pendingPlaces() === 0, broken: true }
  }

  whenStored(): Promise<void> {
    return this.store?.whenStored() ?? Promise.resolve()
  }

  /** Changes what is kept for an offline start. */
  saveMeta(change: Partial<CopyMeta>): void {
    const [before, meta] = [this.copy.meta, { ...this.copy.meta, ...change }]
    if (shallowEqual(before.standing, meta.standing) && Boolean(before.gone) === Boolean(meta.gone)) return
    this.copy.meta = meta
    this.store?.save()
  }

  saveReport(report: MergeReport): void {
    if (report === this.copy.report) return
    this.copy.report = report
    this.store?.save()
  }

  /** Adds those rows of another tab that the document lacks. */
  takeRows(rows: readonly UpdateRow[], { isStored = false } = {}): void {
    const state = Y.snapshot(this.doc)
    const added = rows.filter(({ key, update }) => !this.copy.has(key) && !contains(state, update))
    if (added.length === 0) return
    this.keep(added, isStored)
    // The relay needs no echo of what it has acknowledged.
    const origin = added.some(isPendingRow) ? FROM_DEVICE : (this.transport?.origin ?? FROM_DEVICE)
    this.applyKept(added, origin)
  }

  /** Applies the relay's updates as they are. Only for a document without a backlog to merge. */
  applyFetched({ updates }: Fetched): Received {
    const origin = this.transport?.origin
    if (origin === undefined) return 'withheld'
    // A live update can arrive before those that it builds on. Applied alone, it would delete and not insert.
    applyRemote(this.doc, updates, origin)
    return 'applied'
  }

  /** Applies the relay's updates and the repair in one transaction, so that the editor never sees the unrepaired text. */
  applyMerge(rows: readonly UpdateRow[], report: MergeReport): void {
    this.saveReport(report)
    this.keep(rows)
    this.tabs?.tell({ kind: 'rows', rows: this.isSameSchema ? rows : [], report })
    this.applyKept(rows, MERGED)
    this.options.events.merged(report)
  }

  /** Disconnects from the relay and the other tabs for good. Edits are still recorded in the copy. */
  stop(): void {
    const { relay } = this
    this.relay = 'stopped'
    this.tabs?.close()
    if (typeof relay === 'string') return
    relay.watch.close()
    relay.transport.close()
  }

  isStopped(): boolean {
    return this.relay === 'stopped'
  }

  /** Frees everything but the database. */
  async close(): Promise<void> {
    this.stop()
    this.doc.off('update', this.onUpdate)
    this.doc.off('afterTransaction', this.onTransaction)
    await this.store?.settle()
    for (const event of LEAVING) globalThis.removeEventListener?.(event, this.flush)
    this.store?.stop()
    this.awareness.destroy()
    this.doc.destroy()
  }

  private onAccess(access: AccessMessage): boolean {
    this.isSameSchema = access.schema === SCHEMA_VERSION
    this.mayWrite = access.mayWrite
    if (!this.options.events.access(access)) return false
    this.saveMeta({ standing: access, gone: false })
    this.store?.compact()
    return true
  }

  private async receive(fetched: Fetched): Promise<Received> {
    const hasBacklog = (): boolean => this.acks.pendingPlaces() > 0
    const hasOthersBacklog = !hasBacklog() && !this.isEmpty() && (await this.store?.hasUnknownEdits())
    if (!hasBacklog() && !hasOthersBacklog) return this.applyFetched(fetched)
    const { plan, user, events } = this.options
    const { mergeInTurn, sendConflicts } = await loadEngine()
    const outcome = await mergeInTurn(this, fetched)
    if (outcome === 'failed') {
      if (!this.isStopped()) events.refused('conflict')
      return 'withheld'
    }
    if (this.copy.report.events.length > 0) await this.whenStored()
    if (this.storeState().broken && !this.isStopped()) await sendConflicts(user, plan, this.copy.report)
    return outcome
  }

  private readonly onTabChange = (change: TabChange): void => {
    const { events } = this.options
    if (change.kind === 'settingAside') events.settingAside(change.reason)
    else if (change.kind === 'setAsideChanged') events.setAsideChanged()
    else if (change.kind === 'acknowledged') this.acknowledge(change.keys)
    else {
      if (change.report) this.saveReport(joinReports(change.report, this.copy.report))
      this.takeRows(change.rows)
      if (change.report) events.merged(this.copy.report)
    }
    events.changed()
  }

  /** Each tab marks the stored rows itself, since it may have written one after another tab marked it. */
  private acknowledge(keys: readonly string[]): void {
    this.acks.clear(keys)
    this.copy.acknowledge(keys)
    this.store?.acknowledge(keys)
  }

  private readonly flush = (): void => this.store?.leave()

  /** Keys ascend, so that the store can acknowledge a run of keystrokes as one range. */
  private nextKey(): string {
    this.keyCount += 1
    return `${this.keyPrefix}.${String(this.keyCount).padStart(9, '0')}`
  }

  private keep(rows: readonly UpdateRow[], isStored = false): void {
    const pending = rows.filter(isPendingRow)
    for (const row of rows) this.copy.add(row)
    for (const row of pending) this.acks.note(row)
    if (pending.length > 0) this.isLatestExclusive = pending.length > 1 || pending[0]?.exclusive === true
    if (!isStored) this.store?.append(rows)
  }

  private applyKept(rows: readonly UpdateRow[], origin: unknown): void {
    this.doc.once('beforeTransaction', ({ meta }) => meta.set(FROM_DEVICE, true))
    applyRemote(this.doc, updatesInOrder(rows), origin)
  }

  private readonly onTransaction = (transaction: Y.Transaction): void => {
    const origin: unknown = transaction.origin
    const isOwn = !transaction.meta.has(FROM_DEVICE) && (origin === null || origin !== this.transport?.origin)
    if (!isOwn || transaction.changed.size === 0) return
    const isDecision = origin === CHOSEN || transaction.meta.has(EXCLUSIVE)
    const exclusive = isDecision || changesStructure(transaction) || changesFigure(transaction)
    const places = origin === FOLLOWS_TEXT ? [] : changedBlockIds(transaction)
    this.changes.set(transaction, { places, exclusive })
  }

  private readonly onUpdate = (
    update: Uint8Array,
    origin: unknown,
    doc: Y.Doc,
    transaction: Y.Transaction,
  ): void => {
    if (!transaction.meta.has(FROM_DEVICE)) {
      const isRelays = this.transport !== undefined && origin === this.transport.origin
      const next = { client: doc.clientID, clock: transaction.afterState.get(doc.clientID) ?? 0 }
      const own = { places: [], next, sent: this.connected(), ...this.changes.get(transaction) }
      // What fills an empty document is the relay's collected state.
      const row = isRelays
        ? settledRow(update, transaction.beforeState.size === 0 ? SNAPSHOT : '')
        : { key: this.nextKey(), update, pending: true, ...own }
      this.keep([row])
      if (!isRelays || this.isSameSchema) this.tabs?.tell({ kind: 'rows', rows: [row] })
    }
    this.options.events.changed()
  }
}
