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
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { createObservable, type Observable } from '../../lib/observable.ts'
import { newId } from '../../lib/newId.ts'
import { warnOnLeave } from '../../lib/warnOnLeave.ts'
import { fileCache } from '../files/fileCache.ts'
import { FormDrafts } from './drafts.ts'
import { offerLost } from './offerLost.ts'
import { Outbox } from './outbox.ts'
import { RecordKeeper } from './recordKeeper.ts'
import {
  type RecordDraft,
  RecordStore,
  type StoredName,
  type StoredRecord,
  type Waiting,
} from './recordStore.ts'
import { RetryLoop } from './retryLoop.ts'
import { type AppliedEvents, type Chain, SeenEvents } from './seenEvents.ts'

export type JournalHost = {
  plan: PlanId
  facts: Observable<{ connected: boolean; pendingPlaces: number }>
  onRecord: (listener: (seq: number, event?: unknown) => void) => () => void
  /** The role as the server last reported it. */
  access?: Observable<{ role: string } | null>
  /** Whether to send without a socket too. */
  isPolled?: () => boolean
}

const memberIds = (names: readonly StoredName[]): UserId[] =>
  names.flatMap(([id, , , isOutsider]) => (isOutsider ? [] : id))

export type JournalViewer = { role?: Role; guest?: true | undefined }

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
  readonly drafts: FormDrafts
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
  /** Whether the store fails, so that what is not `stored` will stay in memory for now. */
  readonly isStoreBroken: Observable<boolean>
  readonly plan: PlanId
  /** Whether the last sync reached the server, and what it fetched is on disk. */
  readonly isCurrent = createObservable(false)
  private readonly user: UserId
  private readonly standing: JournalViewer
  private readonly session: JournalHost
  private readonly store: RecordStore
  private readonly outbox: Outbox
  private readonly seen: SeenEvents
  private readonly channel: BroadcastChannel
  private readonly broadcast: (message: string) => void
  private readonly stops: (() => void)[]
  /** Pushed events and POST responses that have not been applied yet. */
  private readonly received: RawEvent[] = []
  private mustFetch = true
  /** When to offer lost events: now, once the record has moved on from this hash, or not at all. */
  private nextOffer: 'now' | { after: string } | null = 'now'
  private readonly keeper: RecordKeeper
  private readonly syncing: RetryLoop = new RetryLoop(
    () => this.sync(),
    () => this.isCurrent.set(this.syncing.kind !== 'running' && !this.mustFetch),
  )
  private readonly requestSync = this.syncing.request

  constructor(user: UserId, session: JournalHost, standing: JournalViewer = {}) {
    this.plan = session.plan
    this.user = user
    this.standing = standing
    this.session = session
    this.store = new RecordStore(user, session.plan)
    this.drafts = new FormDrafts(this.store, () => this.notifyTabs())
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
      onFailed: (cause) => this.keeper.fail(cause),
    })
    this.keeper = new RecordKeeper({
      user,
      plan: this.plan,
      store: this.store,
      seen: this.seen,
      outbox: this.outbox,
      onRead: (stored) => this.restore(stored),
      onAhead: this.refresh,
      onRecovered: () => {
        this.mustFetch = true
        this.resync()
      },
    })
    this.isStoreBroken = this.keeper.isBroken
    this.waiting = this.outbox.waiting
    this.stored = this.outbox.stored
    this.channel.addEventListener('message', this.onTab)
    globalThis.addEventListener?.('online', this.refresh)
    this.stops = [
      warnOnLeave(() => !this.stored.get()),
      this.store.onLost(() => this.rewrite()),
      session.onRecord(this.receive),
      session.facts.subscribe(this.onFacts()),
      ...(session.access ? [session.access.subscribe(this.requestSync)] : []),
      this.outbox.waiting.subscribe(() => this.publish()),
      this.isProjected.subscribe(() => this.publish()),
    ]
    this.resync()
  }

  /** Reads the local store again, and sends what waits there. */
  resync(): void {
    this.nextOffer = 'now'
    void this.keeper.read()
    this.requestSync()
  }

  /** Queues an event and shows it at once. Works offline; a refusal appears in `waiting`. */
  readonly propose = (body: PlanEventBody, id = EventId.parse(newId())): EventId => {
    void this.outbox.add(id, body).then(this.requestSync)
    return id
  }

  /** Posts an event now, bypassing the outbox. Rejects with ResponseError or NetworkError; retry with the same id. */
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

  keepDraft(draft: RecordDraft): void {
    this.drafts.keep(draft)
  }

  keepMembers(members: readonly StoredName[]): void {
    this.learnNames(members)
    this.members.set(memberIds(members))
    this.store.saveMembers(members).catch(logWarning)
  }

  private learnNames(rows: readonly StoredName[]): void {
    for (const [id, , circle] of rows) this.circles.set(id, circle)
    this.names.set(new Map([...this.names.get(), ...rows.map(([id, name]) => [id, name] as const)]))
  }

  async close(): Promise<void> {
    this.syncing.close()
    this.keeper.close()
    for (const stop of this.stops) stop()
    globalThis.removeEventListener?.('online', this.refresh)
    this.channel.close()
    await this.store.close()
  }

  private isClosed(): boolean {
    return this.syncing.kind === 'closed'
  }

  /** Takes over what the local store holds, which another tab may have changed. */
  private restore({ waiting, drafts, names }: StoredRecord): void {
    // Another tab's event is that tab's to send, but it may be closed first.
    if (this.outbox.restore(waiting)) this.syncing.retryLater()
    this.drafts.restore(drafts)
    this.learnNames(names.filter(([id]) => !this.names.get().has(id)))
    if (this.members.get() === null && names.length > 0) this.members.set(memberIds(names))
    this.publish()
  }

  private rewrite(): void {
    this.keeper.rewrite()
    this.drafts.markUnstored()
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

  private async sync(): Promise<'done' | 'retry'> {
    await this.keeper.whenEnded()
    try {
      if (!this.isClosed()) await this.catchUp()
      if (this.session.facts.get().connected || this.session.isPolled?.()) await this.flushOutbox()
      return 'done'
    } catch (error) {
      this.mustFetch = true
      // A refusal holds until the access or the connection changes, and either starts a sync.
      if (error instanceof ResponseError) return error.code === 'too-many' ? 'retry' : 'done'
      if (!(error instanceof NetworkError)) console.error('journal:', error)
      return 'retry'
    }
  }

  /** One tab sends at a time. Without Web Locks, event ids make duplicates harmless. */
  private async flushOutbox(): Promise<void> {
    if (!this.outbox.waiting.get().some(({ refused }) => refused === null)) return
    const send = async (): Promise<void> => {
      await this.keeper.read()
      if (this.isClosed()) return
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
    if (
      this.isClosed() ||
      nextOffer === null ||
      (nextOffer !== 'now' && nextOffer.after === this.seen.head.hash)
    )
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

  private async keep(applied: AppliedEvents): Promise<void> {
    const { events, replace } = applied
    if ((events.length === 0 && !replace) || this.isClosed()) return
    this.outbox.onApplied()
    this.publish()
    if (replace) this.nextOffer = 'now'
    await this.keeper.write(applied)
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
    if (!this.isClosed()) this.broadcast('changed')
  }

  private readonly onTab = (): void => {
    void this.keeper.read()
  }
}

const sameConflicts = (a: readonly OpenConflict[], b: readonly OpenConflict[]): boolean =>
  a.length === b.length && a.every(({ id, at }, index) => id === b[index]?.id && at === b[index].at)

const logWarning = (cause: unknown): void => console.warn('journal:', cause)
