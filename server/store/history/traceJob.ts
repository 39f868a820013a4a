import * as Y from 'yjs'
import type { UserId } from '#shared/plan/ids.ts'
import type { TracedChange } from '#shared/wire/history.ts'
import { applyAll } from '../text/apply.ts'
import { decode, type EncodedText } from '../text/textJobs.ts'
import { blockReader, type BlockState, placedIn } from './blockStates.ts'
import { type Blame, ChangeTracker } from './changeTracker.ts'

/** `updates` follow `start` in the log, and `authors` has the author of each. */
export type Replay = { start: EncodedText; updates: readonly Uint8Array[]; authors: readonly UserId[] }

const deletes = (update: Uint8Array | undefined): boolean =>
  update !== undefined && Y.decodeUpdate(update).ds.clients.size > 0

/** Worker job: replays the log to find who made each change. */
export function traceChanges(input: Replay & { changes: readonly TracedChange[] }): Blame[] {
  const { start, updates, authors, changes } = input
  const doc = decode(start)
  const read = blockReader(doc)
  const trackers = changes.map((change) => new ChangeTracker(change))
  let state = read()
  for (const tracker of trackers) tracker.step(state, [], null)
  let from = 0
  for (const [index, author] of authors.entries()) {
    // An author can write words and delete them later, so the text is also read before each deletion.
    if (authors[index + 1] === author && !deletes(updates[index + 1])) continue
    applyAll(doc, updates.slice(from, index + 1))
    from = index + 1
    const { indexes } = state
    state = read()
    const created =
      state.indexes === indexes ? [] : state.blocks.filter(({ block }) => !indexes.has(block.id))
    for (const tracker of trackers) tracker.step(state, created, author)
  }
  return trackers.map((tracker) => tracker.result())
}

/** How many of the updates a snapshot contains; null if it is malformed. */
function countSeen(updates: readonly Uint8Array[], seen: Uint8Array): number | null {
  let snapshot: Y.Snapshot
  try {
    snapshot = Y.decodeSnapshot(seen)
  } catch {
    return null
  }
  let [low, high] = [0, updates.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const update = updates[middle]
    if (update !== undefined && Y.snapshotContainsUpdate(snapshot, update)) low = middle + 1
    else high = middle
  }
  return low
}

function loggedText(state: BlockState, asked: TracedChange['before']): TracedChange['before'] {
  return asked && { id: asked.id, text: placedIn(state, asked.id)?.block.text ?? '' }
}

/**
 * Worker job: like `traceChanges`, but the texts come from the log, at the snapshot `seen` and at its end. With the
 * caller's own texts, the answer would confirm guesses at words that were deleted. Null if the snapshot is malformed.
 */
export function traceUnseen(
  input: Replay & { changes: readonly TracedChange[]; seen: Uint8Array },
): Blame[] | null {
  const { start, updates, authors, changes, seen } = input
  const count = countSeen(updates, seen)
  if (count === null) return null
  // The visit may lie before these updates.
  if (count === 0 && updates.length > 0)
    return changes.map(({ after }) => ({
      deleted: after ? [] : [null],
      wrote: after ? [null] : [],
      moved: [],
    }))
  const upTo = (end: number): EncodedText => ({
    ...start,
    updates: [...start.updates, ...updates.slice(0, end)],
  })
  const [before, after] = [blockReader(decode(upTo(count)))(), blockReader(decode(upTo(updates.length)))()]
  return traceChanges({
    start: upTo(count),
    updates: updates.slice(count),
    authors: authors.slice(count),
    changes: changes.map((change) => ({
      ...change,
      before: loggedText(before, change.before),
      after: loggedText(after, change.after),
    })),
  })
}
