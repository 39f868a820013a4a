import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/refusals.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { diagnoseConnection } from '../../api/diagnoseConnection.ts'
import { ApiError, NetworkError } from '../../api/errors.ts'
import type { PlanFiles } from '../files/planFiles.ts'
import type { RejectionReason } from '../storage/rejectedRecord.ts'
import { RejectedEditStore } from './rejectedEditStore.ts'
import { ensureCreated, UNREACHABLE } from './sendCreations.ts'
import type { SocketConstructor } from '../transport/gatedSocket.ts'
import type { Idb } from '../storage/idb.ts'
import { announceKept } from '../record/lostStore.ts'
import type { HeldJournal, openJournal } from '../record/openJournal.ts'
import { createObservable, shallowEqual } from '../../lib/observable.ts'
import { DivergenceRecovery } from '../recovery/divergenceRecovery.ts'
import { Conflicts } from '../merge/conflicts.ts'
import type { MergeReport } from '../storage/mergeReport.ts'
import { isOutdated, restoreAccess, docForEditor } from './outdated.ts'
import { openPlanDatabase } from '../storage/rows.ts'
import { planChannelName } from '../storage/names.ts'
import type { OpenedPlan, OpenFailure, Owner, PlanSession, SyncState } from '../planSession.ts'
import { trackOpened } from './trackOpened.ts'
import { Replica } from './replica.ts'
import { INITIAL_SYNC_STATE } from '../status/saveStatus.ts'

/** Retry delay for a creation when no `online` event arrives. */
const CREATE_RETRY_MS = 5_000

/** A readable plan, before the record's code has loaded. */
export type PlanText = Pick<PlanSession, 'doc' | 'awareness' | 'access' | 'facts'> & {
  /** Opens the files, which the editor needs. Idempotent. */
  openFiles: (Files: typeof PlanFiles) => PlanFiles
  /** Opens the record and the files, which complete the session. Idempotent. */
  openRecord: (open: typeof openJournal, Files: typeof PlanFiles) => OpenedPlan['session']
}

/** `isHidden` keeps the user out of the plan's presence. */
type SessionOptions = { Socket?: SocketConstructor | undefined; isHidden?: boolean }

/** Owns a plan's current replica and the state that survives its replacement. */
export class SessionManager implements OpenedPlan {
  readonly text = createObservable<PlanText | null>(null)
  readonly session = createObservable<PlanSession | null>(null)
  readonly failure = createObservable<OpenFailure | null>(null, sameFailure)
  private readonly me: Owner
  private readonly plan: PlanId
  private readonly options: SessionOptions
  private readonly db: Idb
  private readonly facts = createObservable<SyncState>(INITIAL_SYNC_STATE, shallowEqual)
  private readonly access = createObservable<AccessMessage | null>(null, shallowEqual)
  /** The access that the server last gave. `access` withholds writing while the text shown is a retired replica's. */
  private granted: AccessMessage | null = null
  private isShownRetired = false
  private readonly rejectedEdits: RejectedEditStore
  private record: (HeldJournal & { conflicts: Conflicts; files: PlanFiles }) | null = null
  private files: PlanFiles | null = null
  /** Reports from before the record opened. They are also on disk. */
  private readonly earlyReports: MergeReport[] = []
  private shown: Pick<PlanSession, 'doc' | 'awareness'> | null = null
  private readonly recovery = new DivergenceRecovery()
  private readonly recordListeners = new Set<(seq: number, event?: unknown) => void>()
  private replica: Replica | null = null
  /**
   * The replica, once it is loaded and until it is retired. Only then is `granted` the access that its text was
   * synced under. At any other time a copy from before a restore would pass the epoch check, and be sent.
   */
  private connectable: Replica | null = null
  private refused: RefusalCode | null = null
  private retiring: Promise<void> | null = null
  private creating: ReturnType<typeof setTimeout> | null = null
  private stopTracking: () => void = () => undefined
  private closed = false
  private attempted = false
  private persistenceRequested = false

  constructor(me: Owner, plan: PlanId, options: SessionOptions = {}) {
    this.me = me
    this.plan = plan
    this.options = options
    this.db = openPlanDatabase(me.user.id, plan)
    this.rejectedEdits = new RejectedEditStore(this.db, () => this.replica, this.refreshCurrent)
    globalThis.addEventListener?.('beforeunload', this.warn)
    globalThis.addEventListener?.('online', this.connect)
    void this.start()
  }

  private readonly openFiles: PlanText['openFiles'] = (Files) => {
    if (this.files !== null) return this.files
    this.files = new Files(this.me.user.id, this.plan, this.facts)
    this.files.status.subscribe(this.refreshCurrent)
    if (this.closed) this.files.close()
    else if (this.shown !== null) this.files.watch(this.shown.doc)
    return this.files
  }

