import * as Y from 'yjs'
import type { Append } from '../../store/text/textStore.ts'
import type { Connection } from '../connection/connection.ts'
import type { AcceptedFrame } from './validateFrame.ts'

/** Bounded because merging is quadratic. */
const MAX_ROW_FRAMES = 64
/** Large updates gain nothing from merging. */
const MAX_ROW_BYTES = 16 * 1024

/** Consecutive frames of one connection, merged into one log row. */
export type BatchRow = { frames: AcceptedFrame[]; update: Uint8Array }

/**
 * Merging is safe for one client id, whose structs keep their order, if nothing is inserted into deleted content.
 * Yjs applies insertions before deletions, so content that was discarded unvalidated could otherwise throw.
 * A deletion does not join the insertions before it, or History would miss a passage's last words (RULES W15).
 */
function canMerge({ clients, deletes, isLive }: AcceptedFrame, run: readonly AcceptedFrame[]): boolean {
  if (deletes > 0 && run.some((one) => one.clients.length > 0)) return false
  const before = run.find((one) => one.clients.length > 0)?.clients ?? clients
  return isLive && before.length <= 1 && clients.every((client) => client === before[0])
}

/** Groups frames in arrival order, because an update may depend on another connection's previous one. */
export function groupIntoRows(stored: AcceptedFrame[], oneRowPerFrame: boolean): BatchRow[] {
  const [only] = stored
  if (only !== undefined && stored.length === 1) return [{ frames: stored, update: only.update }]
  const runs: AcceptedFrame[][] = []
  let bytes = 0
  for (const frame of stored) {
    const run = runs.at(-1)
    bytes += frame.update.byteLength
    const fits = !oneRowPerFrame && bytes <= MAX_ROW_BYTES && run !== undefined && run.length < MAX_ROW_FRAMES
    if (fits && run[0]?.item.state === frame.item.state && canMerge(frame, run)) run.push(frame)
    else {
      runs.push([frame])
      bytes = frame.update.byteLength
    }
  }
  return runs.map((frames) => ({ frames, update: Y.mergeUpdates(frames.map(({ update }) => update)) }))
}

/** One merged update, unless a row is large or inserts into deleted content. */
export function broadcastUpdates(rows: readonly BatchRow[]): Uint8Array[] {
  const updates = rows.map(({ update }) => update)
  return rows.every(
    ({ frames, update }) => update.byteLength <= MAX_ROW_BYTES && frames.every(({ isLive }) => isLive),
  )
    ? [Y.mergeUpdates(updates)]
    : updates
}

/** The connection that sent all rows, or null if there are several. */
export function soleWriter(rows: readonly BatchRow[]): Connection | null {
  const connection = rows[0]?.frames[0]?.item.state.connection ?? null
  return rows.every(({ frames }) => frames.every(({ item }) => item.state.connection === connection))
    ? connection
    : null
}

/** A sync step 2 without a basis is a stock client's backlog. */
export const isExclusive = ({ item }: AcceptedFrame): boolean => item.basis?.exclusive ?? item.step2

export function toAppend({ frames, update }: BatchRow): Append {
  const [first] = frames
  if (first === undefined) throw new RangeError('a row is made of frames')
  const { user, session } = first.item.state.connection.person
  return {
    user: user.id,
    session,
    update,
    clients: frames.length === 1 ? first.clients : [...new Set(frames.flatMap(({ clients }) => clients))],
    exclusive: frames.some(isExclusive),
  }
}
