import type { RawEvent } from '#shared/record/events.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { eventFor } from '#shared/record/withholding.ts'
import { recordFrame } from '#shared/wire/messages.ts'
import type { Connection } from './connection/connection.ts'
import type { ConnectionState } from './connection/connectionState.ts'

/** A new event, and a state that includes it, which decides who gets its body. */
export type RecordPush = { event: RawEvent; state: PlanState }

type Queued = { frame: Uint8Array; push: RecordPush | undefined }

function frameFor({ connection, access }: ConnectionState, { frame, push }: Queued): Uint8Array {
  if (push === undefined) return frame
  const shown = eventFor(push.state, { ...access, user: connection.person.user.id }, push.event)
  return shown === push.event ? frame : recordFrame(shown.seq, shown)
}

/** A room waits one more tick between broadcasts for each this many connections. */
const CONNECTIONS_PER_TICK = 50
/** Well below the send buffer limit, at which a reader is disconnected. */
const MAX_QUEUED_BYTES = 256 * 1024

/**
 * Batches a large room's record events and paces its presence updates. Everyone sends both, so unbatched socket writes
 * would grow with the square of the room's size. Small rooms are not delayed.
 */
export class BroadcastBatcher {
  private readonly connections: ReadonlyMap<Connection, ConnectionState>
  private queue: Queued[] = []
  private bytes = 0
  private ticksWaited = 0

  constructor(connections: ReadonlyMap<Connection, ConnectionState>) {
    this.connections = connections
  }

  add(seq: number, push?: RecordPush): void {
    const frame = recordFrame(seq, push?.event)
    this.queue.push({ frame, push })
    this.bytes += frame.byteLength
    if (this.connections.size <= CONNECTIONS_PER_TICK || this.bytes > MAX_QUEUED_BYTES) this.flush()
  }

  isWaiting(): boolean {
    return this.queue.length > 0 || this.ticksWaited > 0
  }

  /** Flushes and returns true if a broadcast is due. */
  tick(): boolean {
    this.ticksWaited += 1
    if (this.ticksWaited * CONNECTIONS_PER_TICK < this.connections.size) return false
    this.ticksWaited = 0
    this.flush()
    return true
  }

  flush(): void {
    const { queue } = this
    if (queue.length === 0) return
    this.queue = []
    this.bytes = 0
    for (const [connection, state] of this.connections) {
      if (connection.schema === null) continue
      const frames = queue.map((queued) => frameFor(state, queued))
      if (connection.sendBatch) connection.sendBatch(frames)
      else for (const frame of frames) connection.send(frame)
    }
  }
}
