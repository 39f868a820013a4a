import type { EventId } from '#shared/plan/ids.ts'
import { rulesOf } from '#shared/record/decide.ts'
import type { PlanEventBody, ProposedEvent } from '#shared/record/events.ts'
import { ResponseError, isRetryable } from '../../api/errors.ts'
import { createObservable } from '../../lib/observable.ts'
import type { RecordStore, Waiting } from './recordStore.ts'

export type OutboxOptions = {
  post: (event: ProposedEvent) => Promise<void>
  store: RecordStore
  /** Whether the relay has acknowledged all local text edits. */
  isTextStored: () => boolean
  /** Whether the journal holds this event. */
  isSeen: (id: EventId) => boolean
  /** Called after each change, to notify other tabs. */
  onChange: () => void
  /** The store has failed to take an event, which `storeAll` can write later. */
  onFailed: (cause: unknown) => void
}

/**
 * The user's events that the server has not accepted yet, stored locally and sent in order (RULES J3, J6).
 * A refused event stays until its author retries or discards it. If storage fails, events are sent from memory.
 */
export class Outbox {
  /** In order, including refused events. */
  readonly waiting = createObservable<readonly Waiting[]>([])
  /** False while an event exists only in memory. */
  readonly stored = createObservable(true)
  private readonly options: OutboxOptions
  /** Ids that are in the store, as far as this tab knows. */
  private readonly inStore = new Set<EventId>()
  /** Never shown or sent again, even if a read of the store still has them. */
  private readonly discarded = new Set<EventId>()
  /** Those of them that the store no longer has. */
  private readonly deleted = new Set<EventId>()
  /** Accepted by the server, but possibly not applied yet. */
  private readonly accepted = new Set<EventId>()

  constructor(options: OutboxOptions) {
    this.options = options
  }

  /** Merges the stored outbox, which other tabs also change. True if that adds an event to send. */
  restore(kept: readonly Waiting[]): boolean {
    const before = new Set(this.unsent())
    const ids = new Set(kept.map(({ id }) => id))
    const onlyHere = this.waiting.get().filter(({ id }) => !ids.has(id) && !this.inStore.has(id))
    for (const id of ids) this.inStore.add(id)
    this.publish([...kept, ...onlyHere])
    return this.unsent().some((id) => !before.has(id))
  }

  /** The browser may have cleared the store, so treat every event as unwritten, not as discarded by another tab. */
  markUnstored(): void {
    this.inStore.clear()
    this.prune()
  }

  /** Stores the changes that are only in memory. Rejects if the store fails. */
  async storeAll(): Promise<void> {
    await this.deleteDiscarded()
    for (const { id } of this.waiting.get()) {
      const event = this.find(id)
      if (event === undefined || this.inStore.has(id)) continue
      await this.options.store.saveWaiting(event)
      this.inStore.add(id)
      this.prune()
      this.options.onChange()
    }
  }

  /** Removes the events that are now in the journal. Any other must be sent again, as a restore may have taken it. */
  onApplied(): void {
    this.accepted.clear()
    this.prune()
  }

  private prune(): void {
    this.publish(this.waiting.get())
  }

  async add(id: EventId, body: PlanEventBody): Promise<void> {
    if (this.find(id) !== undefined || this.options.isSeen(id)) return
    for (const ids of [this.discarded, this.deleted]) ids.delete(id)
    const event: Waiting = { id, body, refused: null, tried: false }
    this.publish([...this.waiting.get(), event])
    await this.save(event)
  }

  /** Discards an event. Returns false if the server may have accepted it. */
  async drop(id: EventId): Promise<boolean> {
    const event = this.find(id)
    if (event === undefined || (event.tried && event.refused === null)) return false
    this.discarded.add(id)
    this.prune()
    await this.deleteDiscarded().catch(this.options.onFailed)
    return true
  }

  /** Lets a refused event be sent again. */
  async retry(id: EventId): Promise<void> {
    const event = this.find(id)
    if (event !== undefined) await this.change({ ...event, refused: null })
  }

  /** Sends the events that are ready, in order. Rejects on errors that are worth a retry. */
  async send(): Promise<void> {
    for (;;) {
      const event = this.waiting.get().find(({ id, refused }) => refused === null && !this.accepted.has(id))
      if (event === undefined) return
      // An unknown kind, queued by a newer tab, may depend on the text too.
      const rules = rulesOf(event.body.kind)
      if ((rules === undefined || rules.waitsForText) && !this.options.isTextStored()) return
      if (!event.tried) await this.change({ ...event, tried: true })
      const { id, body } = event
      try {
        await this.options.post({ id, body })
        this.accepted.add(id)
      } catch (error) {
        if (!(error instanceof ResponseError) || isRetryable(error.code)) throw error
        await this.change({ ...event, tried: true, refused: error.code })
      }
    }
  }

  private async deleteDiscarded(): Promise<void> {
    for (const id of this.discarded) {
      if (this.deleted.has(id)) continue
      await this.options.store.dropWaiting(id)
      this.deleted.add(id)
      this.options.onChange()
    }
  }

  private unsent(): EventId[] {
    return this.waiting.get().flatMap(({ id, refused }) => (refused === null ? id : []))
  }

  private find(id: EventId): Waiting | undefined {
    return this.waiting.get().find((one) => one.id === id)
  }

  private async change(event: Waiting): Promise<void> {
    this.publish(this.waiting.get().map((one) => (one.id === event.id ? event : one)))
    await this.save(event)
  }

  private async save(event: Waiting): Promise<void> {
    try {
      await this.options.store.saveWaiting(event)
      this.inStore.add(event.id)
    } catch (cause) {
      this.options.onFailed(cause)
    }
    this.publish(this.waiting.get())
    this.options.onChange()
  }

  private publish(waiting: readonly Waiting[]): void {
    const left = waiting.filter(({ id }) => !this.options.isSeen(id) && !this.discarded.has(id))
    const before = this.waiting.get()
    const isSame = left.length === before.length && left.every((event, index) => event === before[index])
    if (!isSame) this.waiting.set(left)
    this.stored.set(left.every(({ id }) => this.inStore.has(id)))
  }
}
