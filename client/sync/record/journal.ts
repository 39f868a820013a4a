import { EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import type { OpenConflict } from '#shared/record/conflicts.ts'
import { rulesOf } from '#shared/record/decide.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import {
  type PlanEventBody,
  type ProposedEvent,
  RawEvent,
  type StampedPlanEvent,
} from '#shared/record/events.ts'
import { INITIAL_STATE, reducePending } from '#shared/record/reduce.ts'
import { type Circle, Role } from '#shared/record/roles.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { listThreads, type Thread } from '#shared/record/threads.ts'
import type { Reader } from '#shared/record/visibility.ts'
import { stateFor } from '#shared/record/withholding.ts'
import { eventApi } from '#shared/wire/routes/events.ts'
import { call } from '../../api/call.ts'
import { ApiError, NetworkError } from '../../api/errors.ts'
import { backoff } from '../../lib/backoff.ts'
import { createObservable, type Observable } from '../../lib/observable.ts'
import { newId } from '../../lib/newId.ts'
import { fileCache } from '../files/fileCache.ts'
import { Drafts } from './drafts.ts'
import { keepLost } from './lostStore.ts'
import { offerLost } from './offerLost.ts'
import { Outbox } from './outbox.ts'
import { type Draft, RecordStore, type StoredName, type Waiting } from './recordStore.ts'
import { type Applied, type Chain, SeenEvents } from './seenEvents.ts'

/** Retry with exponential backoff. */
const MIN_RETRY_MS = 1_000
const MAX_RETRY_MS = 30_000

export type Host = {
  plan: PlanId
  facts: Observable<{ connected: boolean; pendingPlaces: number }>
  onRecord: (listener: (seq: number, event?: unknown) => void) => () => void
  /** The role as the server last reported it. */
  access?: Observable<{ role: string } | null>
  /** Whether to send without a socket too. */
  isPolled?: () => boolean
}

export type Standing = { role?: Role; guest?: true | undefined }

/**
 * A plan's record on this device: available offline, synced with the server and other tabs (docs/develop/record.md).
 * Get it from `openJournal`.
 */
export class Journal {
  /** Every subject's state, including own unsent events. */
  readonly state = createObservable<PlanState>(INITIAL_STATE)
  readonly threads = createObservable<readonly Thread[]>([])
  readonly conflicts = createObservable<readonly OpenConflict[]>([], sameConflicts)
  readonly chain: Observable<Chain>
  /** `state` lacks an event that this version cannot read. It is verified and stored, and the page asks for a reload. */
  readonly outdated: Observable<boolean>
  /** Unfinished comments, replies and forms. */
  readonly drafts: Drafts
  /** Authors' names, cached for offline use. */
  readonly names = createObservable<ReadonlyMap<UserId, string>>(new Map())
  /** The narrowest circle of each of them, where it is known. */
  readonly circles = new Map<UserId, Circle | undefined>()
  /** Those of them who were members when the device last asked; null if it never did. */
  readonly members = createObservable<readonly UserId[] | null>(null)
  /** While set, `state` and `threads` lack the internal threads, because a room can see the screen. */
  readonly isProjected = createObservable(false)
  /** Own unsent (待同步) and refused events, in order. */
  readonly waiting: Observable<readonly Waiting[]>
  /** Whether all of `waiting` is on disk. */
  readonly stored: Observable<boolean>
  readonly plan: PlanId
  /** Whether the last sync reached the server, and what it fetched is on disk. */
  readonly isCurrent = createObservable(false)
  private readonly user: UserId
  private readonly standing: Standing
  private readonly session: Host
  private readonly store: RecordStore
  private readonly outbox: Outbox
  private readonly seen: SeenEvents
  private readonly channel: BroadcastChannel
  private readonly broadcast: (message: string) => void
  private readonly stops: (() => void)[]
  /** Pushed events and POST responses that have not been applied yet. */
  private readonly received: RawEvent[] = []
  private mustLoad = true
  private mustFetch = true
  /** When to offer lost events: now, once the record has moved on from this hash, or not at all. */
  private nextOffer: 'now' | { after: string } | null = 'now'
  private running = false
  private again = false
  private failures = 0
  private timer: ReturnType<typeof setTimeout> | undefined
  private closed = false

