/** The worker job that lists deleted passages. */
import type { UserId } from '#shared/plan/ids.ts'
import { endOfText, startOfText } from '#shared/plan/compare/splitTokens.ts'
import type { DeletedPassage, Deletion, DeletionQuery } from '#shared/wire/history.ts'
import { type Chunk, playChunks } from './blockLog.ts'
import type { LoggedBlock } from './blockStates.ts'
import { type DeletedRange, DeletionTracker, isWhole } from './deletionTracker.ts'

/** Characters shown on each side of words that were deleted from a block. */
const CONTEXT_LENGTH = 12

export type FoundDeletion = Omit<Deletion, 'author'> & { author: UserId }

function passageOf(cut: DeletedRange): DeletedPassage {
  const { index, from, to, block } = cut
  const { id, text } = block
  return {
    block: id,
    index,
    from,
    text: text.slice(from, to),
    before: endOfText(text.slice(0, from), CONTEXT_LENGTH),
    after: startOfText(text.slice(to), CONTEXT_LENGTH),
  }
}

/** Whether the words sought lie in a cut, or overlap it. */
const matches = ({ block, from, to }: DeletedRange, sought: string): boolean =>
  block.text
    .slice(Math.max(0, from - sought.length + 1), to + sought.length - 1)
    .toLowerCase()
    .includes(sought)

/** The latest deletions after the log position `since`, newest first. */
export function findDeletions({
  chunks,
  since = 0,
  query = '',
  seq: only,
  blocks,
  limit,
}: DeletionQuery & { chunks: readonly Chunk[] }): FoundDeletion[] {
  const tracker = new DeletionTracker()
  let before: readonly LoggedBlock[] = []
  for (const { state, origin } of playChunks(chunks)) {
    if (origin !== null) tracker.step(before, state.blocks, origin)
    before = state.blocks
  }
  const ids = blocks && new Set<string>(blocks)
  const sought = query.toLowerCase()
  const cuts = tracker
    .result()
    .filter(({ origin }) => origin.seq > since && (only === undefined || origin.seq === only + 1))
    .filter((cut) => (ids === undefined || (isWhole(cut) && ids.has(cut.block.id))) && matches(cut, sought))
  return [...Map.groupBy(cuts, ({ origin }) => origin)]
    .toReversed()
    .slice(0, limit)
    .map(([{ seq, author, at }, own]) => ({ seq: seq - 1, author, at, passages: own.map(passageOf) }))
}
