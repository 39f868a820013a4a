import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { Role, Stage } from '#shared/record/roles.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'

/**
 * Immutable acknowledgement state of one connection (shared/wire/messages.ts).
 *
 * 1. `settled` counts the leading frames that were stored, already known or explicitly refused.
 * 2. After a gap, a stale update or a deferred one, acks are `held` until a sync step 2 is stored or known.
 * 3. A sync step 2 can have a gap through a race. After MAX_GAPS in a row it is refused, to end the resync loop.
 * 4. After two identical refusals in a row, a frame with a gap gets the same refusal instead of a resync.
 */
export type AckState = {
  readonly settled: number
  readonly held: boolean
  /** Consecutive sync step 2 frames with a gap. */
  readonly gaps: number
  readonly refusal: { readonly code: RefusalCode; readonly times: number } | null
}

export const INITIAL_ACK_STATE: AckState = { settled: 0, held: false, gaps: 0, refusal: null }

/** The client retries each resync with backoff. */
const MAX_GAPS = 8

/** The result for frame `nth`. `step2` is true for a sync step 2. */
export type FrameOutcome = { nth: number; step2: boolean } & (
  | { kind: 'kept' }
  | { kind: 'gap' }
  | { kind: 'deferred' }
  | { kind: 'stale' }
  | { kind: 'refused'; code: RefusalCode }
)

export type Reply =
  | { kind: 'none' }
  | { kind: 'resync' }
  | { kind: 'stale' }
  | { kind: 'refused'; nth: number; code: RefusalCode }

const NONE: Reply = { kind: 'none' }

/** Returns the next state and the immediate reply. Acks are derived from `settled`. */
export function settleFrame(ackState: AckState, outcome: FrameOutcome): { ackState: AckState; reply: Reply } {
  const { nth, step2 } = outcome
  const { held, refusal } = ackState
  switch (outcome.kind) {
    case 'kept': {
      const open = !held || step2
      return {
        ackState: open ? { ...INITIAL_ACK_STATE, settled: nth } : { ...ackState, refusal: null },
        reply: NONE,
      }
    }
    case 'refused':
      return refuse(ackState, nth, outcome.code)
    case 'deferred':
      return { ackState: { ...ackState, held: true }, reply: NONE }
    case 'stale':
      return { ackState: { ...ackState, held: true }, reply: held && !step2 ? NONE : { kind: 'stale' } }
    case 'gap': {
      if (refusal !== null && refusal.times >= 2) return refuse(ackState, nth, refusal.code)
      const gaps = step2 ? ackState.gaps + 1 : ackState.gaps
      if (gaps >= MAX_GAPS) return refuse({ ...ackState, gaps }, nth, 'malformed')
      return {
        ackState: { ...ackState, held: true, gaps },
        reply: held && !step2 ? NONE : { kind: 'resync' },
      }
    }
  }
}

function refuse(ackState: AckState, nth: number, code: RefusalCode): { ackState: AckState; reply: Reply } {
  const times = ackState.refusal?.code === code ? ackState.refusal.times + 1 : 1
  const settled = ackState.held ? ackState.settled : nth
  return {
    ackState: { ...ackState, settled, refusal: { code, times } },
    reply: { kind: 'refused', nth, code },
  }
}

/** Why a connection may not write, or null if it may. Stock y-websocket clients have no schema. */
export function refusalToWrite(
  access: { role: Role; stage: Stage },
  schema: number | null,
): RefusalCode | null {
  if (!mayWrite(access.role, access.stage))
    return mayWrite(access.role, 'draft') ? 'plan-frozen' : 'not-allowed'
  return schema !== null && schema < TEXT_SCHEMA ? 'old-schema' : null
}
