import type { ProgressState } from './state.ts'

/** The row that holds `key` after all merges, or `stop` if the way there passes it. The reducer allows no cycle. */
export function mergeTarget(changes: ProgressState['changes'], key: string, stop?: string): string {
  let target = key
  for (let next = changes.get(key)?.into; next && target !== stop; next = changes.get(target)?.into)
    target = next
  return target
}

/** Groups entries under the one they were merged into, which comes first. An entry whose target is gone stands alone. */
export function mergeGroups<T extends { key: string; into?: string | undefined }>(
  entries: readonly T[],
  decided: ProgressState['changes'],
): [T, ...T[]][] {
  const changes = new Map(decided)
  for (const { key, into } of entries)
    if (into !== undefined && changes.get(key)?.into === undefined && mergeTarget(changes, into, key) !== key)
      changes.set(key, { into })
  const keys = new Set(entries.map(({ key }) => key))
  const targetOf = ({ key }: T): string => {
    const target = mergeTarget(changes, key)
    return keys.has(target) ? target : key
  }
  const groups = Map.groupBy(entries, targetOf)
  return entries.flatMap((head): [T, ...T[]][] => {
    const group = groups.get(head.key)
    return group ? [[head, ...group.filter((one) => one !== head)]] : []
  })
}
