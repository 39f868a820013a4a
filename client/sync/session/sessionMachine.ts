import { backoff } from '../../lib/backoff.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { loadEngine } from '../merge/loadEngine.ts'
import { hasIndexedDb, type Idb } from '../storage/idb.ts'
import { LocalCopy } from '../storage/localCopy.ts'
import { LocalStore } from '../storage/localStore.ts'
import type { SetAsideReason } from '../storage/setAsideRecord.ts'
import type { SetAsideStore } from './setAsideStore.ts'
import type { Replica, ReplicaOptions } from './replica.ts'

/**
 * Where an open plan is in the life of its copy.
 *
 * | from | event | to |
 * |---|---|---|
 * | loading | the store has a text, or has none | open, or fetching |
 * | loading | the store fails | unreadable |
 * | unreadable | a retry succeeds, or the user goes on without storage | open or fetching |
 * | fetching | the first sync is done | open |
 * | fetching, open | a refusal, a restore, a divergence, or another tab's word of one | settingAside |
 * | settingAside | the work is stored, or the user goes on without storage | loading |
 * | any | the plan is closed | closed |
 */
export type SessionState =
  | { kind: 'loading' }
  | { kind: 'unreadable' }
  /** The copy is empty. Editing it would duplicate the initial content on merge, so it is not shown. */
  | { kind: 'fetching'; replica: Replica }
  | { kind: 'open'; replica: Replica }
  /** The replica is stopped. `isBlocked` once the store has failed to take its work. */
  | { kind: 'settingAside'; replica: Replica; reason: SetAsideReason; isBlocked: boolean }
  | { kind: 'closed' }

/** The replica that may connect to the relay. */
export const liveReplica = (state: SessionState): Replica | null =>
  state.kind === 'fetching' || state.kind === 'open' ? state.replica : null

/** The replica whose text is shown and will be kept. In every other state the text is read-only. */
export const openReplica = (state: SessionState): Replica | null =>
  state.kind === 'open' ? state.replica : null

/** Whether the session cannot go on until the store works, or the user does without it. */
export const isBlocked = (state: SessionState): boolean =>
  state.kind === 'unreadable' || (state.kind === 'settingAside' && state.isBlocked)

/** Bounds of the backoff while the store fails. */
const MIN_RETRY_MS = 1_000
const MAX_RETRY_MS = 10_000

type Host = {
  createReplica: (loaded: Pick<ReplicaOptions, 'copy' | 'store'>) => Replica
  /** `state` has changed. Not called for `closed`. */
  entered: () => void
  storeChanged: () => void
}

/** Makes the transitions of `SessionState`. */
export class SessionMachine {
  state: SessionState = { kind: 'loading' }
  /** Whether the replicas have no store, because the browser has none or the user chose to go on without it. */
  isInMemory = !hasIndexedDb()
  private readonly db: Idb
  private readonly aside: SetAsideStore
  private readonly host: Host
  /** The load or the setting aside that is under way. It makes no transition once it is cancelled. */
  private task = { controller: new AbortController(), done: Promise.resolve() }

  constructor(db: Idb, aside: SetAsideStore, host: Host) {
    this.db = db
    this.aside = aside
    this.host = host
  }

  start(): void {
    this.run(async (signal) => {
      if (!this.isInMemory) return this.load(signal)
      // The caller subscribes first.
      await Promise.resolve()
      if (!signal.aborted) this.begin(new LocalCopy({ generation: 1, standing: null }), null)
    })
  }

  /** The first sync has filled an empty copy. */
  fetched(): void {
    if (this.state.kind === 'fetching') this.enter({ ...this.state, kind: 'open' })
  }

  /** Stops the replica, keeps its unacknowledged work (after a reset, all of it) and opens the plan again. */
  setAside(reason: SetAsideReason, { isAnnounced = false } = {}): void {
    const replica = liveReplica(this.state)
    if (replica === null) return
    if (!isAnnounced) replica.tabs?.tell({ kind: 'settingAside', reason })
    replica.stop()
    this.beginSettingAside(replica, reason)
  }

  workWithoutStorage(): void {
    const { state } = this
    if (!isBlocked(state)) return
    this.isInMemory = true
    if (state.kind === 'settingAside') this.beginSettingAside(state.replica, state.reason)
    else this.start()
  }

  async close(): Promise<void> {
    const { state, task } = this
    this.state = { kind: 'closed' }
    task.controller.abort()
    // Work that is being set aside still reaches the store.
    if (state.kind === 'settingAside') await withTimeout(task.done, undefined)
    if ('replica' in state) await state.replica.close()
    this.db.close()
  }

  private enter(state: SessionState): void {
    this.state = state
    this.host.entered()
  }

  /** Cancels the current task, and repeats `attempt` until it does not throw. */
  private run(attempt: (signal: AbortSignal) => Promise<void>): void {
    this.task.controller.abort()
    const controller = new AbortController()
    const { signal } = controller
    const repeat = (failures: number): Promise<void> =>
      attempt(signal).catch((cause: unknown) => {
        if (signal.aborted) return
        console.warn('local store:', cause)
        const timer = setTimeout(
          () => {
            this.task = { controller, done: repeat(failures + 1) }
          },
          backoff(failures, MIN_RETRY_MS, MAX_RETRY_MS),
        )
        signal.addEventListener('abort', () => clearTimeout(timer))
        const { state } = this
        if (state.kind === 'loading') this.enter({ kind: 'unreadable' })
        else if (state.kind === 'settingAside') this.enter({ ...state, isBlocked: true })
      })
    this.task = { controller, done: repeat(0) }
  }

  private async load(signal: AbortSignal): Promise<void> {
    const { store, aside } = await LocalStore.load(this.db, {
      changed: this.host.storeChanged,
      superseded: () => this.setAside('conflict', { isAnnounced: true }),
      aside: () => this.aside.records,
    })
    if (signal.aborted) return store.stop()
    this.aside.load(aside)
    this.begin(store.copy, store)
  }

  private begin(copy: LocalCopy, store: LocalStore | null): void {
    const replica = this.host.createReplica({ copy, store })
    this.enter({ kind: replica.isEmpty() ? 'fetching' : 'open', replica })
  }

  private beginSettingAside(replica: Replica, reason: SetAsideReason): void {
    this.run((signal) => this.keepWork(replica, reason, signal))
    this.enter({ kind: 'settingAside', replica, reason, isBlocked: false })
  }

  private async keepWork(replica: Replica, reason: SetAsideReason, signal: AbortSignal): Promise<void> {
    const { setAside, setAsideInMemory } = await loadEngine()
    if (this.isInMemory) {
      if (signal.aborted) return
      const { record, next } = setAsideInMemory(replica, reason)
      if (record !== null) this.aside.addUnstored(record)
      this.discard(replica)
      return this.begin(next, null)
    }
    // An input method or a closing cell may still write while the text becomes read-only.
    for (let tick = -1; tick < replica.acks.now();) {
      tick = replica.acks.now()
      const records = await setAside(this.db, replica, reason)
      if (!this.isInMemory) this.aside.load(records)
    }
    if (signal.aborted) return
    this.discard(replica)
    this.start()
    this.enter({ kind: 'loading' })
  }

  private discard(replica: Replica): void {
    replica.store?.stop()
    void replica.close()
  }
}
