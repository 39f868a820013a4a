import * as decoding from 'lib0/decoding'
import type { PlanId } from '#shared/plan/ids.ts'
import { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { basisFrame, MESSAGE, readAck, readRefused, SYNC, syncFrame } from '#shared/wire/messages.ts'
import type { ConnectedUser } from '../connection/connection.ts'
import type { Relay } from '../relay.ts'
import { exchange } from './httpExchange.ts'

/** An update that a worker made on the text at log position `seq`. */
export type SubmittedUpdate = {
  seq: number
  update: Uint8Array
  /** The text's state vector with the update, which keeps the relay's answer short. */
  vector: Uint8Array
  /** Colleagues' later typing is tolerated while it is younger than this (`Basis`). */
  graceMs?: number
}

/** `retry`: the text has moved on, or the disk quota is used up, and nothing was stored. */
export type Submitted = { seq: number } | { refusal: RefusalCode } | 'retry'

/** Writes to a plan for a caller as a device sends its backlog, so the same checks, quotas and broadcasts apply. */
export async function submitUpdate(
  relay: Relay,
  plan: PlanId,
  person: ConnectedUser,
  { seq, update, vector, graceMs = 0 }: SubmittedUpdate,
): Promise<Submitted> {
  const result = await exchange(relay, { plan, person, schema: SCHEMA_VERSION }, [
    basisFrame({ seq, graceMs, exclusive: true, madeAt: 0 }),
    syncFrame(SYNC.step2, update),
    syncFrame(SYNC.step1, vector),
  ])
  if ('refusal' in result) return result
  for (const frame of result.frames) {
    const decoder = decoding.createDecoder(frame)
    const type = decoding.readVarUint(decoder)
    if (type === MESSAGE.refused) return { refusal: RefusalCode.parse(readRefused(decoder).code) }
    const ack = type === MESSAGE.ack ? readAck(decoder) : null
    if (ack?.count === 1) return { seq: ack.seq }
  }
  return 'retry'
}
