import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { LruCache } from '../../lib/lruCache.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import { type Chunk, CHUNK_UPDATES } from '../../store/history/blockLog.ts'
import type * as BlockLog from '../../store/history/blockLog.ts'
import type { Store } from '../../store/store.ts'

const runJob = workerModule<typeof BlockLog>(new URL('../../store/history/blockLog.ts', import.meta.url))

const MAX_CACHED_BYTES = 32 * 1024 * 1024
/** An estimate. */
const BLOCK_ID_BYTES = 80
/** A long log is replayed in several jobs, so that none nears its deadline or holds up the plan's other reads. */
const MAX_JOB_UPDATES = 20 * CHUNK_UPDATES

/** Who reads a plan's log, and up to which position. */
export type LogReader = { plan: PlanId; user: UserId; head: number }

export const chunkStart = (position: number): number => position - (position % CHUNK_UPDATES)

/** The logs as changes of blocks. A log only grows, so its chunks are cached and a later request replays only the last. */
export class LogChunks {
  private readonly store: Store
  private readonly cache = new LruCache<string, Chunk>(MAX_CACHED_BYTES)

  constructor(store: Store) {
    this.store = store
  }

  /** The chunks from a log position to the head. */
  async read(reader: LogReader, start: number): Promise<Chunk[]> {
    const { plan, head } = reader
    const endOf = (from: number): number => Math.min(head, chunkStart(from) + CHUNK_UPDATES)
    const cached = (from: number): Chunk[] => {
      const chunk = this.cache.get(`${plan} ${from}`)
      return chunk?.to === endOf(from) ? [chunk] : []
    }
    const chunks: Chunk[] = []
    let from = start
    do {
      let to = endOf(from)
      let found = cached(from)
      if (found.length === 0) {
        while (to < head && to - from < MAX_JOB_UPDATES && cached(to).length === 0) to = endOf(to)
        found = await this.replay(reader, from, to)
      }
      chunks.push(...found)
      from = to
    } while (from < head)
    return chunks
  }

  /** The updates in (from, to]. Throws if one is missing. */
  async updates(plan: PlanId, from: number, to: number): Promise<Uint8Array[]> {
    const updates = await this.store.log.updates(plan, from, to)
    if (updates.length !== to - from) throw new Error(`plan ${plan} lacks log rows between ${from} and ${to}`)
    return updates
  }

  /** Compaction keeps the log's rows, so any position can be rebuilt, from the nearest stored version. */
  private async replay({ plan, user }: LogReader, from: number, to: number): Promise<Chunk[]> {
    const { texts, log } = this.store
    const chunks = await runJob('recordChunks', { plan, user }, async () => ({
      from,
      start: from === 0 ? { plan, updates: [] } : await texts.encoded(plan, from),
      updates: await this.updates(plan, from, to),
      authors: await log.authorsOf(plan, from, to),
      times: await log.timesOf(plan, from, to),
    }))
    for (const chunk of chunks) {
      const bytes = chunk.start.length + chunk.steps.length + chunk.changedAt.size * BLOCK_ID_BYTES
      this.cache.set(`${plan} ${chunk.from}`, chunk, bytes)
    }
    return chunks
  }
}
