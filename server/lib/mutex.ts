/** Runs async tasks one at a time, in arrival order. Not reentrant. */
export class Mutex {
  private readonly waiting: (() => void)[] = []
  private locked = false

  get isLocked(): boolean {
    return this.locked
  }

  async run<T>(task: () => T | Promise<T>): Promise<T> {
    if (this.locked) await new Promise<void>((resolve) => this.waiting.push(resolve))
    this.locked = true
    try {
      return await task()
    } finally {
      const next = this.waiting.shift()
      this.locked = next !== undefined
      next?.()
    }
  }
}

/** One mutex per key in use. */
export class KeyedMutex<Key> {
  private readonly mutexes = new Map<Key, Mutex>()

  async run<T>(key: Key, task: () => Promise<T>): Promise<T> {
    const mutex = this.mutexes.get(key) ?? new Mutex()
    this.mutexes.set(key, mutex)
    try {
      return await mutex.run(task)
    } finally {
      if (this.mutexes.get(key)?.isLocked === false) this.mutexes.delete(key)
    }
  }
}
