import type { WorkerReplica } from './replica.ts'

/** Total encoded size of a worker's replicas. In memory they are about 25 times larger. */
const MAX_BYTES = 1024 * 1024

/** LRU cache of replicas. Each is taken out for a job, so a job that fails leaves none half changed. */
export class ReplicaCache {
  private readonly replicas = new Map<number, WorkerReplica>()
  private total = 0

  take(id: number): WorkerReplica | undefined {
    const replica = this.replicas.get(id)
    this.replicas.delete(id)
    this.total -= replica?.bytes ?? 0
    return replica
  }

  /** Evicts the oldest others when over capacity. */
  put(id: number, replica: WorkerReplica): void {
    this.total += replica.bytes
    for (const oldest of this.replicas.keys()) {
      if (this.total <= MAX_BYTES) break
      this.take(oldest)
    }
    this.replicas.set(id, replica)
  }
}
