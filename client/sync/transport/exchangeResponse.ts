import * as decoding from 'lib0/decoding'
import { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { readFrames } from '#shared/wire/exchange.ts'
import {
  MESSAGE,
  readAck,
  readDigest,
  readRecord,
  readRefused,
  readAccess,
  readSynced,
  type AccessMessage,
  SYNC,
  type Synced,
} from '#shared/wire/messages.ts'
import { NetworkError } from '../../api/errors.ts'

/** The response to an HTTP exchange (shared/wire/exchange.ts). */
export type ExchangeResponse = {
  access: AccessMessage | null
  /** The relay's state vector before the request, and a second one if the update had a gap. */
  vectors: Uint8Array[]
  updates: Uint8Array[]
  /** The state after `updates`; null if the response has no sync reply. */
  synced: Synced | null
  /** The sent update must be merged with `updates` first. */
  stale: boolean
  /** The sent update is committed. */
  acked: boolean
  refused: RefusalCode | null
  /** The log position after this response. */
  seq: number
  record: number
  digest: Uint8Array | null
}

/** Throws NetworkError for a malformed response. */
export function parseExchangeResponse(bytes: Uint8Array): ExchangeResponse {
  try {
    return answerOf(readFrames(bytes))
  } catch (cause) {
    throw new NetworkError('no answer of ours', { cause })
  }
}

function answerOf(frames: readonly Uint8Array[]): ExchangeResponse {
  const answer: ExchangeResponse = {
    access: null,
    vectors: [],
    updates: [],
    synced: null,
    stale: false,
    acked: false,
    refused: null,
    seq: 0,
    record: 0,
    digest: null,
  }
  for (const frame of frames) {
    const decoder = decoding.createDecoder(frame)
    switch (decoding.readVarUint(decoder)) {
      case MESSAGE.access:
        answer.access = readAccess(decoder)
        break
      case MESSAGE.sync: {
        const isVector = decoding.readVarUint(decoder) === SYNC.step1
        const bytes = decoding.readVarUint8Array(decoder)
        if (isVector) answer.vectors.push(bytes)
        else answer.updates.push(bytes)
        break
      }
      case MESSAGE.ack: {
        const { count, seq } = readAck(decoder)
        if (count > 0) answer.acked = true
        answer.seq = seq
        break
      }
      case MESSAGE.synced:
        answer.synced = readSynced(decoder)
        break
      case MESSAGE.stale:
        answer.stale = true
        break
      case MESSAGE.refused:
        answer.refused = RefusalCode.safeParse(readRefused(decoder).code).data ?? 'malformed'
        break
      case MESSAGE.record:
        answer.record = readRecord(decoder)
        break
      case MESSAGE.digest:
        answer.digest = readDigest(decoder)
    }
  }
  return answer
}
