import * as decoding from 'lib0/decoding'
import { z } from 'zod'
import type { UserId } from '#shared/plan/ids.ts'
import {
  MAX_AWARENESS_BYTES,
  MAX_AWARENESS_ENTRIES,
  MAX_AWARENESS_PER_SECOND,
} from '#shared/plan/validation/limits.ts'
import { colourOf } from '#shared/wire/personColour.ts'
import { Caret } from './caret.ts'
import { type AwarenessEntry, awarenessFrame } from './frames.ts'
import { type PresenceEntry, RemotePresence } from './remotePresence.ts'

type User = { id: UserId; name: string }
/** A stock client may use `cursor` for something else: keep its state and drop the caret (RULES W13). */
const State = z.looseObject({ cursor: Caret.nullish().catch(null) }).nullable()

/** The state as JSON with the session's name and colour, or null if it is invalid. */
function stampedState(json: string, user: User): string | null {
  let parsed: unknown
  try {
    parsed = JSON.parse(json)
  } catch {
    // The caller closes this connection as malformed.
    return null
  }
  const state = State.safeParse(parsed)
  if (!state.success) return null
  if (state.data === null) return 'null'
  return JSON.stringify({ ...state.data, user: { id: user.id, name: user.name, color: colourOf(user.id) } })
}

/** y-websocket echoes every peer's state in one frame. Larger frames are ignored. */
const MAX_AWARENESS_FRAME_BYTES = 1024 * 1024

type Entry = { client: number; clock: number; json: Uint8Array }

/** lib0 decodes an overlong number as Infinity and loops forever when encoding it. */
function readSafeInteger(decoder: decoding.Decoder): number {
  const number = decoding.readVarUint(decoder)
  if (!Number.isSafeInteger(number)) throw new RangeError('a number is out of range')
  return number
}

/** Decodes entries lazily, up to the limit. Throws on malformed input. */
function* readEntries(update: Uint8Array): Generator<Entry> {
  const decoder = decoding.createDecoder(update)
  for (let left = Math.min(decoding.readVarUint(decoder), MAX_AWARENESS_ENTRIES); left > 0; left--)
    yield {
      client: readSafeInteger(decoder),
      clock: readSafeInteger(decoder),
      json: decoding.readVarUint8Array(decoder),
    }
}

const utf8 = new TextDecoder('utf-8', { fatal: true })

/** A connection's latest state. `stamped` is the version that is broadcast. */
type Presence<Connection> = {
  connection: Connection
  user: User
  client: number
  lastClock: number
  json: string
  /** Whether the client id's ownership has been verified. */
  checked: boolean
  stamped: AwarenessEntry | null
}

/** Looks up the user who first wrote with a client id in this plan. May call back asynchronously. */
export type OwnerLookup = (client: number, callback: (owner: UserId | null) => void) => void

/**
 * Presence and carets of one plan (RULES W11). A connection claims the first client id it sends that no other user
 * owns. Its other entries are ignored, because y-websocket echoes the states it receives.
 *
 * 1. Name and colour come from the session, not from the client.
 * 2. Broadcast clocks are the relay's and increase across restarts, so a forged clock has no lasting effect and a
 *    reconnecting user appears immediately.
 * 3. Incoming frames are rate limited, and changes are broadcast once per tick.
 */
export class Awareness<Connection> {
  /** Called when there is something to flush. */
  onChange: () => void = () => undefined
  /** Receives this relay's changes, if there are other relays. */
  onPublish: ((entries: PresenceEntry[]) => void) | null = null
  private remote: RemotePresence | null = null
  private readonly presences = new Map<Connection, Presence<Connection>>()
  private readonly changed = new Set<Presence<Connection>>()
  private readonly rates = new Map<Connection, { since: number; frames: number }>()
  private readonly now: () => number
  private readonly lookupOwner: OwnerLookup
  private clock = 0

  constructor(now: () => number, lookupOwner: OwnerLookup) {
    this.now = now
    this.lookupOwner = lookupOwner
  }

  /** Throws if the update is malformed. */
  receive(connection: Connection, user: User, update: Uint8Array): void {
    if (update.byteLength > MAX_AWARENESS_FRAME_BYTES || !this.withinRateLimit(connection)) return
    const own = this.presences.get(connection)
    for (const { client, clock, json } of readEntries(update)) {
      if (own === undefined ? !this.canClaim(client, user) : own.client !== client) continue
      if (json.byteLength > MAX_AWARENESS_BYTES || (own !== undefined && clock <= own.lastClock)) return
      const text = utf8.decode(json)
      if (own === undefined) this.claim({ connection, user, client, lastClock: clock, json: text })
      else {
        own.lastClock = clock
        own.json = text
        this.markChanged(own)
      }
      return
    }
  }

