/**
 * An in-memory relay for the client's tests. It delivers the frames of shared/wire/messages.ts in order, when
 * the test says so, and keeps everything it acknowledged in `doc`. It ignores the basis of updates:
 * merging.test.ts uses the real relay.
 */
import { createHash } from 'node:crypto'
import * as decoding from 'lib0/decoding'
import * as Y from 'yjs'
import type { UserId } from '#shared/plan/ids.ts'
import { MAX_UPDATE_BYTES } from '#shared/plan/limits.ts'
import type { Refusal } from '#shared/plan/refusals.ts'
import { digestOf } from '#shared/text/digest.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { FROM_HEADER } from '#shared/wire/api.ts'
import { readExchange, writeFrames } from '#shared/wire/exchange.ts'
import {
  ackFrame,
  digestFrame,
  MESSAGE,
  recordFrame,
  refusedFrame,
  accessFrame,
  SYNC,
  syncedFrame,
  syncFrame,
  type AccessMessage,
} from '#shared/wire/messages.ts'

const DRAFT: Omit<AccessMessage, 'user'> = {
  epoch: 'e1',
  role: 'member',
  stage: 'draft',
  schema: SCHEMA_VERSION,
  mayWrite: true,
}

export class SimRelay {
  doc = new Y.Doc()
  access = DRAFT
  /** The user of the browser's current cookie, if it differs from the page's user. */
  cookie: UserId | null = null
  /** Count of frames received, of any kind. */
  framesReceived = 0
  /** Network down: connections fail, open ones are cut. */
  down = false
  /** WebSockets are blocked, but HTTP works. */
  socketless = false
  /** Sockets open but stay silent. */
  mute = false
  exchanges = 0
  /** Number of events in the plan's journal. */
  record = 0
  /** Count of digest requests. */
  digests = 0
  /** Frames wait for `deliver` instead of being handled at once. */
  held = false
  /** Update frames that carried something new while writing was refused. */
  refusals = 0
  connections = 0
  /** Count of sync step 2 frames with missing dependencies. */
  gaps = 0
  readonly lines = new Set<SimConnection>()
  private queue: (() => void)[] = []

  later(act: () => void): void {
    this.queue.push(act)
    if (!this.held) queueMicrotask(() => this.deliver())
  }

  /** Handles up to `count` queued frames. */
  deliver(count = Infinity): void {
    for (let left = count; left > 0; left--) {
      const act = this.queue.shift()
      if (act === undefined) return
      act()
    }
  }

  isIdle(): boolean {
    return this.queue.length === 0
  }

  /** Closes every connection, with the given code or as a network failure. */
  cut(code?: number): void {
    this.queue = []
    for (const line of this.lines) line.drop(code)
  }

  join(line: SimConnection): void {
    this.connections += 1
    this.lines.add(line)
    this.tell(line)
    line.get(syncFrame(SYNC.step1, Y.encodeStateVector(this.doc)))
  }

  /** Changes access and notifies every connection, as the real relay does within a second. */
  setAccess(change: Partial<AccessMessage>): void {
    this.access = { ...this.access, ...change }
    for (const line of this.lines) this.tell(line)
  }

  private tell(line: SimConnection): void {
    line.get(accessFrame({ ...this.access, user: this.cookie ?? line.user }))
  }

  digest(): Uint8Array {
    return digestOf(this.doc, (content) => createHash('sha256').update(content).digest())
  }

