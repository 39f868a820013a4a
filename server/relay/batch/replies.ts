import { ackFrame, deniedFrame, refusedFrame, staleFrame, SYNC, syncFrame } from '#shared/wire/messages.ts'
import type { RelayMetrics } from '../../ops/relayMetrics.ts'
import { settleFrame } from '../connection/ackState.ts'
import type { RoomText } from '../planText.ts'
import { refusalMark } from '../validate/missedEdits.ts'
import { outcomeOf, type ValidatedFrame } from './validateFrame.ts'

/** Tells the senders of a committed batch what became of their frames, with one ack per connection at the end. */
export function sendReplies(
  frames: readonly ValidatedFrame[],
  text: RoomText,
  metrics: RelayMetrics | null,
): void {
  for (const frame of frames) {
    const { state } = frame.item
    const { connection } = state
    const { ackState, reply } = settleFrame(state.ackState, outcomeOf(frame))
    state.ackState = ackState
    if (reply.kind === 'resync') connection.send(syncFrame(SYNC.step1, text.vector()))
    if (reply.kind === 'stale') connection.send(staleFrame())
    if (reply.kind !== 'refused') continue
    metrics?.refused(text.plan, reply.code)
    connection.send(
      connection.schema === null ? deniedFrame(reply.code) : refusedFrame(reply.nth, reply.code),
    )
    if (reply.code !== 'conflict' || !connection.isOpen()) continue
    connection.send(syncFrame(SYNC.update, refusalMark()))
    // y-websocket does not reconnect after this code, and reports it.
    connection.close(4409, reply.code)
  }
  for (const { item } of frames) {
    const { state } = item
    if (state.ackState.settled === state.acked) continue
    state.acked = state.ackState.settled
    if (state.connection.schema !== null) state.connection.send(ackFrame(state.acked, text.seq))
  }
}
