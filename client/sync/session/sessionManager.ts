import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { BODY, FRONT, SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { diagnoseConnection } from '../../api/diagnoseConnection.ts'
import { ResponseError, StorageError } from '../../api/errors.ts'
import { createObservable, shallowEqual } from '../../lib/observable.ts'
import { warnOnLeave } from '../../lib/warnOnLeave.ts'
import type { PlanFiles } from '../files/planFiles.ts'
import type { Conflicts } from '../merge/conflicts.ts'
import type { OpenedPlan, OpenFailure, CopyOwner, PlanSession, SyncState } from '../planSession.ts'
import { announceKept } from '../record/lostStore.ts'
import type { HeldJournal, openJournal } from '../record/openJournal.ts'
import { DivergenceRecovery } from '../recovery/divergenceRecovery.ts'
import { INITIAL_SYNC_STATE } from '../status/saveStatus.ts'
import type { MergeReport } from '../storage/mergeReport.ts'
import { openPlanDatabase } from '../storage/rows.ts'
import type { SocketConstructor } from '../transport/gatedSocket.ts'
import { docForEditor, isOutdated, restoreAccess } from './outdated.ts'
import { prepareToJoin } from './prepareToJoin.ts'
import { SetAsideStore } from './setAsideStore.ts'
import { Replica, type ReplicaOptions } from './replica.ts'
import { isBlocked, liveReplica, openReplica, SessionMachine } from './sessionMachine.ts'
import { trackOpened } from './trackOpened.ts'

/** Retry delay for a creation when no `online` event arrives. */
const CREATE_RETRY_MS = 5_000

/** The code that the first load leaves out. */
type RecordCode = {
  openJournal: typeof openJournal
  PlanFiles: typeof PlanFiles
  Conflicts: typeof Conflicts
}

/** A readable plan, before the record's code has loaded. */
export type TextSession = Pick<PlanSession, 'doc' | 'awareness' | 'access' | 'facts'> & {
  /** Opens the files, which the editor needs. Idempotent. */
  openFiles: (Files: typeof PlanFiles) => PlanFiles
  /** Opens the record and the files, which complete the session. Idempotent. */
  openRecord: (code: RecordCode) => OpenedPlan['session']
}

/** `isHidden` keeps the user out of the plan's presence. */
export type SessionOptions = { Socket?: SocketConstructor | undefined; isHidden?: boolean }

/** An open plan as its page sees it: the text, the access and the sync state, across replacements of its replica. */
export class SessionManager implements OpenedPlan {
  readonly text = createObservable<TextSession | null>(null)
  readonly session = createObservable<PlanSession | null>(null)
  readonly failure = createObservable<OpenFailure | null>(null, sameFailure)
  /** Whether closing now would lose nothing: all work is on the disk or on the server. */
  readonly isStored = createObservable(true)
  private readonly me: CopyOwner
  private readonly plan: PlanId
  private readonly options: SessionOptions
  private readonly machine: SessionMachine
  private readonly facts = createObservable<SyncState>(INITIAL_SYNC_STATE, shallowEqual)
  private readonly access = createObservable<AccessMessage | null>(null, shallowEqual)
  /** The access that the server last gave. `access` allows writing only in the state `open`. */
  private granted: AccessMessage | null = null
  private readonly setAsideEdits: SetAsideStore
  private record: (HeldJournal & { conflicts: Conflicts; files: PlanFiles }) | null = null
  private files: PlanFiles | null = null
  private shown: Pick<PlanSession, 'doc' | 'awareness'> | null = null
  private readonly recovery = new DivergenceRecovery()
  private readonly recordListeners = new Set<(seq: number, event?: unknown) => void>()
  private refused: RefusalCode | null = null
  private creating: ReturnType<typeof setTimeout> | undefined
  private stopTracking: () => void = () => undefined
  private readonly stopWarning = warnOnLeave(
    (isPlanned) => (!isPlanned && this.facts.get().pendingPlaces > 0) || !this.isStored.get(),
  )
  private attempted = false
  private persistenceRequested = false

  constructor(me: CopyOwner, plan: PlanId, options: SessionOptions = {}) {
    this.me = me
    this.plan = plan
    this.options = options
    const db = openPlanDatabase(me.user.id, plan)
    this.setAsideEdits = new SetAsideStore(db, () => openReplica(this.machine.state), this.refresh)
    this.machine = new SessionMachine(db, this.setAsideEdits, {
      createReplica: (loaded) => this.createReplica(loaded),
      entered: () => this.onState(),
      storeChanged: this.refresh,
    })
    globalThis.addEventListener?.('online', this.connect)
    this.machine.start()
  }

  readonly workWithoutStorage = (): void => this.machine.workWithoutStorage()

  private readonly openFiles: TextSession['openFiles'] = (Files) => {
    if (this.files !== null) return this.files
    this.files = new Files(this.me.user.id, this.plan, this.facts)
    this.files.status.subscribe(this.refresh)
    if (this.machine.state.kind === 'closed') this.files.close()
    else if (this.shown !== null) this.files.watch(this.shown.doc)
    return this.files
  }

  readonly openRecord: TextSession['openRecord'] = (code) => {
    if (this.record !== null || this.machine.state.kind === 'closed') return this.session
    const { plan, facts, access, onRecord } = this
    const held = code.openJournal(this.me, plan, { plan, facts, access, onRecord })
    const conflicts = new code.Conflicts(held.journal, this.writableDoc, this.updateReport)
    this.record = { ...held, files: this.openFiles(code.PlanFiles), conflicts }
    held.journal.stored.subscribe(this.refresh)
    held.journal.drafts.isVolatile.subscribe(this.refresh)
    const replica = liveReplica(this.machine.state)
    if (replica !== null) conflicts.take(replica.copy.report)
    this.publishSession()
    return this.session
  }

  private readonly updateReport = (change: (report: MergeReport) => MergeReport): void => {
    const replica = liveReplica(this.machine.state)
    replica?.saveReport(change(replica.copy.report))
  }

  private readonly onRecord: PlanSession['onRecord'] = (listener) => {
    this.recordListeners.add(listener)
    return () => this.recordListeners.delete(listener)
  }

  private readonly writableDoc = (): PlanSession['doc'] | null =>
    this.access.get()?.mayWrite === false ? null : (openReplica(this.machine.state)?.doc ?? null)

  private createReplica(loaded: Pick<ReplicaOptions, 'copy' | 'store'>): Replica {
    const { machine, recovery } = this
    const replica = new Replica({
      ...loaded,
      plan: this.plan,
      user: this.me.user.id,
      Socket: this.options.Socket,
      events: {
        changed: this.refresh,
        refused: (code) => machine.setAside(code),
        access: (access) => this.onAccess(replica, access),
        record: (seq, event) => this.recordListeners.forEach((listener) => listener(seq, event)),
        unreachable: () => void this.probe(),
        differs: () => {
          console.error('the text of this device is not the relay’s')
          if (recovery.begin()) machine.setAside('diverged')
        },
        merged: (report) => this.record?.conflicts.take(report),
        settingAside: (reason) => machine.setAside(reason, { isAnnounced: true }),
        setAsideChanged: () => void this.setAsideEdits.reload(),
      },
    })
    if (this.options.isHidden) replica.awareness.setLocalState(null)
    this.granted = restoreAccess(replica.copy.meta.standing) ?? this.granted
    // The cached state holds until a connection corrects it.
    if (replica.copy.meta.gone === true) this.refused = 'not-found'
    return replica
  }

  private onState(): void {
    const { state } = this.machine
    if (state.kind === 'settingAside' && state.reason === 'restored') this.recovery.shown.set('restored')
    if (this.shown === null) this.failure.set(state.kind === 'unreadable' ? new StorageError() : null)
    // The new text goes first, so that the old one never becomes editable again.
    if (state.kind === 'open') this.show(state.replica)
    this.publishAccess()
    this.setAsideEdits.watch(openReplica(state)?.doc ?? null)
    const replica = liveReplica(state)
    if (replica !== null) this.record?.conflicts.take(replica.copy.report)
    this.refresh()
    if (replica?.connected() !== true) this.connect()
  }

  /** Connects to the relay, after sending a pending creation. */
  private readonly connect = (): void => {
    clearTimeout(this.creating)
    const replica = liveReplica(this.machine.state)
    if (replica === null) return
    prepareToJoin(this.me, this.plan, replica).then(
      (answer) => {
        if (replica.isStopped()) return
        clearTimeout(this.creating)
        if (answer.kind === 'created') replica.join()
        else if (answer.kind === 'refused') this.setRefused(answer.code)
        else this.creating = setTimeout(this.connect, CREATE_RETRY_MS)
        this.attempted = true
        this.refresh()
      },
      (cause: unknown) => console.error('creating the plan:', cause),
    )
  }

  private show(replica: Replica): void {
    const doc = docForEditor(replica.doc, this.granted)
    if (this.shown?.doc === doc) return
    this.shown = { doc, awareness: replica.awareness }
    this.files?.watch(doc)
    this.publishSession()
    const { access, facts, openFiles, openRecord } = this
    this.text.set({ ...this.shown, access, facts, openFiles, openRecord })
    this.publishAccess()
    this.stopTracking()
    this.stopTracking = trackOpened(this.me.user.id, this.plan, doc, this.access)
  }

  private publishAccess(): void {
    const { granted, shown } = this
    // A plan that was created offline has no access yet, and its page then goes by the user's role.
    const unknown = { user: this.me.user.id, epoch: '', role: '', stage: 'draft', schema: SCHEMA_VERSION }
    const isFrozen = shown !== null && this.machine.state.kind !== 'open'
    this.access.set(isFrozen ? { ...(granted ?? unknown), mayWrite: false } : granted)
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
      setAsideEdits: this.setAsideEdits.list,
      resynced: this.recovery.shown,
      dismissResync: this.recovery.close,
      applySetAside: async (...edit) =>
        this.writableDoc() === null ? 'missing' : this.setAsideEdits.apply(...edit),
      dropSetAside: (id) => this.setAsideEdits.drop(id),
      workWithoutStorage: this.workWithoutStorage,
      onRecord: this.onRecord,
      close: () => this.close(),
    })
  }

  /** Recomputes the sync state. */
  private readonly refresh = (): void => {
    const { state, isInMemory } = this.machine
    if (state.kind === 'closed') return
    if (state.kind === 'fetching' && state.replica.connected()) return this.machine.fetched()
    const replica = 'replica' in state ? state.replica : null
    const connected = replica?.connected() ?? false
    const [before, uploads, store] = [this.facts.get(), this.files?.status.get(), replica?.storeState()]
    const edits = replica?.acks.pendingPlaces() ?? 0
    const pendingPlaces = edits + (uploads?.pending ?? 0) + this.setAsideEdits.pending()
    const storedLocally =
      store?.stored !== false && uploads?.writing !== true && this.setAsideEdits.isStored()
    if (connected) this.refused = null
    else if (pendingPlaces > 0) this.requestPersistence()
    this.facts.set({
      connected,
      connecting:
        state.kind === 'loading' ||
        (!isBlocked(state) && (!this.attempted || replica?.connecting() === true)),
      pendingPlaces,
      storedLocally,
      localStoreBroken:
        isInMemory || isBlocked(state) || store?.broken === true || uploads?.volatile === true,
      storage: isInMemory ? 'memory' : isBlocked(state) ? 'blocked' : 'disk',
      refused: this.refused,
    })
    if (connected && !before.connected) void this.setAsideEdits.refresh()
    else if (connected && edits === 0 && before.pendingPlaces > 0) this.setAsideEdits.refreshSoon()
    const journal = this.record?.journal
    const isVolatile =
      uploads?.volatile === true ||
      journal?.stored.get() === false ||
      journal?.drafts.isVolatile.get() === true
    this.isStored.set(this.facts.get().storedLocally && !isVolatile)
  }

  /** Requests persistent storage once, since unsynced work may stay for weeks. */
  private requestPersistence(): void {
    if (this.persistenceRequested) return
    this.persistenceRequested = true
    globalThis.navigator?.storage?.persist?.().catch((cause: unknown) => console.warn('persist:', cause))
  }

  private setRefused(code: RefusalCode | null): void {
    this.refused = code
    if (this.shown === null) this.failure.set(code === null ? null : new ResponseError(code))
    else if (code === 'not-found') liveReplica(this.machine.state)?.saveMeta({ gone: true })
  }

  private onAccess(replica: Replica, access: AccessMessage): boolean {
    // Another user signed in, so this document's owner is signed out (RULES L2).
    if (access.user !== this.me.user.id) {
      this.setRefused('signed-out')
      this.refresh()
      return false
    }
    this.granted = access
    if (access.epoch !== (replica.copy.epoch ?? access.epoch)) {
      this.machine.setAside('restored')
      return false
    }
    this.publishAccess()
    if (!isOutdated(access) || this.shown?.doc !== replica.doc) return true
    // Switch the editor to a mirror before the next connection delivers content of a newer schema.
    this.show(replica)
    return false
  }

  /** After repeated failures, uses HTTP to distinguish a network error from a refusal. */
  private async probe(): Promise<void> {
    const why = await diagnoseConnection(this.plan, this.me.user.id)
    if (liveReplica(this.machine.state) === null) return
    if (why === null) this.setRefused(null)
    else if (why instanceof ResponseError) this.setRefused(why.code)
    else {
      // A stopping server reports a fault. Once it is unreachable, that is no longer a refusal.
      if (this.refused === 'server-fault') this.setRefused(null)
      if (this.shown === null) this.failure.set(why)
    }
    this.refresh()
  }

  async close(): Promise<void> {
    if (this.machine.state.kind === 'closed') return
    this.stopWarning()
    globalThis.removeEventListener?.('online', this.connect)
    clearTimeout(this.creating)
    this.stopTracking()
    this.setAsideEdits.watch(null)
    this.files?.close()
    await this.machine.close()
    await this.record?.close()
    // The plan's own banner is gone now, or was never seen if the plan synced in the background.
    if (this.recovery.shown.get() === 'restored') announceKept()
  }
}

const sameFailure = (a: OpenFailure | null, b: OpenFailure | null): boolean =>
  a?.name === b?.name && a?.message === b?.message
