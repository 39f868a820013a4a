/** A seeded source of chance. It is SplitMix32, whose sequences differ well even for consecutive seeds. */
export class Random {
  private state: number

  constructor(seed: number) {
    this.state = seed | 0
  }

  reseed(seed: number): void {
    this.state = seed | 0
  }

  uint32(): number {
    this.state = (this.state + 0x9e3779b9) | 0
    let mixed = Math.imul(this.state ^ (this.state >>> 16), 0x21f0aaad)
    mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97)
    return (mixed ^ (mixed >>> 15)) >>> 0
  }

  fraction(): number {
    return this.uint32() / 2 ** 32
  }

  chance(probability: number): boolean {
    return this.fraction() < probability
  }

  below(limit: number): number {
    return Math.floor(this.fraction() * limit)
  }

  /** A duration between two bounds. Each order of magnitude is equally likely. */
  duration(least: number, most: number): number {
    return least * (most / least) ** this.fraction()
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)]
    if (item === undefined) throw new Error('there is nothing to pick from')
    return item
  }

  fill<View extends Uint8Array | Uint32Array>(view: View): View {
    for (let index = 0; index < view.length; index++) view[index] = this.uint32()
    return view
  }
}