  constructor(user: UserId, session: Host, standing: Standing = {}) {
    this.plan = session.plan
    this.user = user
    this.standing = standing
    this.session = session
    this.store = new RecordStore(user, session.plan)
    this.drafts = new Drafts(this.store, () => this.notifyTabs())
    this.seen = new SeenEvents(session.plan)
    this.chain = this.seen.chain
    this.outdated = this.seen.outdated
    this.channel = new BroadcastChannel(this.store.name)
    this.broadcast = this.channel.postMessage.bind(this.channel)
    this.outbox = new Outbox({
      post: async (event) => void this.received.push(await this.post(event)),
      store: this.store,
      isTextStored: () => session.facts.get().pendingPlaces === 0,
      isSeen: (id) => this.seen.has(id),
      onChange: () => this.notifyTabs(),
    })
    this.waiting = this.outbox.waiting
    this.stored = this.outbox.stored
    this.channel.addEventListener('message', this.onTab)
    globalThis.addEventListener?.('online', this.refresh)
    globalThis.addEventListener?.('beforeunload', this.warn)
    this.stops = [
      session.onRecord(this.receive),
      session.facts.subscribe(this.onFacts()),
      ...(session.access ? [session.access.subscribe(this.requestSync)] : []),
      this.outbox.waiting.subscribe(() => this.publish()),
      this.isProjected.subscribe(() => this.publish()),
    ]
    this.requestSync()
  }

  /** Reads the local store again, and sends what waits there. */
  resync(): void {
    this.mustLoad = true
    this.requestSync()
  }

  /** Queues an event and shows it at once. Works offline; a refusal appears in `waiting`. */
  readonly propose = (body: PlanEventBody, id = EventId.parse(newId())): EventId => {
    void this.outbox.add(id, body).then(this.requestSync)
    return id
  }

  /** Posts an event now, bypassing the outbox. Rejects with ApiError or NetworkError; retry with the same id. */
  readonly submit = async (body: PlanEventBody, id = EventId.parse(newId())): Promise<EventId> => {
    const event = await this.post({ id, body })
    this.receive(event.seq, event)
    return id
  }

  /** Removes an own event from the outbox or, if it may have been sent, erases it from the record. */
  erase(id: EventId): void {
    void this.outbox.drop(id).then((dropped) => dropped || this.propose({ kind: 'erase', event: id }))
  }

  /** The accepted events, with the earlier versions that `state` no longer holds. */
  history(): StampedPlanEvent[] {
    return this.seen.known()
  }

  retry(id: EventId): void {
    void this.outbox.retry(id).then(this.requestSync)
  }

  /** Discards a refused event. */
  drop(id: EventId): void {
    void this.outbox.drop(id)
  }

  keepDraft(draft: Draft): void {
    this.drafts.keep(draft)
  }

  keepMembers(members: readonly StoredName[]): void {
    this.learnNames(members)
    this.members.set(members.map(([id]) => id))
    this.store.saveMembers(members).catch(logWarning)
  }

  private learnNames(rows: readonly StoredName[]): void {
    for (const [id, , circle] of rows) this.circles.set(id, circle)
    this.names.set(new Map([...this.names.get(), ...rows.map(([id, name]) => [id, name] as const)]))
  }

  async close(): Promise<void> {
    this.closed = true
    clearTimeout(this.timer)
    for (const stop of this.stops) stop()
    globalThis.removeEventListener?.('online', this.refresh)
    globalThis.removeEventListener?.('beforeunload', this.warn)
    this.channel.close()
    await this.store.close()
  }

  /** Reads the local store, which another tab may have changed. */
  private async reload(): Promise<void> {
    try {
      const stored = await this.store.load(this.seen.head.seq)
      if (this.closed) return
      this.seen.restore(stored.events)
      this.outbox.restore(stored.waiting)
      this.drafts.restore(stored.drafts)
      this.learnNames(stored.names.filter(([id]) => !this.names.get().has(id)))
      if (this.members.get() === null && stored.names.length > 0)
        this.members.set(stored.names.flatMap(([id, , , hasLeft]) => (hasLeft ? [] : id)))
      this.publish()
    } catch (cause) {
      logWarning(cause)
    }
  }

  /** Names the author, so that the server refuses the event under another user's cookie (RULES J6). */
  private post(event: ProposedEvent): Promise<RawEvent> {
    return call(eventApi.append, { params: { plan: this.session.plan }, body: event, from: this.user })
  }

  private readonly receive = (seq: number, pushed?: unknown): void => {
    const event = RawEvent.safeParse(pushed).data
    if (event !== undefined) this.received.push(event)
    else if (seq === 0 || seq !== this.seen.head.seq) this.mustFetch = true
    this.requestSync()
  }

  private readonly refresh = (): void => {
    this.mustFetch = true
    this.requestSync()
  }

  /** Starts a sync, or queues one after the running one. */
  private readonly requestSync = (): void => {
    this.again = true
    if (this.running || this.closed) return
    this.running = true
    this.isCurrent.set(false)
    void this.syncLoop()
  }

