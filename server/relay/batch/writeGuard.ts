import { type Basis, SYNC } from '#shared/wire/messages.ts'
import type { LogEntry } from '../../store/text/textStore.ts'
import type { ConnectionState } from '../connection/connectionState.ts'
import { deletesEditedContent } from './overlap.ts'
import { isExclusive, type BatchRow } from './rows.ts'
import type { ValidatedFrame, PendingFrame } from './validateFrame.ts'

/** Log rows remembered per plan. A client that is further behind has to sync again. */
const MAX_WRITES = 512
/** The content of a larger row is not remembered, so a backlog that missed it has to sync again. */
const MAX_WRITE_BYTES = 1_024

type Write = { writer: symbol | undefined; exclusive: boolean; at: number; update: Uint8Array | null }

/** A copy, so that the socket's buffer can be freed. */
const keep = (update: Uint8Array): Uint8Array | null =>
  update.byteLength > MAX_WRITE_BYTES ? null : new Uint8Array(update)

/** Another relay's row. Its age depends on the two system clocks. */
export const remoteWrite = ({ exclusive, at, update }: LogEntry): Write => ({
  writer: undefined,
  exclusive,
  at: performance.now() - Math.max(0, Date.now() - at),
  update: keep(update),
})

/** Whether the frame's sender must first merge with writes that it has not seen. */
export function mustMerge(
  { basis, update }: PendingFrame,
  unseen: readonly Omit<Write, 'writer'>[],
): boolean {
  if (basis === null || unseen.length === 0) return false
  const now = performance.now()
  if (unseen.some(({ exclusive, at }) => exclusive || now - at >= basis.graceMs)) return true
  if (!basis.exclusive) return false
  // A backlog's grace covers only typing outside what it moves or deletes.
  const edits = unseen.map((write) => write.update)
  return !edits.every((edit) => edit !== null) || deletesEditedContent(update, edits)
}

/** The condition for a sync frame that arrives now. An update delayed in transit loses its grace period. */
export function basisOnArrival(state: ConnectionState, step: number): Basis | null {
  const { basis } = state
  if (basis === null) return null
  const offset = performance.now() - basis.madeAt
  // Each sync calibrates anew, because a device's clock stands still while it sleeps.
  state.clockOffset = step === SYNC.step1 ? offset : Math.min(state.clockOffset, offset)
  return step === SYNC.update && offset - state.clockOffset > basis.graceMs ? { ...basis, graceMs: 0 } : basis
}

/** Validates conditional updates against the latest rows of a plan's log (RULES L7). */
export class WriteGuard {
  private writes: Write[] = []
  /** The log position of the last remembered write. */
  private seq = 0

  /** These rows were committed, the last one at position `seq`. */
  committed(rows: readonly BatchRow[], seq: number): void {
    const at = performance.now()
    this.add(
      rows.map(({ frames, update }) => ({
        writer: frames[0]?.item.state.id,
        exclusive: frames.some(isExclusive),
        at,
        update: keep(update),
      })),
      seq,
    )
  }

  add(writes: readonly Write[], seq: number): void {
    // Nothing is known about the rows in between.
    if (this.seq + writes.length !== seq) this.writes = []
    for (const write of writes) this.writes.push(write)
    if (this.writes.length > 2 * MAX_WRITES) this.writes = this.writes.slice(-MAX_WRITES)
    this.seq = seq
  }

  /**
   * Whether the sender has missed a write that it must merge with first. The log is at position `seq`, and
   * `batch` was checked before this frame for the same commit.
   */
  isStale(frame: PendingFrame, seq: number, batch: readonly ValidatedFrame[]): boolean {
    const { state, basis, step2 } = frame
    if (basis === null) return false
    // An update must not overtake an earlier one of its connection that was not taken.
    const previous = batch.findLast(
      ({ item, kind }) => item.state === state && (item.step2 || kind === 'stale'),
    )
    const isHeld = previous === undefined ? state.ackState.held : !['stored', 'kept'].includes(previous.kind)
    if (isHeld && !step2) return true
    const unseen = Math.max(0, seq - basis.seq)
    if (unseen > 0 && (seq !== this.seq || unseen > this.writes.length)) return true
    const at = performance.now()
    const missed = this.writes.slice(this.writes.length - unseen).filter(({ writer }) => writer !== state.id)
    const batched = batch
      .filter((one) => one.kind === 'stored')
      .filter(({ item }) => item.state !== state)
      .map((one) => ({ exclusive: isExclusive(one), at, update: one.update }))
    return mustMerge(frame, [...missed, ...batched])
  }
}
