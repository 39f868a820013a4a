import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { findLost } from '#shared/record/lost.ts'
import { createObservable } from '../../lib/observable.ts'
import { hasIndexedDb } from '../storage/idb.ts'
import { holdLost, keepLost } from './lostStore.ts'
import type { Outbox } from './outbox.ts'
import type { RecordStore, StoredRecord } from './recordStore.ts'
import { RetryLoop } from './retryLoop.ts'
import type { AppliedEvents, SeenEvents } from './seenEvents.ts'

type Options = {
  user: UserId
  plan: PlanId
  store: RecordStore
  seen: SeenEvents
  outbox: Outbox
  onRead: (stored: StoredRecord) => void
  /** The store works again after a failure. */
  onRecovered: () => void
  /** Another tab has stored newer events, which a restore may have undone since. */
  onAhead: () => void
}

/**
 * Keeps a journal's store in step with its memory, and retries what fails. Accepted events are written only after a
 * read has succeeded: they could overwrite those that a restore took from the server.
 */
export class RecordKeeper {
  /** Whether the last attempt to read or write has failed. */
  readonly isBroken = createObservable(false)
  private readonly options: Options
  private readonly loop = new RetryLoop(() => this.catchUp())
  /** 'changed': another tab or an import may have written since the last read. */
  private state: 'unread' | 'changed' | 'read' = 'unread'
  private unwritten: AppliedEvents[] = []

  constructor(options: Options) {
    this.options = options
  }

  /** Settles once the store has been read, or has failed. */
  read(): Promise<void> {
    if (this.state === 'read') this.state = 'changed'
    this.loop.request()
    return this.whenEnded()
  }

  /** Settles once the events are stored, or the store has failed. */
  write(applied: AppliedEvents): Promise<void> {
    holdLost(this.options.user, this.options.plan, applied.lost ?? [])
    this.unwritten.push(applied)
    this.loop.request()
    return this.whenEnded()
  }

  whenEnded(): Promise<void> {
    return this.loop.whenEnded()
  }

  /** Records a write that failed elsewhere. */
  readonly fail = (cause: unknown): void => {
    console.warn('journal:', cause)
    this.isBroken.set(true)
    if (hasIndexedDb()) this.loop.retryLater()
  }

  /** Writes everything again, because the browser may have cleared the store. */
  rewrite(): void {
    const { seen, outbox } = this.options
    outbox.markUnstored()
    if (this.state === 'read') this.state = 'changed'
    const replace = this.unwritten.some((one) => one.replace)
    this.unwritten = [{ events: seen.all(), replace }]
    this.fail('the browser closed the store')
  }

  close(): void {
    this.loop.close()
  }

  private async catchUp(): Promise<'done' | 'retry'> {
    const { user, plan, store, seen, outbox, onRecovered } = this.options
    try {
      if (this.state !== 'read') await this.load()
      for (let next = this.unwritten[0]; next !== undefined; next = this.unwritten[0]) {
        await keepLost(user, plan)
        const previous = seen.hashAt((next.events[0]?.seq ?? 1) - 1)
        if (!(await store.saveEvents(next.events, next.replace, previous)))
          await store.saveEvents(seen.all(), true)
        if (this.unwritten[0] === next) this.unwritten.shift()
      }
      if (!this.isBroken.get()) return 'done'
      await outbox.storeAll()
    } catch (cause) {
      this.fail(cause)
      return hasIndexedDb() ? 'retry' : 'done'
    }
    this.isBroken.set(false)
    onRecovered()
    return 'done'
  }

  private async load(): Promise<void> {
    const { user, plan, store, seen, onRead, onAhead } = this.options
    const before = this.state
    this.state = 'read'
    const stored = await store.load(before === 'unread' ? 0 : seen.head.seq).catch((cause: unknown) => {
      this.state = before
      throw cause
    })
    if (this.loop.kind === 'closed') return
    const isReplacing = (): boolean => this.unwritten.some(({ replace }) => replace)
    if (before === 'unread' && (isReplacing() || seen.contradicts(stored.events))) {
      const events = seen.all()
      // The server was restored, and this tab has fetched its new history before it could read the old one.
      holdLost(user, plan, findLost(stored.events, events))
      this.unwritten = [{ events, replace: true }]
    }
    const { seq } = seen.head
    // Until a replacement is written, the store has a history that this tab has given up.
    if (!isReplacing()) seen.restore(stored.events)
    onRead(stored)
    if (before !== 'unread' && seen.head.seq > seq) onAhead()
  }
}