  /** Clears `running` in the same tick as the last check of `again`, so that no request is missed. */
  private async syncLoop(): Promise<void> {
    while (this.again && !this.closed) {
      if (this.mustLoad) {
        this.mustLoad = false
        this.nextOffer = 'now'
        await this.reload()
        continue
      }
      this.again = false
      clearTimeout(this.timer)
      try {
        await this.catchUp()
        if (this.session.facts.get().connected || this.session.isPolled?.()) await this.flushOutbox()
        this.failures = 0
      } catch (error) {
        this.mustFetch = true
        if (error instanceof ApiError && error.code !== 'too-many') continue
        if (!(error instanceof ApiError) && !(error instanceof NetworkError)) console.error('journal:', error)
        this.failures += 1
        const wait = backoff(this.failures - 1, MIN_RETRY_MS, MAX_RETRY_MS)
        if (!this.closed) this.timer = setTimeout(this.requestSync, wait)
      }
    }
    this.running = false
    this.isCurrent.set(!this.mustFetch)
  }

  /** One tab sends at a time. Without Web Locks, event ids make duplicates harmless. */
  private async flushOutbox(): Promise<void> {
    if (!this.outbox.waiting.get().some(({ refused }) => refused === null)) return
    const send = async (): Promise<void> => {
      await this.reload()
      if (this.closed) return
      await this.outbox.send()
      await this.catchUp()
    }
    await ('locks' in navigator ? navigator.locks.request(this.store.name, send) : send())
  }

  private async catchUp(): Promise<void> {
    const { mustFetch } = this
    this.mustFetch = false
    await this.keep(await this.seen.update(this.received.splice(0), mustFetch))
    await this.keep(await this.seen.matchAudience(this.reader()))
    const { nextOffer } = this
    if (this.closed || nextOffer === null || (nextOffer !== 'now' && nextOffer.after === this.seen.head.hash))
      return
    // Before the outbox, whose events may refer to lost ones.
    const { hasSettled, isWaiting } = await offerLost(this.user, this.plan)
    this.nextOffer = isWaiting ? { after: this.seen.head.hash } : null
    if (hasSettled) await this.keep(await this.seen.update([], true))
  }

  private reader(): Reader | null {
    const role = Role.safeParse(this.session.access?.get()?.role).data ?? this.standing.role
    return role === undefined ? null : { user: this.user, role, guest: this.standing.guest }
  }

  private async keep({ events, replace, lost = [] }: Applied): Promise<void> {
    if ((events.length === 0 && !replace) || this.closed) return
    this.outbox.prune()
    this.publish()
    if (replace) this.nextOffer = 'now'
    await keepLost(this.user, this.plan, lost).catch(logWarning)
    await this.store.saveEvents(events, replace).catch(logWarning)
    this.notifyTabs()
    const gone = erasedFiles(events).filter((hash) => !this.state.get().erasures.attached.has(hash))
    await fileCache(this.user).forget(this.session.plan, gone)
  }

  private publish(): void {
    const pending = this.waiting
      .get()
      .filter(({ refused, body }) => refused === null || rulesOf(body.kind)?.keepIfRefused)
    const whole = reducePending(this.seen.state, this.user, pending)
    const state = this.isProjected.get() ? stateFor(whole, { user: null, role: 'reader' }) : whole
    const previous = this.state.get()
    this.state.set(state)
    if (state.threads !== previous.threads) this.threads.set(listThreads(this.state.get().threads))
    this.conflicts.set([...this.state.get().conflicts.values()])
  }

  private onFacts(): () => void {
    let before = this.session.facts.get()
    return () => {
      const now = this.session.facts.get()
      const reconnected = now.connected && !before.connected
      const textSaved = now.connected && now.pendingPlaces === 0 && before.pendingPlaces > 0
      before = now
      // The server may have been restored again, and have lost the last offer.
      if (reconnected) this.nextOffer = 'now'
      if (reconnected) this.refresh()
      // The text is saved after each word, and usually no event has waited for it.
      else if (textSaved && (this.waiting.get().length > 0 || !this.isCurrent.get())) this.requestSync()
    }
  }

  private notifyTabs(): void {
    if (!this.closed) this.broadcast('changed')
  }

  private readonly onTab = (): void => {
    void this.reload()
  }

  private readonly warn = (event: BeforeUnloadEvent): void => {
    if (!this.stored.get()) event.preventDefault()
  }
}

const sameConflicts = (a: readonly OpenConflict[], b: readonly OpenConflict[]): boolean =>
  a.length === b.length && a.every(({ id, at }, index) => id === b[index]?.id && at === b[index].at)

const logWarning = (cause: unknown): void => console.warn('journal:', cause)
