/**
 * The y-websocket protocol and Gongni's extensions.
 *
 * A frame is a varuint type followed by a body. Types 0 to 3 (sync, awareness, auth, query awareness) are
 * y-protocols'. Types from 100 are sent only to connections that negotiated SUBPROTOCOL, so stock
 * y-websocket clients work unchanged.
 *
 *   100 ack      varuint count, varuint seq   this connection's first `count` update frames (sync step 2 or update)
 *                                             are stored, already known or refused; the log is at `seq`
 *   101 refused  varuint nth, string code     the nth update frame (from 1) was refused; codes are in refusals.ts
 *   102 access   string user, string epoch, string role, string stage, varuint schema, uint8 mayWrite
 *                                             sent first, and whenever role or stage changes. A client must not
 *                                             send edits made by anyone other than `user`
 *   103 record   varuint seq, [string event]  the plan's journal is now at `seq`. `event` is that event as JSON;
 *                                             without it, or after a gap, fetch what is missing
 *   104 digest   request: varuint format      see shared/text/digest.ts. May be dropped under load: retry later
 *                response: varuint8array      SHA-256 of the text as of the updates sent before this frame
 *
 * Conditional updates (docs/develop/merging.md). Only a connection that has sent 105 receives 106 to 108.
 *
 *   105 basis    to the relay: varuint seq, varuint graceMs, uint8 exclusive, varuint madeAt
 *                                             the condition for the update frames that follow; see Basis
 *   106 position varuint seq                  the updates sent so far bring the client to log position `seq`
 *   107 synced   varuint seq, varuint8array   follows the answer to sync step 1: its log position and state vector
 *   108 stale                                 an update failed its condition. It and later ones are not logged or
 *                                             acked until a sync step 2 is accepted: sync, merge, and send that
 *
 * An update that lacks its predecessor is answered with sync step 1 (resync) and is not counted
 * as refused; it is acked once the following step 2 is stored.
 */
import * as decoding from 'lib0/decoding'
import * as encoding from 'lib0/encoding'
import { UserId } from '#shared/plan/ids.ts'
import { DIGEST_FORM } from '#shared/text/digest.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'

export const MESSAGE = {
  sync: 0,
  awareness: 1,
  auth: 2,
  queryAwareness: 3,
  ack: 100,
  refused: 101,
  access: 102,
  record: 103,
  digest: 104,
  basis: 105,
  position: 106,
  synced: 107,
  stale: 108,
} as const
export const SYNC = { step1: 0, step2: 1, update: 2 } as const

/**
 * The WebSocket subprotocol carries the protocol version, then the client's text schema. A page with an older
 * protocol version cannot connect and keeps its edits until it is reloaded.
 */
export const SUBPROTOCOL_PREFIX = 'gongni.2.schema.'
export const SUBPROTOCOL = `${SUBPROTOCOL_PREFIX}${SCHEMA_VERSION}`

export type AccessMessage = {
  user: UserId
  epoch: string
  role: string
  stage: string
  schema: number
  mayWrite: boolean
}

/** Edits that cross within this time are live typing: Yjs alone merges them and nobody is interrupted. */
export const LIVE_MS = 2_000

/** The condition under which the relay accepts an update. */
export type Basis = {
  /** The log position that the sender has applied. */
  seq: number
  /** Other connections' writes after `seq` are tolerated while younger than this. */
  graceMs: number
  /** Other conditional writers must see this update before they write, whatever their grace. */
  exclusive: boolean
  /** The sender's monotonic clock in ms. A live update that was delayed by more than its grace gets none. */
  madeAt: number
}

/** The relay's state when it answered a sync step 1. */
export type Synced = { seq: number; vector: Uint8Array }

export const encodeFrame = (type: number, write: (encoder: encoding.Encoder) => void): Uint8Array =>
  encoding.encode((encoder) => {
    encoding.writeVarUint(encoder, type)
    write(encoder)
  })

/** A frame of the y-websocket protocol's sync type. */
export function syncFrame(step: number, payload: Uint8Array): Uint8Array {
  const head: number[] = [MESSAGE.sync, step]
  for (let rest = payload.byteLength; ; rest = Math.floor(rest / 128)) {
    head.push(rest < 128 ? rest : (rest % 128) + 128)
    if (rest < 128) break
  }
  // One allocation on the broadcast path; a lib0 encoder needs three.
  const frame = new Uint8Array(head.length + payload.byteLength)
  frame.set(head)
  frame.set(payload, head.length)
  return frame
}

