import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { RecordPush } from '../../relay/broadcastBatcher.ts'
import type { Room } from '../../relay/room.ts'

/** Reads what other relays appended to the logs and journals of open plans, for many rooms per query. */
export class Follower {
  private readonly store: Store
  /** The last journal position that each room has broadcast. */
  private readonly recordSeqs = new WeakMap<Room, number>()
  private next: { rooms: Set<Room>; done: Promise<void> } | null = null
  private running: Promise<unknown> = Promise.resolve()

  constructor(store: Store) {
    this.store = store
  }

  /** Resolves once the rooms have been given everything that was committed before this call. */
  catchUp(rooms: Iterable<Room>): Promise<void> {
    if (this.next === null) {
      const due = new Set<Room>()
      const done = this.running.then(() => {
        this.next = null
        return this.read([...due].filter((room) => !room.closed))
      })
      this.next = { rooms: due, done }
      this.running = Promise.allSettled([done])
    }
    for (const room of rooms) this.next.rooms.add(room)
    return this.next.done
  }

  recordSeq(room: Room): number {
    return this.recordSeqs.get(room) ?? 0
  }

  /** Broadcasts an event if it is the room's next one, and says whether it was. */
  sendRecord(room: Room, seq: number, push?: RecordPush): boolean {
    if (this.recordSeqs.get(room) !== seq - 1) return false
    this.recordSeqs.set(room, seq)
    room.sendRecord(seq, push)
    return true
  }

  private async read(rooms: Room[]): Promise<void> {
    if (rooms.length === 0) return
    const { log, journal } = this.store
    const [entries, heads] = await Promise.all([
      log.since(rooms.map((room) => ({ plan: room.plan, base: room.knownSeq() }))),
      journal.heads(rooms.map(({ plan }) => planScope(plan))),
    ])
    for (const room of rooms) room.receiveRemote(entries.get(room.plan) ?? [])
    for (const room of rooms) {
      const scope = planScope(room.plan)
      const head = heads.get(scope) ?? 0
      if (!this.recordSeqs.has(room)) this.recordSeqs.set(room, head)
      if (head <= this.recordSeq(room)) continue
      const events = await journal.from(scope, this.recordSeq(room) + 1)
      const state = await readRecordState(this.store, room.plan)
      // For an erased event only its position is sent, and clients fetch the journal.
      for (const event of events)
        this.sendRecord(room, event.seq, event.body === null ? undefined : { event, state })
    }
  }
}
