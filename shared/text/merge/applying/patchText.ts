import { describe } from '../merging/conflict.ts'
import type { StoredChange } from '../storedChange.ts'

/** Two lists without their common start and end. */
export function trimCommon<T>(
  before: readonly T[],
  after: readonly T[],
  keyOf: (value: T) => unknown = (value) => value,
): { start: number; before: T[]; after: T[] } {
  const same = (index: number): boolean => keyOf(before.at(index) as T) === keyOf(after.at(index) as T)
  const length = Math.min(before.length, after.length)
  let [start, end] = [0, 0]
  while (start < length && same(start)) start++
  while (start + end < length && same(-end - 1)) end++
  return {
    start,
    before: before.slice(start, before.length - end),
    after: after.slice(start, after.length - end),
  }
}

const joinLines = (parts: string[]): string => parts.join('\n').replaceAll('\t', ' | ')

/** The lines that a patch changes or moves, for display. */
export function patchText({ from, to, move = [] }: Pick<StoredChange, 'from' | 'to'> & { move?: string[] }): {
  before: string
  after: string
} {
  const lines = (nodes: StoredChange['from']): string[] =>
    nodes.flatMap((node) => {
      // Only an insertion brings a month heading; a deletion leaves it to the month's other items.
      const heading = from.length === 0 && node.attrs['monthHeading']
      return ((typeof heading === 'string' ? heading : '') + describe([node])).split('\n')
    })
  const { before, after } =
    move.length > 0 ? { before: lines(from), after: lines(to) } : trimCommon(lines(from), lines(to))
  return { before: joinLines(before), after: joinLines(after) }
}

/** The blocks that a suggested patch moves. */
export const movedBy = (patch: StoredChange | undefined): readonly string[] =>
  patch?.places ? patch.move : []

const numbers = (months: string): number[] => months.split(',').map(Number)

/** The months that a patch takes an item from and to; undefined if it changes none. */
export function changedMonths({ from, to }: StoredChange): { before: number[]; after: number[] } | undefined {
  for (const { attrs } of to) {
    const [old, now] = [
      from.find((node) => node.attrs['id'] === attrs['id'])?.attrs['months'],
      attrs['months'],
    ]
    if (typeof old === 'string' && typeof now === 'string' && old && now && old !== now)
      return { before: numbers(old), after: numbers(now) }
  }
  return undefined
}

/** What a patch's lines do not show: the month headings that it writes, and the months into which it puts items. */
export function placedMonths({ from, to }: Pick<StoredChange, 'from' | 'to'>): (string | number)[] {
  const placed = to.flatMap(({ attrs: { id, months, monthHeading }, children }): (string | number)[] => {
    if (children.length > 0) return placedMonths({ from: [], to: [...children] })
    if (typeof monthHeading === 'string') return [monthHeading.replace(/[：:\s]+$/u, '')]
    const stays = from.some(({ attrs }) => attrs['id'] === id && attrs['months'] === months)
    return stays || typeof months !== 'string' ? [] : months.split(',').filter(Boolean).map(Number)
  })
  return [...new Set(placed)].filter((one) => one !== '')
}

/** `placedMonths` for programs: only numbers, and undefined without any. */
export function suggestedMonths(patch: StoredChange | undefined): number[] | undefined {
  const to = patch?.to.map((node) => ({ ...node, attrs: { ...node.attrs, monthHeading: null } })) ?? []
  const months = placedMonths({ from: patch?.from ?? [], to }).filter((month) => typeof month === 'number')
  return months.length > 0 ? months : undefined
}