export const ackFrame = (count: number, seq: number): Uint8Array =>
  encodeFrame(MESSAGE.ack, (e) => {
    encoding.writeVarUint(e, count)
    encoding.writeVarUint(e, seq)
  })

export const refusedFrame = (nth: number, code: string): Uint8Array =>
  encodeFrame(MESSAGE.refused, (e) => {
    encoding.writeVarUint(e, nth)
    encoding.writeVarString(e, code)
  })

/** A refusal for a stock client: "permission denied", which y-websocket prints as a warning. */
export const deniedFrame = (code: string): Uint8Array =>
  encodeFrame(MESSAGE.auth, (e) => {
    encoding.writeVarUint(e, 0)
    encoding.writeVarString(e, code)
  })

export const accessFrame = (s: AccessMessage): Uint8Array =>
  encodeFrame(MESSAGE.access, (e) => {
    encoding.writeVarString(e, s.user)
    encoding.writeVarString(e, s.epoch)
    encoding.writeVarString(e, s.role)
    encoding.writeVarString(e, s.stage)
    encoding.writeVarUint(e, s.schema)
    encoding.writeUint8(e, s.mayWrite ? 1 : 0)
  })

export const recordFrame = (seq: number, event?: object): Uint8Array =>
  encodeFrame(MESSAGE.record, (e) => {
    encoding.writeVarUint(e, seq)
    if (event !== undefined) encoding.writeVarString(e, JSON.stringify(event))
  })

export const digestRequestFrame = (): Uint8Array =>
  encodeFrame(MESSAGE.digest, (e) => encoding.writeVarUint(e, DIGEST_FORM))

export const digestFrame = (digest: Uint8Array): Uint8Array =>
  encodeFrame(MESSAGE.digest, (e) => encoding.writeVarUint8Array(e, digest))

export const basisFrame = ({ seq, graceMs, exclusive, madeAt }: Basis): Uint8Array =>
  encodeFrame(MESSAGE.basis, (e) => {
    encoding.writeVarUint(e, seq)
    encoding.writeVarUint(e, graceMs)
    encoding.writeUint8(e, exclusive ? 1 : 0)
    encoding.writeVarUint(e, madeAt)
  })

export const positionFrame = (seq: number): Uint8Array =>
  encodeFrame(MESSAGE.position, (e) => encoding.writeVarUint(e, seq))

export const syncedFrame = ({ seq, vector }: Synced): Uint8Array =>
  encodeFrame(MESSAGE.synced, (e) => {
    encoding.writeVarUint(e, seq)
    encoding.writeVarUint8Array(e, vector)
  })

export const staleFrame = (): Uint8Array => Uint8Array.of(MESSAGE.stale)

export const readBasis = (d: decoding.Decoder): Basis => ({
  seq: decoding.readVarUint(d),
  graceMs: decoding.readVarUint(d),
  exclusive: decoding.readVarUint(d) === 1,
  madeAt: decoding.readVarUint(d),
})

export const readPosition = (d: decoding.Decoder): number => decoding.readVarUint(d)

export const readSynced = (d: decoding.Decoder): Synced => ({
  seq: decoding.readVarUint(d),
  vector: decoding.readVarUint8Array(d),
})

export const readAck = (d: decoding.Decoder): { count: number; seq: number } => ({
  count: decoding.readVarUint(d),
  seq: decoding.readVarUint(d),
})

export const readRefused = (d: decoding.Decoder): { nth: number; code: string } => ({
  nth: decoding.readVarUint(d),
  code: decoding.readVarString(d),
})

export const readAccess = (d: decoding.Decoder): AccessMessage => ({
  user: UserId.parse(decoding.readVarString(d)),
  epoch: decoding.readVarString(d),
  role: decoding.readVarString(d),
  stage: decoding.readVarString(d),
  schema: decoding.readVarUint(d),
  mayWrite: decoding.readUint8(d) === 1,
})

export const readRecord = (d: decoding.Decoder): number => decoding.readVarUint(d)

/** The optional rest of a record frame, after `readRecord`. */
export const readPushedEvent = (d: decoding.Decoder): unknown =>
  decoding.hasContent(d) ? JSON.parse(decoding.readVarString(d)) : undefined

/** Whether a digest request asks for the supported format. */
export const isSupportedDigestRequest = (d: decoding.Decoder): boolean =>
  decoding.readVarUint(d) === DIGEST_FORM

export const readDigest = (d: decoding.Decoder): Uint8Array => decoding.readVarUint8Array(d)
