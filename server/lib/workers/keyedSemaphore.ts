type Entry = { running: number; waiting: (() => void)[] }

/** Runs at most `limit` tasks per key at a time, in arrival order unless one is urgent. */
export class KeyedSemaphore {
  private readonly limit: number
  private readonly entries = new Map<string, Entry>()

  constructor(limit: number) {
    this.limit = limit
  }

  waiting(key: string): number {
    return this.entries.get(key)?.waiting.length ?? 0
  }

  async run<T>(key: string, task: () => Promise<T>, isUrgent = false): Promise<T> {
    const entry = this.entries.get(key) ?? { running: 0, waiting: [] }
    this.entries.set(key, entry)
    if (entry.running < this.limit) entry.running += 1
    else await new Promise<void>((resolve) => entry.waiting[isUrgent ? 'unshift' : 'push'](resolve))
    try {
      return await task()
    } finally {
      const next = entry.waiting.shift()
      if (next !== undefined) next()
      else if (--entry.running === 0) this.entries.delete(key)
    }
  }
}
