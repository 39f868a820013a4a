export type Keys<T> = (value: T) => readonly unknown[]

/** For each of `after`, the index of its partner in `before` or -1. Each pass pairs what the earlier ones left. */
export function pairBy<T>(before: readonly T[], after: readonly T[], passes: readonly Keys<T>[]): number[] {
  const pairs = after.map(() => -1)
  const taken = new Set<number>()
  for (const keysOf of passes) {
    if (taken.size === Math.min(before.length, after.length)) break
    const free = before.flatMap((value, index) =>
      taken.has(index) ? [] : keysOf(value).map((key) => ({ key, index })),
    )
    const candidates = Map.groupBy(free, ({ key }) => key)
    for (const [index, value] of after.entries()) {
      if (pairs[index] !== -1) continue
      const partner = keysOf(value)
        .flatMap((key) => candidates.get(key) ?? [])
        .find((candidate) => !taken.has(candidate.index))?.index
      if (partner === undefined) continue
      pairs[index] = partner
      taken.add(partner)
    }
  }
  return pairs
}
