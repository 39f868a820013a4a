/**
 * Sync over HTTP, for networks that block WebSockets: POST /api/text/:plan/exchange.
 *
 *   request   string protocol   SUBPROTOCOL
 *             string epoch      from the last access frame, or ''
 *             varuint seq       log position from the last response, or 0
 *             frames            sync step 1 (required), sync step 2 or updates, basis, digest request
 *   response  frames            access, sync step 1, acks and refusals (numbered within this request),
 *                               the updates that the client lacks, and finally `ack 0 seq`
 *
 * Each frame (messages.ts) is a varuint8array. A second sync step 1 in a response replaces the first and requests
 * a resync. If the log is still at `seq` and the request has no update, the response has no sync frames.
 * If the epoch differs from the relay's, nothing is stored and the response is only the access frame.
 */
import * as decoding from 'lib0/decoding'
import * as encoding from 'lib0/encoding'
import { MAX_EXCHANGE_FRAMES } from '#shared/plan/validation/limits.ts'

export type Exchange = { protocol: string; epoch: string; seq: number; frames: readonly Uint8Array[] }

function writeAll(encoder: encoding.Encoder, frames: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  for (const frame of frames) encoding.writeVarUint8Array(encoder, frame)
  return encoding.toUint8Array(encoder)
}

function readAll(decoder: decoding.Decoder, max: number): Uint8Array[] {
  const frames: Uint8Array[] = []
  while (decoding.hasContent(decoder)) {
    if (frames.length === max) throw new RangeError('too many frames')
    frames.push(decoding.readVarUint8Array(decoder))
  }
  return frames
}

export function writeExchange({ protocol, epoch, seq, frames }: Exchange): Uint8Array<ArrayBuffer> {
  const encoder = encoding.createEncoder()
  encoding.writeVarString(encoder, protocol)
  encoding.writeVarString(encoder, epoch)
  encoding.writeVarUint(encoder, seq)
  return writeAll(encoder, frames)
}

/** Decodes a request. Throws on malformed input. */
export function readExchange(bytes: Uint8Array): Exchange {
  const decoder = decoding.createDecoder(bytes)
  return {
    protocol: decoding.readVarString(decoder),
    epoch: decoding.readVarString(decoder),
    seq: decoding.readVarUint(decoder),
    frames: readAll(decoder, MAX_EXCHANGE_FRAMES),
  }
}

export const writeFrames = (frames: readonly Uint8Array[]): Uint8Array<ArrayBuffer> =>
  writeAll(encoding.createEncoder(), frames)

/** Decodes a response. Throws on malformed input. */
export const readFrames = (bytes: Uint8Array): Uint8Array[] =>
  readAll(decoding.createDecoder(bytes), Infinity)
