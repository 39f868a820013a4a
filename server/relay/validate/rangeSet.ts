import { countLeading } from '#shared/plan/lib/countLeading.ts'
import type { ClockRange } from '#shared/text/yjsInternals.ts'

/** A set of Yjs ids, stored as clock ranges per client. */
export class RangeSet {
  /** Sorted boundaries per client: from, to, from, to, … with `to` exclusive. */
  readonly ends = new Map<number, number[]>()
  /** The number of ranges. */
  size = 0

  constructor(ranges: readonly ClockRange[] = []) {
    for (const { client, from, to } of ranges) this.add(client, from, to)
  }

  /** Index of the first boundary above `clock`. An odd index means that the clock is inside a range. */
  private static after(ends: readonly number[], clock: number): number {
    return countLeading(ends, (end) => end <= clock)
  }

  /** Whether all of [from, to) is in the set. */
  covers(client: number, from: number, to: number): boolean {
    const ends = this.ends.get(client)
    if (ends === undefined) return false
    const at = RangeSet.after(ends, from)
    return at % 2 === 1 && (ends[at] ?? 0) >= to
  }

  /** Whether any of [from, to) is in the set. */
  overlaps(client: number, from: number, to: number): boolean {
    const ends = this.ends.get(client)
    if (ends === undefined) return false
    const at = RangeSet.after(ends, from)
    return at % 2 === 1 || (ends[at] ?? Infinity) < to
  }

  add(client: number, from: number, to: number): void {
    this.set(client, from, to, true)
  }

  remove(client: number, from: number, to: number): void {
    this.set(client, from, to, false)
  }

  private set(client: number, from: number, to: number, inside: boolean): void {
    const ends = this.ends.get(client) ?? []
    // Fast path: typing extends the last range.
    if (inside && ends.at(-1) === from) {
      ends[ends.length - 1] = to
      return
    }
    // `from - 1` joins an adjacent range.
    const first = RangeSet.after(ends, from - 1)
    const last = RangeSet.after(ends, to)
    const between: number[] = []
    if ((first % 2 === 1) !== inside) between.push(from)
    if ((last % 2 === 1) !== inside) between.push(to)
    this.size -= ends.length / 2
    ends.splice(first, last - first, ...between)
    this.size += ends.length / 2
    if (ends.length === 0) this.ends.delete(client)
    else this.ends.set(client, ends)
  }

  clear(): void {
    this.ends.clear()
    this.size = 0
  }
}