  readonly openRecord: PlanText['openRecord'] = (open, Files) => {
    if (this.record !== null || this.closed) return this.session
    const { plan, facts, access, onRecord } = this
    const held = open(this.me, plan, { plan, facts, access, onRecord })
    const files = this.openFiles(Files)
    this.record = { ...held, files, conflicts: new Conflicts(this.db, held.journal, this.writableDoc) }
    for (const report of this.earlyReports.splice(0)) this.takeReport(report)
    this.publishSession()
    return this.session
  }

  private takeReport(report: MergeReport): void {
    if (this.record === null) this.earlyReports.push(report)
    else this.record.conflicts.take(report)
  }

  private readonly onRecord: PlanSession['onRecord'] = (listener) => {
    this.recordListeners.add(listener)
    return () => this.recordListeners.delete(listener)
  }

  private readonly writableDoc = (): PlanSession['doc'] | null =>
    this.closed || this.access.get()?.mayWrite === false ? null : (this.replica?.doc ?? null)

  /** Loads a replica from the local store, then connects it. */
  private async start(): Promise<void> {
    const { user } = this.me
    const { Socket, isHidden } = this.options
    const replica = new Replica({
      plan: this.plan,
      user: user.id,
      db: this.db,
      channel: planChannelName(user.id, this.plan),
      ...(Socket === undefined ? {} : { Socket }),
      events: {
        changed: () => this.refresh(replica),
        refused: (code) => this.retire(replica, code, true),
        access: (access) => this.onAccess(replica, access),
        record: (seq, event) => this.recordListeners.forEach((listener) => listener(seq, event)),
        unreachable: () => void this.probe(),
        differs: () => {
          console.error('the text of this device is not the relay’s')
          if (this.recovery.begin()) this.retire(replica, 'diverged', false)
        },
        merged: (report) => this.takeReport(report),
        replaced: () => this.retire(replica, this.refused ?? 'conflict', true),
      },
    })
    if (isHidden) replica.awareness.setLocalState(null)
    this.replica = replica
    const { rows, meta, aside, report } = await replica.load()
    if (this.closed || this.replica !== replica) return
    this.connectable = replica
    this.rejectedEdits.load(aside)
    this.takeReport(report)
    this.setAccess(restoreAccess(meta.standing) ?? this.granted)
    // Cached state, until a connection corrects it.
    if (meta.gone === true) this.refused = 'not-found'
    // Rows of another epoch are rejected before they can be sent.
    if (rows.length > 0) this.show(replica)
    this.refresh(replica)
    this.connect()
  }

  /** Sends a pending creation, and keeps a copy from before a recovery in use if it can. */
  private async prepare(replica: Replica): ReturnType<typeof ensureCreated> {
    const answer = await ensureCreated(this.me, this.plan)
    const known = this.granted
    if (answer.kind !== 'created' || known === null || known.epoch === (this.me.epoch ?? known.epoch))
      return answer
    try {
      const { recoveredEpoch } = await import('./recoveredEpoch.ts')
      const epoch = await recoveredEpoch(this.me.user.id, this.plan, this.db)
      if (epoch !== null && this.connectable === replica) this.setAccess({ ...known, epoch })
      return answer
    } catch (cause) {
      if (!(cause instanceof NetworkError)) console.warn('comparing with the recovered text:', cause)
      return UNREACHABLE
    }
  }

  /** Connects to the relay, after sending a pending creation. */
  private readonly connect = (): void => {
    const replica = this.connectable
    if (this.creating !== null) clearTimeout(this.creating)
    this.creating = null
    if (replica === null) return
    this.prepare(replica).then(
      (answer) => {
        if (this.connectable !== replica) return
        if (answer.kind === 'created') replica.join()
        else if (answer.kind === 'refused') this.setRefused(answer.code)
        else this.creating = setTimeout(this.connect, CREATE_RETRY_MS)
        this.attempted = true
        this.refresh(replica)
      },
      (cause: unknown) => console.error('creating the plan:', cause),
    )
  }

  private show(replica: Replica): void {
    const doc = docForEditor(replica.doc, this.access.get())
    if (this.shown?.doc === doc) return
    this.shown = { doc, awareness: replica.awareness }
    this.failure.set(null)
    this.files?.watch(doc)
    this.publishSession()
    const { access, facts, openFiles, openRecord } = this
    this.text.set({ ...this.shown, access, facts, openFiles, openRecord })
    this.isShownRetired = false
    this.setAccess(this.granted)
    this.stopTracking()
    this.stopTracking = trackOpened(this.me.user.id, this.plan, doc, this.access)
  }

  private setAccess(granted: AccessMessage | null): void {
    this.granted = granted
    this.access.set(granted !== null && this.isShownRetired ? { ...granted, mayWrite: false } : granted)
  }

