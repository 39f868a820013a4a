/** The update log as changes of blocks. It is made by one replay in Yjs, and then serves any question about authors and deletions. */
import { deserialize, serialize } from 'node:v8'
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import * as Y from 'yjs'
import type { UserId } from '#shared/plan/ids.ts'
import { applyAll } from '../text/apply.ts'
import { decode, type EncodedText } from '../text/textJobs.ts'
import { blockReader, type BlockState, type LoggedBlock } from './blockStates.ts'

/** Chunks end at multiples of this log position, so that different replays yield the same chunks. */
export const CHUNK_UPDATES = 1_000

/** `updates` follow `start`, the text at log position `from`, and `authors` and `times` have those of each. */
export type Replay = {
  from: number
  start: EncodedText
  updates: readonly Uint8Array[]
  authors: readonly UserId[]
  times: readonly number[]
}

/** An update's author, time and log position. */
export type UpdateOrigin = { author: UserId; at: number; seq: number }

/**
 * One update that deletes, or a run of one author's that do not: how many blocks there are after it, and those that
 * differ, by index.
 */
type Step = UpdateOrigin & { length: number; changed: [number, LoggedBlock][] }

/** The log positions (from, to]. `start` is the packed blocks at `from`, and `steps` the packed steps. */
export type Chunk = {
  from: number
  to: number
  start: Uint8Array
  steps: Uint8Array
  /** The log position of the last change, by the ids of the blocks that changed. */
  changedAt: Map<string, number>
}

const pack = (value: Step[] | LoggedBlock[]): Uint8Array => new Uint8Array(zstdCompressSync(serialize(value)))
const unpack = (packed: Uint8Array): unknown => deserialize(zstdDecompressSync(packed))

const deletes = (update: Uint8Array): boolean => Y.decodeUpdate(update).ds.clients.size > 0

const isSame = (a: LoggedBlock, b: LoggedBlock | undefined): boolean =>
  a === b ||
  (a.id === b?.id &&
    a.text === b.text &&
    a.shape === b.shape &&
    a.element === b.element &&
    a.monthHeading === b.monthHeading)

/** The ids of the blocks that were added, removed or edited, and not merely shifted. */
function changedIds(before: readonly LoggedBlock[], after: readonly LoggedBlock[]): string[] {
  const gone = new Map(before.filter((one, index) => !isSame(one, after[index])).map((one) => [one.id, one]))
  const come = after.filter((one, index) => !isSame(one, before[index]))
  const edited = come.filter((one) => !isSame(one, gone.get(one.id)))
  for (const { id } of come) gone.delete(id)
  return [...gone.keys(), ...edited.map(({ id }) => id)]
}

/** Worker job. Without updates it returns one chunk, which has no steps. */
export function recordChunks({ from, start, updates, authors, times }: Replay): Chunk[] {
  const doc = decode(start)
  const read = blockReader(doc)
  const chunks: Chunk[] = []
  const deleting = updates.map(deletes)
  let blocks = read()
  let applied = 0
  do {
    const chunk = { from: from + applied, start: pack(blocks), changedAt: new Map<string, number>() }
    const end = Math.min(updates.length, applied + CHUNK_UPDATES - (chunk.from % CHUNK_UPDATES))
    const steps: Step[] = []
    for (let next = applied + 1; next <= end; next++) {
      const author = authors[next - 1]
      // An author can write words and delete them later, so the text is also read around each deletion.
      const isInRun = next < end && authors[next] === author && !deleting[next - 1] && !deleting[next]
      if (author === undefined || isInRun) continue
      applyAll(doc, updates.slice(applied, next))
      applied = next
      const before = blocks
      blocks = read()
      const changed: Step['changed'] = []
      blocks.forEach((block, index) => isSame(block, before[index]) || changed.push([index, block]))
      steps.push({ author, at: times[next - 1] ?? 0, seq: from + next, length: blocks.length, changed })
      for (const id of changedIds(before, blocks)) chunk.changedAt.set(id, from + next)
    }
    applied = end
    chunks.push({ ...chunk, to: from + end, steps: pack(steps) })
  } while (applied < updates.length)
  return chunks
}

const stateOf = (blocks: readonly LoggedBlock[]): BlockState => ({
  blocks,
  indexes: new Map(blocks.map(({ id }, index) => [id, index])),
})

/** The blocks at the start of consecutive chunks, without an origin, and after each of their steps. */
export function* playChunks(
  chunks: readonly Chunk[],
): Generator<{ state: BlockState; origin: UpdateOrigin | null }> {
  let state = stateOf(chunks[0] === undefined ? [] : (unpack(chunks[0].start) as LoggedBlock[]))
  yield { state, origin: null }
  for (const chunk of chunks)
    for (const { length, changed, ...origin } of unpack(chunk.steps) as Step[]) {
      const { blocks: before, indexes } = state
      const blocks = before.slice(0, length)
      for (const [index, block] of changed) blocks[index] = block
      const isSameOrder = length === before.length && changed.every(([at, { id }]) => before[at]?.id === id)
      state = isSameOrder ? { blocks, indexes } : stateOf(blocks)
      yield { state, origin }
    }
}
