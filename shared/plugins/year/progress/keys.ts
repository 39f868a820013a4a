import type { Baseline } from '#shared/record/progress/baseline.ts'

/** `occurrence` is one of several times that an item is due. Work that is due once has its row's key. */
export type KeyKind = 'work' | 'occurrence' | 'goal'

const cache = new WeakMap<Baseline, ReadonlyMap<string, KeyKind>>()

/** What each key of a baseline names. */
export function keyKinds(baseline: Baseline): ReadonlyMap<string, KeyKind> {
  const { items, measures, goals } = baseline
  const named = (kind: KeyKind, entries: readonly { key: string }[]) =>
    entries.map(({ key }) => [key, kind] as const)
  const kinds =
    cache.get(baseline) ??
    new Map([
      ...items.flatMap(({ occurrences }) => named('occurrence', occurrences)),
      ...named('work', [...items, ...measures]),
      ...named('goal', goals),
    ])
  cache.set(baseline, kinds)
  return kinds
}
