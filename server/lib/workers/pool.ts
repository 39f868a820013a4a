import { type WorkerTask, WorkerThread } from './thread.ts'

type Queued = { task: WorkerTask; affinity: object | undefined; start: (result: Promise<unknown>) => void }

/**
 * Assigns tasks to threads. A task waits behind quick tasks but not behind a slow one, so further threads start only
 * when all running ones are slow.
 */
export class WorkerPool {
  private readonly threads: WorkerThread[]
  private readonly queue = new Set<Queued>()
  private readonly lastThread = new WeakMap<object, WorkerThread>()

  constructor(size: number) {
    this.threads = Array.from({ length: size }, () => new WorkerThread(() => this.dispatch()))
  }

  /** Tasks with the same `affinity` prefer the same thread, which has their data cached. */
  run(task: WorkerTask, affinity?: object): Promise<unknown> {
    return new Promise((start) => {
      this.queue.add({ task, affinity, start })
      this.dispatch()
    })
  }

  private dispatch(): void {
    for (const queued of this.queue) {
      const thread = this.choose(queued)
      if (thread === undefined) continue
      this.queue.delete(queued)
      if (queued.affinity !== undefined) this.lastThread.set(queued.affinity, thread)
      queued.start(thread.run(queued.task))
    }
  }

  private choose({ task, affinity }: Queued): WorkerThread | undefined {
    // A large task leaves the first thread, with its caches, to the other plans.
    const threads = task.isLarge ? this.threads.slice(1) : this.threads
    const last = affinity && threads.find((thread) => thread === this.lastThread.get(affinity))
    if (last?.state === 'idle') return last
    if (last?.state === 'busy') return undefined
    const find = (wanted: WorkerThread['state']) => threads.find(({ state }) => state === wanted)
    const shouldWait = threads.some(({ state, loading }) => state === 'busy' || loading === task.filename)
    return find('idle') ?? (shouldWait ? undefined : find('stopped'))
  }
}
