/** The relay's jobs, which run in a worker. Each returns null if this worker lacks the replica that it names. */
import { createHash } from 'node:crypto'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { docDigest, type DocView } from '#shared/text/digest.ts'
import { type CandidateUpdate, type IndexData, TextIndex, type UpdateVerdict } from '../validate/textIndex.ts'
import * as present from './presentState.ts'
import { WorkerReplica } from './replica.ts'
import { ReplicaCache } from './replicaCache.ts'

/** The text for a job: the cached replica `base`, if any, plus `updates`. The result is cached as `id`. */
export type ReplicaSource = { plan: PlanId; base: number | null; updates: readonly Uint8Array[]; id: number }

/** A job with several inputs returns early after this long, so that other work gets a turn. */
const TIME_SLICE_MS = 20

const replicas = new ReplicaCache()

async function withReplica<T>(
  { plan, base, updates, id }: ReplicaSource,
  use: (replica: WorkerReplica) => T | Promise<T>,
): Promise<T | null> {
  const replica = base === null ? new WorkerReplica(plan, updates) : replicas.take(base)
  if (replica === undefined) return null
  if (base !== null) for (const update of updates) replica.add(update)
  const result = await use(replica)
  replicas.put(id, replica)
  return result
}

/** Yields at least one item. */
function* timeSlice<T>(items: readonly T[]): Generator<T> {
  const end = performance.now() + TIME_SLICE_MS
  for (const item of items) {
    yield item
    if (performance.now() > end) return
  }
}

/** Returns verdicts for the first candidates, and the index after them. */
export async function validate(job: {
  source: ReplicaSource
  index: IndexData
  candidates: readonly CandidateUpdate[]
}): Promise<{ verdicts: UpdateVerdict[]; index: IndexData } | null> {
  const index = new TextIndex(job.index)
  const verdicts: UpdateVerdict[] = []
  const isCorrupted = await withReplica(job.source, (replica) => {
    for (const candidate of timeSlice(job.candidates)) {
      const verdict = replica.validate(candidate, index)
      verdicts.push(verdict)
      if (verdict.kind === 'corrupted') return true
      // A clash refuses its sender's later frames too.
      if (verdict.kind === 'refused' && verdict.code === 'conflict') break
    }
    return false
  })
  if (isCorrupted) replicas.take(job.source.id)
  return isCorrupted === null ? null : { verdicts, index }
}

/** Returns what the first state vectors lack. */
export const diff = (job: {
  source: ReplicaSource
  vectors: readonly Uint8Array[]
  view: DocView
}): Promise<Uint8Array[] | null> =>
  withReplica(job.source, async (replica) => {
    const encode = job.view === 'whole' ? Y.encodeStateAsUpdate : present.presentState
    const updates: Uint8Array[] = []
    for (const vector of timeSlice(job.vectors)) updates.push(await encode(replica.current(), vector))
    return updates
  })

export const presentChange = (job: {
  source: ReplicaSource
  updates: readonly Uint8Array[]
}): Promise<Uint8Array | null> =>
  withReplica(job.source, (replica) => present.mergedPresentUpdate(replica.current(), job.updates))

const sha256 = (content: string): Uint8Array => createHash('sha256').update(content).digest()

export const digest = (job: { source: ReplicaSource; view: DocView }): Promise<Uint8Array | null> =>
  withReplica(job.source, (replica) => docDigest(replica.current(), sha256, job.view))
