/** A low-level client of the relay's protocol, so that tests can send arbitrary frames. */
import { createHash } from 'node:crypto'
import * as decoding from 'lib0/decoding'
import { WebSocket } from 'ws'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { docDigest } from '#shared/text/digest.ts'
import { BODY } from '#shared/text/schema.ts'
import {
  MESSAGE,
  readAck,
  readDigest,
  readRefused,
  readAccess,
  type AccessMessage,
  SUBPROTOCOL,
  SYNC,
  syncFrame,
} from '#shared/wire/messages.ts'
import type { Person } from './relayProcess.ts'

/** Whether the relay's digest is this document's. */
export const isDigestOf = (doc: Y.Doc, digest: Uint8Array): boolean =>
  docDigest(doc, (content) => createHash('sha256').update(content).digest()).equals(digest)

/** A paragraph as an editor makes it. */
export function paragraphOf(words: string): Y.XmlElement {
  const paragraph = new Y.XmlElement('paragraph')
  paragraph.insert(0, [new Y.XmlText(words)])
  return paragraph
}

export type RawOptions = {
  headers?: Record<string, string>
  /** The subprotocol to offer, ours by default; null for none, as a stock y-websocket client. */
  subprotocol?: string | null
  origin?: string
  /** An API token, sent instead of the cookie and Origin. */
  bearer?: string
  /** A proxy's URL to connect through. */
  via?: string
  /** An existing document to reconnect with. */
  doc?: Y.Doc
}

/** The client side of one connection, over a real or in-memory socket. */
export class Client {
  readonly doc: Y.Doc
  readonly refused: { nth: number; code: string }[] = []
  access: AccessMessage | null = null
  /** The number of Gongni-specific messages received. A stock client must get none. */
  ownMessages = 0
  acked = 0
  sent = 0
  resyncs = 0
  stale = 0
  /** The journal positions received. */
  readonly records: number[] = []
  /** The close code, or the HTTP status of a refused handshake; null while open. */
  closed: number | null = null
  synced = false
  readonly awareness: Uint8Array[] = []
  /** Digests received, and how many did not match this document. */
  digests = 0
  wrongDigests = 0
  private readonly socket: WebSocket
  /** Held local updates, or null when updates are sent at once. */
  private outbox: Uint8Array[] | null = null
  /** Closed locally; further messages are ignored. */
  private isClosedLocally = false
  private readonly waiting = new Set<() => void>()

  constructor(socket: WebSocket, doc: Y.Doc) {
    this.doc = doc
    this.socket = socket
    this.socket.binaryType = 'arraybuffer'
    const onUpdate = (update: Uint8Array, origin: unknown): void => {
      if (origin === this) return
      if (this.outbox === null) this.update(update)
      else this.outbox.push(update)
    }
    this.socket.on('open', () => {
      this.raw(syncFrame(SYNC.step1, Y.encodeStateVector(this.doc)))
      // Earlier edits go out in sync step 2.
      this.doc.on('update', onUpdate)
    })
    this.socket.on('message', (data) => {
      // Unlike a browser, ws delivers buffered messages after terminate().
      if (this.isClosedLocally) return
      if (data instanceof ArrayBuffer) this.receive(new Uint8Array(data))
      this.changed()
    })
    this.socket.on('close', (code) => {
      this.doc.off('update', onUpdate)
      this.closed = code
      this.changed()
    })
    this.socket.on('unexpected-response', (_request, response) => {
      this.closed = response.statusCode ?? 0
      this.changed()
    })
    this.socket.on('error', () => this.changed())
  }

  /** Holds local updates until `release`. */
  hold(): void {
    this.outbox ??= []
  }

  isHolding(): boolean {
    return this.outbox !== null
  }

  /** Sends the held updates, reordered by `ordered`. */
  release(ordered: (updates: Uint8Array[]) => Uint8Array[] = (updates) => updates): void {
    const updates = this.outbox ?? []
    this.outbox = null
    for (const update of ordered(updates)) this.update(update)
  }

  private changed(): void {
    for (const check of this.waiting) check()
  }

