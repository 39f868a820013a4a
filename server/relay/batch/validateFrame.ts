import { MAX_FRAME_BYTES, MAX_UPDATE_BYTES } from '#shared/plan/validation/limits.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { Basis } from '#shared/wire/messages.ts'
import { type FrameOutcome, refusalToWrite } from '../connection/ackState.ts'
import type { ConnectionState } from '../connection/connectionState.ts'
import type { Broadcast } from '../connection/stockCopy.ts'
import type { Sender } from '../validate/missedEdits.ts'
import type { AppliedUpdate, CandidateUpdate, UpdateVerdict } from '../validate/textIndex.ts'

/** A connection is closed after this many rebuilds. Each delays its plan, and a correct client causes none. */
const MAX_REBUILDS = 4

/** An update frame awaiting its batch. */
export type PendingFrame = {
  state: ConnectionState
  nth: number
  step2: boolean
  update: Uint8Array
  basis: Basis | null
  /** Set for a sender that cannot merge, with the last broadcast that it had read. */
  sender: (Omit<Sender, 'unread'> & { read: Broadcast }) | null
  /** Set if an earlier attempt refused it. */
  refusal: RefusalCode | null
  /** Revalidating the batch must not charge the disk quota twice. */
  isCharged: boolean
}

/** Only frames of kind 'stored' are appended. */
export type ValidatedFrame = { item: PendingFrame } & (
  | { kind: 'kept' | 'gap' | 'deferred' | 'stale' }
  | { kind: 'refused'; code: RefusalCode }
  | ({ kind: 'stored' } & AppliedUpdate)
)
export type AcceptedFrame = Extract<ValidatedFrame, { kind: 'stored' }>

/** Whether a frame may be written if it is valid and new. Decided before validation, because Yjs cannot roll back. */
export type FrameAdmission = {
  item: PendingFrame
  denied: RefusalCode | null
  isStale: boolean
  candidate: CandidateUpdate
}

/** Why a frame is refused unread, or null. */
export const priorRefusal = ({ refusal, state }: PendingFrame): RefusalCode | null =>
  refusal ?? (state.rebuilds >= MAX_REBUILDS ? 'too-many' : state.stock?.hasClashed ? 'conflict' : null)

/** Refuses a frame that the text has already taken in, which costs a rebuild of the replica. */
export function refuseApplied(item: PendingFrame, code: RefusalCode): void {
  item.refusal = code
  item.state.rebuilds += 1
  if (item.state.rebuilds === MAX_REBUILDS) item.state.connection.close(1013, 'too-many')
}

export function admitFrame(item: PendingFrame, isStale: boolean, sender?: Sender): FrameAdmission {
  const { state, update, step2, isCharged } = item
  const denied = refusalToWrite(state.access, state.connection.schema)
  const candidate = {
    update,
    maxBytes: step2 ? MAX_FRAME_BYTES : MAX_UPDATE_BYTES,
    dryRun: denied !== null || isStale || !(isCharged || state.disk.hasTokens()),
    barredClients: [...state.rejectedClients.keys()],
    ...(sender && { sender }),
  }
  return { item, denied, isStale, candidate }
}

/** Combines a frame's admission with the text's verdict, and charges the disk quota. */
export function conclude({ item, denied, isStale }: FrameAdmission, verdict: UpdateVerdict): ValidatedFrame {
  switch (verdict.kind) {
    case 'applied': {
      const { update, clients, deletes, isLive } = verdict
      // Charge before the commit, or every frame of the batch would pass.
      if (!item.isCharged) item.state.disk.consume(update.byteLength)
      item.isCharged = true
      return { item, kind: 'stored', update, clients, deletes, isLive }
    }
    case 'withheld': {
      const code =
        denied ?? verdict.clients.map((client) => item.state.rejectedClients.get(client)).find(Boolean)
      if (code !== undefined) return { item, kind: 'refused', code }
      // The sender keeps a deferred update until the quota refills (Room.tick).
      return { item, kind: isStale ? 'stale' : 'deferred' }
    }
    case 'known':
      // A deletion may be known only because a colleague replaced the same words.
      return { item, kind: isStale && !item.step2 ? 'stale' : 'kept' }
    case 'corrupted':
      refuseApplied(item, 'malformed')
      return { item, kind: 'refused', code: 'malformed' }
    case 'refused':
      if (verdict.code === 'conflict' && item.state.stock !== null) item.state.stock.hasClashed = true
      return { item, ...verdict }
    case 'gap':
      return { item, kind: 'gap' }
  }
}

export function outcomeOf(validated: ValidatedFrame): FrameOutcome {
  const { nth, step2 } = validated.item
  if (validated.kind === 'refused') return { kind: 'refused', code: validated.code, nth, step2 }
  return { kind: validated.kind === 'stored' ? 'kept' : validated.kind, nth, step2 }
}
