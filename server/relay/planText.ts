import * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { DocView } from '#shared/text/digest.ts'
import { type JobOwner, workerModule } from '../lib/workers/jobs.ts'
import { type StoredText, type TextStore, updatesOf } from '../store/text/textStore.ts'
import type * as ReplicaJobs from './replica/replicaJobs.ts'
import { type CandidateUpdate, TextIndex, type UpdateVerdict } from './validate/textIndex.ts'

const runJob = workerModule<typeof ReplicaJobs>(new URL('./replica/replicaJobs.ts', import.meta.url), {
  kind: 'relay',
})

/** A larger update is not even parsed on the main thread. */
const MAX_FAST_PATH_BYTES = 16 * 1024
/** About 15,000 scattered edits. */
const LARGE_UPDATE_BYTES = 256 * 1024
/** Beyond this many unsent updates, rebuilding the replica is cheaper than catching up. */
const MAX_UNSENT = 1_000

/** Every job gives its replica a new id, so an outdated copy in another worker is never used. */
let lastReplicaId = 0

function indexOf(stored: StoredText): TextIndex {
  const vector = stored.snapshot?.vector ?? null
  const index = new TextIndex(vector === null ? undefined : { clocks: Y.decodeStateVector(vector) })
  for (const update of vector === null ? updatesOf(stored) : stored.tail) index.addLogged(update)
  return index
}

/**
 * The text of an open plan: the log up to `seq`, plus the current batch. The main thread has only its index; what
 * needs a replica runs in a worker. Do not change the text or start a job while another job is pending.
 */
export class RoomText {
  readonly plan: PlanId
  seq: number
  /** Estimated number of log rows after the latest snapshot. */
  tail: number
  /** When this room last requested compaction. */
  compactedAt = -Infinity
  private readonly store: Pick<TextStore, 'load'>
  private index: TextIndex
  private uncommitted: Uint8Array[] = []
  /** The replica that a worker may still have, and the updates that it lacks. */
  private replica: { id: number; unsent: Uint8Array[]; isRecent: boolean; isNew: boolean } | null = null

  constructor(plan: PlanId, stored: StoredText, store: Pick<TextStore, 'load'>) {
    this.plan = plan
    this.store = store
    this.seq = stored.seq
    this.tail = stored.tail.length
    this.index = indexOf(stored)
  }

  /** Discards uncommitted updates and starts again from this state of the log. */
  reset(stored: StoredText): void {
    this.index = indexOf(stored)
    this.seq = stored.seq
    this.tail = stored.tail.length
    this.uncommitted = []
    this.replica = null
  }

  /** Records that all applied updates are committed at `seq`. */
  committed(seq: number): void {
    this.tail += seq - this.seq
    this.seq = seq
    this.uncommitted = []
  }

  /** Adds log rows that another relay validated. Call `committed` afterwards. */
  applyRemote(updates: readonly Uint8Array[]): void {
    for (const update of updates) {
      this.index.addLogged(update)
      this.queueForReplica(update)
    }
  }

  vector(): Uint8Array {
    return this.index.vector()
  }

  /** The committed text. */
  stored(): Promise<StoredText> {
    return this.store.load(this.plan, this.seq)
  }

  /** Validates and applies an update on this thread, or returns null if that needs a worker. */
  validateFast(candidate: CandidateUpdate): UpdateVerdict | null {
    if (candidate.update.byteLength > MAX_FAST_PATH_BYTES) return null
    const verdict = this.index.validate(candidate)
    if (verdict.kind === 'compared') return null
    if (verdict.kind === 'applied') {
      this.uncommitted.push(verdict.update)
      this.queueForReplica(verdict.update)
    }
    return verdict
  }

  /** Validates and applies the first candidates, at least one. */
  async validateInWorker(candidates: readonly CandidateUpdate[], user: UserId): Promise<UpdateVerdict[]> {
    const isLarge = candidates.some(({ update }) => update.byteLength > LARGE_UPDATE_BYTES)
    const { verdicts, index } = await this.withReplica(user, (owner, source) =>
      runJob('validate', { ...owner, isLarge }, async () => ({
        source: await source(),
        index: this.index,
        candidates,
      })),
    )
    this.index = new TextIndex(index)
    for (const verdict of verdicts) if (verdict.kind === 'applied') this.uncommitted.push(verdict.update)
    return verdicts
  }

  /** What the first state vectors lack; at least one is served. */
  diff(vectors: readonly Uint8Array[], user: UserId, view: DocView = 'whole'): Promise<Uint8Array[]> {
    return this.withReplica(user, (owner, source) =>
      runJob('diff', owner, async () => ({ source: await source(), vectors, view })),
    )
  }

  /** What those who may not read History get in place of the latest updates. */
  presentChange(updates: readonly Uint8Array[], user: UserId): Promise<Uint8Array> {
    return this.withReplica(user, (owner, source) =>
      runJob('presentChange', owner, async () => ({ source: await source(), updates })),
    )
  }

  digest(user: UserId, view: DocView = 'whole'): Promise<Uint8Array> {
    return this.withReplica(user, (owner, source) =>
      runJob('digest', owner, async () => ({ source: await source(), view })),
    )
  }

  /** Stops collecting updates for a replica that was not used since the last call. */
  evictIfIdle(): void {
    if (this.replica?.isRecent) this.replica.isRecent = false
    else if (this.replica?.unsent.length) this.replica = null
  }

  private queueForReplica(update: Uint8Array): void {
    // Copy, because a frame is a view into the socket's read buffer.
    if (this.replica !== null && this.replica.unsent.push(new Uint8Array(update)) > MAX_UNSENT)
      this.replica = null
  }

  /** Runs a job on the cached replica, or on a new one if the worker no longer has it. */
  private async withReplica<T>(
    user: UserId,
    run: (owner: JobOwner, source: () => Promise<ReplicaJobs.ReplicaSource>) => Promise<T | null>,
  ): Promise<T> {
    const { plan, replica } = this
    const id = ++lastReplicaId
    this.replica = null
    // A returning client needs two jobs. After a restart, the replica would be evicted while the second one waits.
    const result = await run({ plan, user, affinity: this, isUrgent: replica?.isNew }, async () =>
      replica === null
        ? { plan, id, base: null, updates: [...updatesOf(await this.stored()), ...this.uncommitted] }
        : { plan, id, base: replica.id, updates: replica.unsent },
    )
    if (result === null) return this.withReplica(user, run)
    this.replica = { id, unsent: [], isRecent: true, isNew: replica === null }
    return result
  }
}
