/** Binary search by offset. A paragraph can have thousands of entries, and scanning them for each one is quadratic. */
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Span } from './clauses.ts'

/** A span, or an entry or a sum with its words. */
type Located = Span | { start: number; quote: string }

const endOf = (one: Located): number => ('quote' in one ? one.start + one.quote.length : one.end)

/** A list's spans by their start. `reach` is the furthest end so far, since spans may contain each other. */
const sortedSpans = memoizeWeak((list: readonly Located[]) => {
  let reach = -Infinity
  return list
    .map((one, index) => ({ start: one.start, end: endOf(one), index }))
    .sort((a, b) => a.start - b.start)
    .map(({ start, end, index }) => {
      reach = Math.max(reach, end)
      return { start, end, index, reach }
    })
})

/** A shorter list is quicker to scan than to index. */
const MIN_INDEXED = 8

/** The elements that overlap a span, in the list's order. The list is indexed once, so it must not change. */
export function overlapping<T extends Located>(list: readonly T[], { start, end }: Span): T[] {
  if (list.length < MIN_INDEXED) return list.filter((one) => one.start < end && endOf(one) > start)
  const spans = sortedSpans(list)
  const from = countLeading(spans, ({ reach }) => reach <= start)
  const to = countLeading(spans, (span) => span.start < end)
  return spans
    .slice(from, to)
    .filter((span) => span.end > start)
    .sort((a, b) => a.index - b.index)
    .flatMap(({ index }) => list[index] ?? [])
}
