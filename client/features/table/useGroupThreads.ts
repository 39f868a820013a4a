import { useMemo } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import type { GridContext } from './gridContext.ts'
import type { OpenComment } from './rowNotes.ts'
import { type ShownGroup, taskTableOfState } from './rows.ts'

/** By group key. */
export type ThreadsByGroup = ReadonlyMap<string, readonly EventId[]>

/** The open comments on the headings of the text, under the groups that stand for those headings. */
export function useGroupThreads(
  { typed, groups }: GridContext,
  comments: readonly OpenComment[],
): ThreadsByGroup {
  return useMemo(() => {
    const found = new Map<string, EventId[]>()
    if (comments.length === 0) return found
    const months = new Map(typed.blocks.map((block) => [block.id, block.months]))
    const sections = Map.groupBy(taskTableOfState(typed).rows, ({ section }) => section?.block)
    const ofMonth = (firstItem: BlockId): ShownGroup[] =>
      groups.filter((group) => group.kind === 'month' && months.get(firstItem)?.includes(group.month))
    // A group stands for a section if it has all of its rows, as 目标 does for 一、工作目标.
    const ofSection = (heading: BlockId): ShownGroup[] => {
      const size = sections.get(heading)?.length
      if (size === undefined) return []
      return groups.filter(
        ({ kind, rows }) =>
          ['section', 'goals', 'month'].includes(kind) &&
          rows.filter(({ section }) => section?.block === heading).length === size,
      )
    }
    for (const { id, place } of comments) {
      if (place.kind === 'orphan') continue
      for (const { key } of (place.kind === 'month' ? ofMonth : ofSection)(place.block))
        found.set(key, [...(found.get(key) ?? []), id])
    }
    return found
  }, [typed, groups, comments])
}
