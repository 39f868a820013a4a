import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'

/** `occurrence` is one of several times that an item is due. Work that is due once has its row's key. */
export type KeyKind = 'work' | 'occurrence' | 'goal'

/** What each key of a baseline names. */
export const keyKinds = memoizeWeak(({ items, measures, goals }: Baseline): ReadonlyMap<string, KeyKind> => {
  const named = (kind: KeyKind, entries: readonly { key: string }[]) =>
    entries.map(({ key }) => [key, kind] as const)
  return new Map([
    ...items.flatMap(({ occurrences }) => named('occurrence', occurrences)),
    ...named('work', [...items, ...measures]),
    ...named('goal', goals),
  ])
})
