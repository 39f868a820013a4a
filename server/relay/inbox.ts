import * as decoding from 'lib0/decoding'
import type { UserId } from '#shared/plan/ids.ts'
import { MAX_VECTOR_BYTES } from '#shared/plan/validation/limits.ts'
import { SYNC } from '#shared/wire/messages.ts'
import { Backpressure, MAX_PENDING_FRAMES } from '../ops/limits/backpressure.ts'
import type { PendingFrame } from './batch/validateFrame.ts'
import { basisOnArrival } from './batch/writeGuard.ts'
import type { ConnectionState } from './connection/connectionState.ts'
import { isEmptyVector } from './connection/stockCopy.ts'
import { DigestRequests } from './sync/digestRequests.ts'
import { SyncRequests } from './sync/syncRequests.ts'
import { isStateVector } from './validate/validateUpdate.ts'

/** A room's updates and requests that wait for its next batch. */
export class RoomInbox {
  readonly syncs = new SyncRequests()
  readonly digests = new DigestRequests()
  private frames: PendingFrame[] = []
  private blocked: { users: Map<UserId, Backpressure>; refills: (() => void)[] } | null = null

  hasUpdates(): boolean {
    return this.frames.length > 0
  }

  /** Returns false or throws if the message is malformed. `client` is the id in the connection's presence. */
  addSyncMessage(state: ConnectionState, decoder: decoding.Decoder, client: number | null): boolean {
    const step = decoding.readVarUint(decoder)
    const payload = decoding.readVarUint8Array(decoder)
    const basis = basisOnArrival(state, step)
    const returning = state.stock?.isReturning ? state.stock : null
    if (step === SYNC.step1) {
      if (!isStateVector(payload)) return false
      if (payload.byteLength > MAX_VECTOR_BYTES) state.connection.close(1009, 'too-large')
      else if (returning === null) this.syncs.request(state, payload)
      else {
        returning.vector = payload
        // An empty copy has no backlog.
        if (isEmptyVector(payload) && !returning.hasSentBacklog) this.endReturn(state)
      }
    } else if (step === SYNC.step2 || step === SYNC.update) {
      state.received += 1
      const [nth, step2] = [state.received, step === SYNC.step2]
      if (returning !== null) returning.hasSentBacklog ||= step2
      if (returning?.hasSentBacklog === false) return true
      const sender = state.stock && {
        client,
        isBacklog: step2 || returning !== null,
        vector: returning !== null && step2 ? (returning.vector ?? Uint8Array.of(0)) : null,
        read: state.stock.read,
      }
      this.frames.push({ state, nth, step2, basis, sender, update: payload, refusal: null, isCharged: false })
    } else return false
    return true
  }

  /** Lets a returning program have the text. Returns whether it had asked for it, so that a batch is due. */
  endReturn(state: ConnectionState): boolean {
    const { stock } = state
    if (!stock?.isReturning || stock.hasClashed) return false
    stock.isReturning = false
    if (stock.vector !== null) this.syncs.request(state, stock.vector)
    return stock.vector !== null
  }

  /** Starts a batch: returns the updates, and makes the requests due after its commit. */
  take(): PendingFrame[] {
    const { frames } = this
    this.frames = []
    this.syncs.beginBatch()
    this.digests.beginBatch()
    this.unblock()
    return frames
  }

  /** Until the next batch, users get separate credits here, so that a slow plan does not pause their other plans. */
  block(): void {
    this.blocked ??= { users: new Map(), refills: [] }
  }

  isBlocked(): boolean {
    return this.blocked !== null
  }

  unblock(): void {
    const { blocked } = this
    this.blocked = null
    if (blocked !== null) for (const refill of blocked.refills) refill()
  }

  /** Null unless blocked. */
  backpressureFor(user: UserId): Backpressure | null {
    if (this.blocked === null) return null
    const { users, refills } = this.blocked
    const backpressure =
      users.get(user) ?? new Backpressure((refill) => refills.push(refill), MAX_PENDING_FRAMES)
    users.set(user, backpressure)
    return backpressure
  }
}
