/** The cache is cleared when it reaches this size. */
const MAX_ENTRIES = 2_000

/** Memoizes a pure function of a string. */
export function memoize<T, K extends string = string>(
  work: (words: K) => T,
  maxEntries = MAX_ENTRIES,
): (words: K) => T {
  const known = new Map<string, T>()
  return (words) => {
    const before = known.get(words)
    if (before !== undefined || known.has(words)) return before as T
    const now = work(words)
    if (known.size >= maxEntries) known.clear()
    known.set(words, now)
    return now
  }
}

/** The same for work that several rules repeat while one block is read. It keeps only the last few texts. */
export const memoizeRecent = <T>(work: (words: string) => T): ((words: string) => T) => memoize(work, 16)

/** Memoizes a pure function of an immutable object, for that object's lifetime. */
export function memoizeWeak<K extends object, T>(work: (of: K) => T): (of: K) => T {
  const known = new WeakMap<K, T>()
  return (of) => {
    const before = known.get(of)
    if (before !== undefined || known.has(of)) return before as T
    const now = work(of)
    known.set(of, now)
    return now
  }
}

/** Keeps one value for each owner, and creates it again when an input is not the one that it was made from. */
export function cacheByInputs<T>(): (owner: object, inputs: readonly unknown[], create: () => T) => T {
  const known = new WeakMap<object, { inputs: readonly unknown[]; value: T }>()
  return (owner, inputs, create) => {
    const before = known.get(owner)
    if (before?.inputs.length === inputs.length && inputs.every((one, at) => one === before.inputs[at]))
      return before.value
    const value = create()
    known.set(owner, { inputs, value })
    return value
  }
}
