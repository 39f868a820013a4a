import { countLeading } from '../lib/countLeading.ts'

/**
 * The indexes of a longest strictly increasing subsequence, in O(n log n). In a reordered list these are the items
 * that did not move.
 */
export function longestIncreasingSubsequence(values: readonly number[]): Set<number> {
  /** `ends[k]` is the index of the smallest value that ends a subsequence of length k + 1. */
  const ends: number[] = []
  const previous: number[] = []
  for (const [index, value] of values.entries()) {
    const low = countLeading(ends, (end) => (values[end] ?? 0) < value)
    previous.push(low === 0 ? -1 : (ends[low - 1] ?? -1))
    ends[low] = index
  }
  const indexes = new Set<number>()
  for (let index = ends.at(-1) ?? -1; index >= 0; index = previous[index] ?? -1) indexes.add(index)
  return indexes
}