  take(line: SimConnection, frame: Uint8Array): void {
    if (!this.lines.has(line)) return
    this.framesReceived += 1
    const decoder = decoding.createDecoder(frame)
    const type = decoding.readVarUint(decoder)
    if (type === MESSAGE.digest) {
      this.digests += 1
      line.get(digestFrame(this.digest()))
    }
    if (type !== MESSAGE.sync) return
    const step = decoding.readVarUint(decoder)
    const payload = decoding.readVarUint8Array(decoder)
    if (step === SYNC.step1) {
      line.get(syncFrame(SYNC.step2, Y.encodeStateAsUpdate(this.doc, payload)))
      line.get(syncedFrame({ seq: 1, vector: Y.encodeStateVector(this.doc) }))
      return
    }
    line.frames += 1
    if (step === SYNC.update && payload.byteLength > MAX_UPDATE_BYTES) {
      this.refusals += 1
      line.get(refusedFrame(line.frames, 'too-large'))
      return
    }
    const copy = new Y.Doc()
    Y.applyUpdate(copy, Y.encodeStateAsUpdate(this.doc))
    let news = false
    copy.on('update', () => {
      news = true
    })
    Y.applyUpdate(copy, payload)
    if (copy.store.pendingStructs !== null || copy.store.pendingDs !== null) {
      if (step === SYNC.step2) this.gaps += 1
      if (this.gaps >= 8) line.get(refusedFrame(line.frames, 'malformed'))
      else if (step === SYNC.step2 || !line.waits)
        line.get(syncFrame(SYNC.step1, Y.encodeStateVector(this.doc)))
      line.waits = true
      return
    }
    if (news && !this.access.mayWrite) {
      this.refusals += 1
      line.get(refusedFrame(line.frames, 'not-allowed'))
      return
    }
    if (line.waits && step !== SYNC.step2) return
    line.waits = false
    this.doc = copy
    for (const other of this.lines) if (other !== line && news) other.get(syncFrame(SYNC.update, payload))
    line.get(ackFrame(line.frames, 1))
  }
}

/** The client's end of a connection. */
export type SimConnection = {
  user: UserId
  frames: number
  waits: boolean
  get: (frame: Uint8Array) => void
  drop: (code?: number) => void
}

/** A `fetch` that answers HTTP exchanges, even while sockets are blocked. */
export function fetchOf(relay: SimRelay, user: UserId): typeof fetch {
  return async (_url, init) => {
    if (relay.down) throw new TypeError('no network')
    const from = new Headers(init?.headers).get(FROM_HEADER)
    if (from !== null && from !== (relay.cookie ?? user))
      return Response.json({ refusal: 'signed-out' } satisfies Refusal, { status: 401 })
    if (!(init?.body instanceof Uint8Array)) throw new TypeError('only exchanges are answered')
    const { epoch, frames } = readExchange(init.body)
    relay.exchanges += 1
    const answer: Uint8Array[] = []
    const line: SimConnection = {
      user,
      frames: 0,
      waits: false,
      get: (frame) => void answer.push(frame),
      drop: () => undefined,
    }
    relay.join(line)
    const taken = new Promise<void>((resolve) => {
      relay.later(() => {
        if (epoch === '' || epoch === relay.access.epoch) for (const frame of frames) relay.take(line, frame)
        relay.lines.delete(line)
        resolve()
      })
    })
    await taken
    const body = writeFrames([...answer, ackFrame(0, 1), recordFrame(relay.record)])
    return new Response(body, { headers: { 'content-type': 'application/octet-stream' } })
  }
}

export function socketOf(relay: SimRelay, user: UserId): typeof WebSocket {
  class SimSocket implements SimConnection {
    static readonly CONNECTING = 0
    static readonly OPEN = 1
    static readonly CLOSING = 2
    static readonly CLOSED = 3
    readonly OPEN = 1
    readonly user = user
    readyState = 0
    binaryType = 'arraybuffer'
    frames = 0
    waits = false
    onopen: (() => void) | null = null
    onclose: ((event: { code: number; reason: string }) => void) | null = null
    onmessage: ((event: { data: ArrayBuffer }) => void) | null = null
    onerror: (() => void) | null = null

    constructor() {
      queueMicrotask(() => {
        if (relay.down || relay.socketless) {
          this.drop()
          return
        }
        if (this.readyState !== 0) return
        this.readyState = 1
        this.onopen?.()
        if (relay.mute) relay.connections += 1
        else relay.join(this)
      })
    }

    send(frame: Uint8Array): void {
      relay.later(() => relay.take(this, frame))
    }

    get(frame: Uint8Array): void {
      const data = new Uint8Array(frame).buffer
      relay.later(() => {
        if (this.readyState === 1) this.onmessage?.({ data })
      })
    }

    close(): void {
      this.drop()
    }

    drop(code = 1006): void {
      if (this.readyState === 3) return
      this.readyState = 3
      relay.lines.delete(this)
      queueMicrotask(() => this.onclose?.({ code, reason: '' }))
    }
  }
  return SimSocket as unknown as typeof WebSocket
}
