/** Drops the least recently used values once their estimated sizes add up to more than `maxBytes`. */
export class LruCache<Key, Value> {
  private readonly maxBytes: number
  private readonly entries = new Map<Key, { value: Value; bytes: number }>()
  private bytes = 0

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  get(key: Key): Value | undefined {
    const entry = this.entries.get(key)
    if (entry !== undefined) this.set(key, entry.value, entry.bytes)
    return entry?.value
  }

  set(key: Key, value: Value, bytes: number): void {
    this.delete(key)
    this.entries.set(key, { value, bytes })
    this.bytes += bytes
    for (const oldest of this.entries.keys()) {
      if (this.bytes <= this.maxBytes) break
      this.delete(oldest)
    }
  }

  private delete(key: Key): void {
    this.bytes -= this.entries.get(key)?.bytes ?? 0
    this.entries.delete(key)
  }
}
