type Tracked = { key: string; removed: boolean }

/**
 * Gives each entry of `next` the key of its counterpart in `previous`, and appends the entries that have none as
 * removed. `traits` are tried in order. Entries that share a trait pair up only if both sides have equally many.
 */
export function carryKeys<T extends Tracked>(
  previous: readonly T[],
  next: readonly T[],
  traits: readonly ((entry: T) => string)[],
): T[] {
  const unmatched = new Set(previous)
  const keys = new Map<T, string>()
  for (const trait of traits) {
    const candidates = Map.groupBy(unmatched, trait)
    const remaining = next.filter((entry) => !keys.has(entry))
    for (const [value, entries] of Map.groupBy(remaining, trait)) {
      const matches = candidates.get(value) ?? []
      if (matches.length !== entries.length) continue
      for (const entry of entries.toReversed()) {
        const match = matches.pop() ?? entry
        keys.set(entry, match.key)
        unmatched.delete(match)
      }
    }
  }
  return [
    ...next.map((entry) => ({ ...entry, key: keys.get(entry) ?? entry.key })),
    ...[...unmatched].map((entry) => ({ ...entry, removed: true })),
  ]
}

/** Returns a function that numbers equal names: a.0, b.0, a.1. */
export function numberer(): (name: string) => string {
  const counts = new Map<string, number>()
  return (name) => {
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    return `${name}.${count}`
  }
}
