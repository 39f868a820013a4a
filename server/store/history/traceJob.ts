/** Worker jobs that find who made a change. */
import * as Y from 'yjs'
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import type { TracedChange } from '#shared/wire/history.ts'
import { type Chunk, playChunks } from './blockLog.ts'
import { loggedBlockIn, type BlockState } from './blockStates.ts'
import { type Blame, ChangeTracker } from './changeTracker.ts'

type Trace = { chunks: readonly Chunk[]; changes: readonly TracedChange[] }

export function traceChanges({ chunks, changes }: Trace): Blame[] {
  const trackers = changes.map((change) => new ChangeTracker(change))
  let known: BlockState['indexes'] | undefined
  for (const { state, origin } of playChunks(chunks)) {
    const old = known ?? state.indexes
    const created = state.indexes === old ? [] : state.blocks.filter(({ id }) => !old.has(id))
    for (const tracker of trackers) tracker.step(state, created, origin?.author ?? null)
    known = state.indexes
  }
  return trackers.map((tracker) => tracker.result())
}

const logged = (state: BlockState | undefined, asked: TracedChange['before']): TracedChange['before'] =>
  asked && { id: asked.id, text: (state && loggedBlockIn(state, asked.id))?.text ?? '' }

/**
 * Like `traceChanges`, but the texts come from the log, at the start and the end of the chunks. With the caller's own
 * texts, the answer would confirm guesses at words that were deleted. Those who may not see the history therefore send
 * a snapshot of their last visit instead.
 */
export function traceLoggedTexts({ chunks, changes }: Trace): Blame[] {
  let first: BlockState | undefined
  let last: BlockState | undefined
  for (const { state } of playChunks(chunks)) [first, last] = [first ?? state, state]
  return traceChanges({
    chunks,
    changes: changes.map((one) => ({
      ...one,
      before: logged(first, one.before),
      after: logged(last, one.after),
    })),
  })
}

/** How many of the updates a snapshot contains; null if it is malformed. */
export function countSeen({
  updates,
  seen,
}: {
  updates: readonly Uint8Array[]
  seen: Uint8Array
}): number | null {
  let snapshot: Y.Snapshot
  try {
    snapshot = Y.decodeSnapshot(seen)
  } catch {
    return null
  }
  return countLeading(updates, (update) => Y.snapshotContainsUpdate(snapshot, update))
}
