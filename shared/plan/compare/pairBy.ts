export type Keys<T> = (value: T) => readonly unknown[]

/** For each of `after`, the index of its partner in `before` or -1. Each pass pairs what the earlier ones left. */
export function pairBy<T>(before: readonly T[], after: readonly T[], passes: readonly Keys<T>[]): number[] {
  const pairs = after.map(() => -1)
  const taken = new Set<number>()
  const isFree = (index: number): boolean => !taken.has(index)
  for (const keysOf of passes) {
    if (taken.size === Math.min(before.length, after.length)) break
    const candidates = new Map<unknown, number[]>()
    for (const [index, value] of before.entries())
      if (isFree(index))
        for (const key of keysOf(value)) {
          const others = candidates.get(key) ?? []
          others.push(index)
          candidates.set(key, others)
        }
    for (const [index, value] of after.entries()) {
      if (pairs[index] !== -1) continue
      for (const key of keysOf(value)) {
        const partner = candidates.get(key)?.find(isFree)
        if (partner === undefined) continue
        pairs[index] = partner
        taken.add(partner)
        break
      }
    }
  }
  return pairs
}
