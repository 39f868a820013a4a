/** The relay's validation without a relay. */
import { TokenBucket } from '../../server/ops/limits/tokenBucket.ts'
import { admitFrame, conclude, type ValidatedFrame } from '../../server/relay/batch/validateFrame.ts'
import type { Connection } from '../../server/relay/connection/connection.ts'
import { type ConnectionState, createConnectionState } from '../../server/relay/connection/connectionState.ts'
import { RoomText } from '../../server/relay/planText.ts'
import { WorkerReplica } from '../../server/relay/replica/replica.ts'
import { type CandidateUpdate, TextIndex, type UpdateVerdict } from '../../server/relay/validate/textIndex.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'

const PLAN = PlanId.parse('p'.repeat(22))
const USER = UserId.parse('u'.repeat(22))
const UNLIMITED = new TokenBucket(0, Infinity)

const nothing = (): void => undefined

/** A writer's connection that discards what it is sent. */
export function writerState(letter: string, download = UNLIMITED): ConnectionState {
  const connection: Connection = {
    person: { user: { id: UserId.parse(letter.repeat(22)), name: letter }, session: letter },
    schema: SCHEMA_VERSION,
    send: nothing,
    sendLarge: nothing,
    setMaxFrameBytes: nothing,
    isOpen: () => true,
    close: nothing,
    ping: nothing,
  }
  return createConnectionState(connection, { role: 'member', stage: 'draft' }, { disk: UNLIMITED, download })
}

/** A text over a log that the caller may extend. */
export function textOver(log: readonly Uint8Array[]): RoomText {
  const stored = (seq = log.length) => ({ snapshot: null, tail: log.slice(0, seq), seq })
  return new RoomText(PLAN, stored(), { load: async (_plan, seq) => stored(seq) })
}

/** Validates as a batch does: on the fast path, or else in a worker. */
export async function submit(
  text: RoomText,
  update: Uint8Array,
): Promise<UpdateVerdict & { isFast: boolean }> {
  const candidate: CandidateUpdate = { update, maxBytes: MAX_FRAME_BYTES, dryRun: false, barredClients: [] }
  const fast = text.validateFast(candidate)
  const verdict = fast ?? (await text.validateInWorker([candidate], USER))[0]
  if (verdict === undefined) throw new Error('the worker returned no verdict')
  return { ...verdict, isFast: fast !== null }
}

/** Runs the worker's validation on this thread. */
export function validatorOver(log: readonly Uint8Array[]) {
  const replica = new WorkerReplica(PLAN, log)
  const index = new TextIndex()
  for (const update of log) index.addLogged(update)
  const validate = (update: Uint8Array, state = writerState('a')): ValidatedFrame => {
    const admission = admitFrame(
      { state, nth: 1, step2: true, update, basis: null, sender: null, refusal: null, isCharged: true },
      false,
    )
    return conclude(admission, replica.validate(admission.candidate, index))
  }
  return { validate, vector: () => index.vector() }
}
