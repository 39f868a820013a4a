import * as encoding from 'lib0/encoding'
import { encodeFrame, MESSAGE } from '#shared/wire/messages.ts'

/** `json` is the client's state, or 'null' after it has left. */
export type AwarenessEntry = { client: number; clock: number; json: string }

export function awarenessFrame(entries: readonly AwarenessEntry[]): Uint8Array {
  const inner = encoding.createEncoder()
  encoding.writeVarUint(inner, entries.length)
  for (const entry of entries) {
    encoding.writeVarUint(inner, entry.client)
    encoding.writeVarUint(inner, entry.clock)
    encoding.writeVarString(inner, entry.json)
  }
  return encodeFrame(MESSAGE.awareness, (e) => encoding.writeVarUint8Array(e, encoding.toUint8Array(inner)))
}

/** An empty frame. y-websocket reconnects after 30 seconds without a message. */
export const KEEPALIVE = awarenessFrame([])
