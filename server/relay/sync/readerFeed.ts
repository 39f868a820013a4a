import { positionFrame, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { type ConnectionState, permittedView } from '../connection/connectionState.ts'
import type { RoomText } from '../planText.ts'
import { RangeSet } from '../validate/rangeSet.ts'
import { KIND, rangesOf, STRING } from '../validate/scanUpdate.ts'

/** More is not parsed on the main thread. */
const MAX_SCANNED_BYTES = 16 * 1024

/** Whether the updates only type characters, and delete none of those. */
function isPlainTyping(updates: readonly Uint8Array[]): boolean {
  if (updates.reduce((sum, { byteLength }) => sum + byteLength, 0) > MAX_SCANNED_BYTES) return false
  const ranges = updates.map(rangesOf)
  const structs = ranges.flatMap((one) => one.structs)
  const typed = new RangeSet(structs)
  return (
    structs.every(({ info }) => (info & KIND) === STRING) &&
    !ranges.some(({ deletions }) =>
      deletions.some(({ client, from, to }) => typed.overlaps(client, from, to)),
    )
  )
}

/**
 * Broadcasts to those who may not read History (RULES W20). They get plain typing as writers do. Any other update may
 * hold words that were never in the text, so it is held, and a worker encodes what is left of it.
 */
export class ReaderFeed {
  private held: Uint8Array[] = []
  private readonly waiting = new Set<ConnectionState>()

  /** Returns the connections that must not get these updates. `isLive` is false if they may write into deleted text. */
  hold(
    updates: readonly Uint8Array[],
    isLive: boolean,
    states: Iterable<ConnectionState>,
  ): ReadonlySet<ConnectionState> {
    let mustHold: boolean | undefined
    for (const state of states) {
      if (permittedView(state) === 'whole') continue
      mustHold ??= this.isDue() || !isLive || !isPlainTyping(updates)
      if (!mustHold) break
      this.waiting.add(state)
    }
    if (this.isDue()) this.held = this.held.concat(updates)
    return this.waiting
  }

  isDue(): boolean {
    return this.waiting.size > 0
  }

  /** Call after the batch is committed, and before any other response. */
  async respond(text: RoomText): Promise<void> {
    const states = [...this.waiting]
    const { held } = this
    this.held = []
    this.waiting.clear()
    const [first] = states
    if (first === undefined) return
    const frame = syncFrame(SYNC.update, await text.presentChange(held, first.connection.person.user.id))
    for (const { connection, basis } of states) {
      if (!connection.isOpen()) continue
      connection.send(frame)
      if (basis !== null) connection.send(positionFrame(text.seq))
    }
  }
}