  clientOf(connection: Connection): number | null {
    return this.presences.get(connection)?.client ?? null
  }

  /** A client that is connected here keeps its local state. */
  receiveRemote(relay: string, entries: readonly PresenceEntry[]): void {
    const local = new Set(Array.from(this.presences.values(), ({ client }) => client))
    this.remote ??= new RemotePresence()
    for (const entry of entries) if (!local.has(entry.client)) this.remote.receive(relay, entry)
    if (this.remote.hasChanges()) this.onChange()
  }

  expireRemote(before: number): void {
    this.remote?.expire(before)
    if (this.remote?.hasChanges()) this.onChange()
  }

  localEntries(presences: Iterable<Presence<Connection>> = this.presences.values()): PresenceEntry[] {
    return [...presences].flatMap(({ stamped, user }) => (stamped ? { ...stamped, user: user.id } : []))
  }

  private markChanged(entry: Presence<Connection>): void {
    this.changed.add(entry)
    this.onChange()
  }

  /** Counts a frame against a fixed one-second window. */
  private withinRateLimit(connection: Connection): boolean {
    const now = this.now()
    const rate = this.rates.get(connection)
    // The system clock may have been set back.
    if (rate === undefined || Math.abs(now - rate.since) >= 1000) {
      this.rates.set(connection, { since: now, frames: 1 })
      return true
    }
    rate.frames += 1
    return rate.frames <= MAX_AWARENESS_PER_SECOND
  }

  /** Binds the client id to the connection, unless another user owns it. */
  private claim(initial: Omit<Presence<Connection>, 'checked' | 'stamped'>): void {
    const entry: Presence<Connection> = { ...initial, checked: false, stamped: null }
    this.presences.set(entry.connection, entry)
    this.lookupOwner(entry.client, (owner) => {
      if (this.presences.get(entry.connection) !== entry) return
      entry.checked = owner === null || owner === entry.user.id
      if (entry.checked) this.markChanged(entry)
      else this.presences.delete(entry.connection)
    })
  }

  /** Only the same user may take over an id in use: their previous socket may be half-open. */
  private canClaim(client: number, user: User): boolean {
    for (const other of this.presences.values()) {
      if (other.client !== client) continue
      if (other.user.id !== user.id) return false
      this.presences.delete(other.connection)
      this.changed.delete(other)
    }
    return this.remote?.release(client, user.id) ?? true
  }

  private nextClock(): number {
    this.clock = Math.max(this.clock + 1, this.now())
    return this.clock
  }

  /** A frame with all current states, or null if there are none. */
  snapshot(): Uint8Array | null {
    const entries = [...this.presences.values()].flatMap(({ stamped }) => stamped ?? [])
    if (this.remote !== null) entries.push(...this.remote.all(this.nextClock()))
    return entries.length === 0 ? null : awarenessFrame(entries)
  }

  /** The rate-limited response to an awareness query. */
  query(connection: Connection): Uint8Array | null {
    return this.withinRateLimit(connection) ? this.snapshot() : null
  }

  /** Sends each connection the others' changes since the last flush. Returns the connections with malformed state. */
  flush(all: Iterable<Connection>, send: (to: Connection, frame: Uint8Array) => void): Connection[] {
    const malformed: Connection[] = []
    const entries = new Map<Connection, AwarenessEntry>()
    for (const one of this.changed) {
      if (!one.checked) continue
      const json = stampedState(one.json, one.user)
      if (json === null) malformed.push(one.connection)
      else {
        one.stamped = { client: one.client, clock: this.nextClock(), json }
        entries.set(one.connection, one.stamped)
      }
    }
    if (entries.size > 0) this.onPublish?.(this.localEntries(this.changed))
    this.changed.clear()
    const changes = [...entries.values(), ...(this.remote?.takeChanges(this.nextClock()) ?? [])]
    if (changes.length === 0) return malformed
    const everything = awarenessFrame(changes)
    for (const to of all) {
      const own = entries.get(to)
      if (own === undefined) send(to, everything)
      else if (changes.length > 1) send(to, awarenessFrame(changes.filter((entry) => entry !== own)))
    }
    return malformed
  }

  /** Removes a connection. Returns the removal frame, or null if its state was never broadcast. */
  leave(connection: Connection): Uint8Array | null {
    this.rates.delete(connection)
    const entry = this.presences.get(connection)
    if (entry === undefined) return null
    this.presences.delete(connection)
    this.changed.delete(entry)
    if (entry.stamped === null) return null
    const removal = { client: entry.client, clock: this.nextClock(), json: 'null', user: entry.user.id }
    this.onPublish?.([removal])
    return awarenessFrame([removal])
  }
}