  /** Waits for a condition, checked after every socket event. Only the test's timeout bounds it. */
  until(holds: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!holds()) return
        this.waiting.delete(check)
        resolve()
      }
      this.waiting.add(check)
      check()
    })
  }

  private receive(bytes: Uint8Array): void {
    const decoder = decoding.createDecoder(bytes)
    const type = decoding.readVarUint(decoder)
    if (type >= MESSAGE.ack) this.ownMessages += 1
    if (type === MESSAGE.sync) {
      const step = decoding.readVarUint(decoder)
      const payload = decoding.readVarUint8Array(decoder)
      if (step === SYNC.step1) {
        this.resyncs += 1
        this.sent += 1
        this.raw(syncFrame(SYNC.step2, Y.encodeStateAsUpdate(this.doc, payload)))
      } else {
        Y.applyUpdate(this.doc, payload, this)
        if (step === SYNC.step2) this.synced = true
      }
    } else if (type === MESSAGE.ack) this.acked = readAck(decoder).count
    else if (type === MESSAGE.refused) this.refused.push(readRefused(decoder))
    else if (type === MESSAGE.stale) this.stale += 1
    else if (type === MESSAGE.record) this.records.push(decoding.readVarUint(decoder))
    else if (type === MESSAGE.access) this.access = readAccess(decoder)
    else if (type === MESSAGE.digest) {
      this.digests += 1
      if (!isDigestOf(this.doc, readDigest(decoder))) this.wrongDigests += 1
    } else if (type === MESSAGE.awareness) this.awareness.push(decoding.readVarUint8Array(decoder))
  }

  /** Sends an update frame as it is and returns its number on this connection. */
  update(update: Uint8Array): number {
    this.sent += 1
    this.raw(syncFrame(SYNC.update, update))
    return this.sent
  }

  raw(bytes: Uint8Array): void {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(bytes)
  }

  /** Sends the first fragment of a message and never finishes it. */
  sendFragment(bytes: Uint8Array): void {
    this.socket.send(bytes, { fin: false })
  }

  /** Adds a paragraph with these words. */
  type(words: string): void {
    const body = this.doc.getXmlFragment(BODY)
    body.insert(body.length, [paragraphOf(words)])
  }

  text(): string {
    return this.doc.getXmlFragment(BODY).toJSON()
  }

  /** Sends a text frame, which the protocol forbids. */
  rawText(text: string): void {
    this.socket.send(text)
  }

  /** Requests the whole document. */
  requestAll(): void {
    this.raw(syncFrame(SYNC.step1, Uint8Array.of(0)))
  }

  /** Stops reading, as a reader on a stalled network. */
  stall(): void {
    this.socket.pause()
  }

  unstall(): void {
    this.socket.resume()
  }

  close(): void {
    this.isClosedLocally = true
    this.socket.terminate()
  }
}

/** A client over a socket of the real server. */
export class RawClient extends Client {
  constructor(person: Person, plan: PlanId, options: RawOptions = {}) {
    super(dial(person, plan, options), options.doc ?? new Y.Doc())
  }
}

export function dial(person: Person, plan: PlanId, options: RawOptions): WebSocket {
  const { url } = person.server
  const { subprotocol = SUBPROTOCOL, origin = url, via = url } = options
  return new WebSocket(
    `${via.replace(/^http/, 'ws')}/sync/text/${plan}`,
    subprotocol === null ? [] : subprotocol,
    {
      ...(options.bearer === undefined
        ? { headers: { cookie: person.cookie, ...options.headers }, origin }
        : { headers: { authorization: `Bearer ${options.bearer}` } }),
      rejectUnauthorized: false,
    },
  )
}

/** A client whose connection the server refused or closed, with the code in `closed`. */
export async function openClosed(person: Person, plan: PlanId, options: RawOptions = {}): Promise<RawClient> {
  const client = new RawClient(person, plan, options)
  await client.until(() => client.closed !== null)
  return client
}

/** Waits for the initial sync in both directions. Throws if the connection closes first. */
export async function ready<C extends Client>(client: C): Promise<C> {
  const isReady = (): boolean => client.synced && client.resyncs > 0
  await client.until(() => isReady() || client.closed !== null)
  if (!isReady()) throw new Error(`the relay closed the connection before it was ready: ${client.closed}`)
  return client
}

/** A connected client that has the plan's text. */
export const openRaw = (person: Person, plan: PlanId, options: RawOptions = {}): Promise<RawClient> =>
  ready(new RawClient(person, plan, options))
