import type { UserId } from '#shared/plan/ids.ts'
import type { AwarenessEntry } from './frames.ts'

/** A state as its own relay stamped it. */
export type PresenceEntry = AwarenessEntry & { user: UserId }

/** The awareness states of one plan's clients on other relays. */
export class RemotePresence {
  private readonly states = new Map<number, PresenceEntry & { relay: string; seenAt: number }>()
  private readonly changed = new Set<number>()

  /** A client that reconnected may be on two relays for a while. Its newer state wins. */
  receive(relay: string, entry: PresenceEntry): void {
    const known = this.states.get(entry.client)
    const seenAt = performance.now()
    if (entry.json === 'null') {
      if (known?.relay === relay) this.remove(entry.client)
    } else if (known === undefined || (known.user === entry.user && entry.clock > known.clock)) {
      this.states.set(entry.client, { ...entry, relay, seenAt })
      this.changed.add(entry.client)
    } else if (known.relay === relay) known.seenAt = seenAt
  }

  expire(before: number): void {
    for (const { client, seenAt } of this.states.values()) if (seenAt < before) this.remove(client)
  }

  /** Lets a local connection take over a client id, unless another user has it. */
  release(client: number, user: UserId): boolean {
    if ((this.states.get(client)?.user ?? user) !== user) return false
    this.states.delete(client)
    this.changed.delete(client)
    return true
  }

  hasChanges(): boolean {
    return this.changed.size > 0
  }

  /** Clients only see this relay's clocks, so the entries are stamped again. */
  takeChanges(clock: number): AwarenessEntry[] {
    const clients = [...this.changed]
    this.changed.clear()
    return clients.map((client) => ({ client, clock, json: this.states.get(client)?.json ?? 'null' }))
  }

  all(clock: number): AwarenessEntry[] {
    return Array.from(this.states.values(), ({ client, json }) => ({ client, clock, json }))
  }

  private remove(client: number): void {
    this.states.delete(client)
    this.changed.add(client)
  }
}