  private publishSession(): void {
    if (this.shown === null || this.record === null) return
    const { doc, awareness } = this.shown
    const { journal, conflicts, files } = this.record
    this.session.set({
      plan: this.plan,
      doc,
      body: doc.getXmlFragment(BODY),
      front: doc.getMap(FRONT),
      awareness,
      facts: this.facts,
      access: this.access,
      journal,
      files,
      conflicts: journal.conflicts,
      decideConflict: conflicts.decide,
      mergeSummary: conflicts.summary,
      dismissMergeSummary: conflicts.dismissSummary,
      rejectedEdits: this.rejectedEdits.list,
      resynced: this.recovery.shown,
      dismissResync: this.recovery.close,
      applyRejected: async (...edit) =>
        this.writableDoc() === null ? 'missing' : this.rejectedEdits.apply(...edit),
      dropRejected: (id) => this.rejectedEdits.drop(id),
      onRecord: this.onRecord,
      close: () => this.close(),
    })
  }

  private readonly refreshCurrent = (): void => {
    if (this.replica !== null && !this.closed) this.refresh(this.replica)
  }

  /** Recomputes the sync state. */
  private refresh(replica: Replica): void {
    if (replica !== this.replica) return
    const connected = replica.connected()
    if (connected) {
      this.refused = null
      this.show(replica)
      if (!this.facts.get().connected) void this.rejectedEdits.refresh()
    }
    const uploads = this.files?.status.get()
    const pendingPlaces =
      replica.acks.pendingPlaces() + (uploads?.pending ?? 0) + this.rejectedEdits.unmerged()
    if (!connected && pendingPlaces > 0) this.requestPersistence()
    this.facts.set({
      connected,
      connecting: !this.attempted || replica.connecting(),
      pendingPlaces,
      storedLocally: replica.store.stored && uploads?.writing !== true,
      localStoreBroken: replica.store.broken || uploads?.volatile === true,
      refused: this.refused,
    })
  }

  /** Requests persistent storage once, since unsynced work may stay for weeks. */
  private requestPersistence(): void {
    if (this.persistenceRequested) return
    this.persistenceRequested = true
    globalThis.navigator?.storage?.persist?.().catch((cause: unknown) => console.warn('persist:', cause))
  }

  private setRefused(code: RefusalCode | null): void {
    this.refused = code
    if (this.shown === null) this.failure.set(code === null ? null : new ApiError(code))
    else if (code === 'not-found') this.replica?.markDeleted()
  }

  private onAccess(replica: Replica, access: AccessMessage): boolean {
    if (replica !== this.replica) return false
    // Another user signed in, so this document's owner is signed out (RULES L2).
    if (access.user !== this.me.user.id) {
      this.setRefused('signed-out')
      this.refresh(replica)
      return false
    }
    const known = this.granted
    this.setAccess(access)
    if (known !== null && known.epoch !== access.epoch) {
      this.recovery.shown.set('restored')
      this.retire(replica, 'restored', false)
      return false
    }
    if (!isOutdated(access) || this.shown?.doc !== replica.doc) return true
    // Switch the editor to a mirror before the next connection delivers content of a newer schema.
    this.show(replica)
    return false
  }

  /** Saves a replica's unacknowledged work as rejected (all of it unless `baseHolds`) and reopens the plan. */
  private retire(replica: Replica, reason: RejectionReason, baseHolds: boolean): void {
    if (replica !== this.replica || this.retiring !== null || this.closed) return
    // Read-only until the next text is shown: further typing would go into a discarded document.
    this.isShownRetired = true
    this.setAccess(this.granted)
    this.connectable = null
    replica.cut()
    this.retiring = this.rejectedEdits
      .take(replica, reason, baseHolds)
      .catch((cause: unknown) => console.error('setting aside:', cause))
      .then(async () => {
        this.retiring = null
        if (this.closed) return
        replica.announceReplaced()
        await this.start()
        await replica.close()
      })
  }

  /** After repeated failures, uses HTTP to distinguish a network error from a refusal. */
  private async probe(): Promise<void> {
    const why = await diagnoseConnection(this.plan, this.me.user.id)
    if (why === null) this.setRefused(null)
    else if (why instanceof ApiError) this.setRefused(why.code)
    else {
      // A stopping server reports a fault. Once it is unreachable, that is no longer a refusal.
      if (this.refused === 'server-fault') this.setRefused(null)
      if (this.shown === null) this.failure.set(why)
    }
    if (this.replica !== null) this.refresh(this.replica)
  }

  private readonly warn = (event: BeforeUnloadEvent): void => {
    const { pendingPlaces, storedLocally } = this.facts.get()
    if (pendingPlaces > 0 || !storedLocally) event.preventDefault()
  }

  async close(): Promise<void> {
    if (this.closed) return
    this.closed = true
    this.connectable = null
    globalThis.removeEventListener?.('beforeunload', this.warn)
    globalThis.removeEventListener?.('online', this.connect)
    if (this.creating !== null) clearTimeout(this.creating)
    this.stopTracking()
    this.rejectedEdits.close()
    this.files?.close()
    await this.retiring
    await this.replica?.close()
    await this.record?.close()
    this.db.close()
    // The plan's own banner is gone now, or was never seen if the plan synced in the background.
    if (this.recovery.shown.get() === 'restored') announceKept()
  }
}

const sameFailure = (a: OpenFailure | null, b: OpenFailure | null): boolean =>
  a?.name === b?.name && a?.message === b?.message
