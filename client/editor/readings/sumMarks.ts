/** Underlines the sums that the chips stand for. */
import { Decoration } from '@tiptap/pm/view'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan, Sum } from '#shared/plan/plan.ts'

export type SumMark = { from: number; to: number; state: 'settled' | 'undecided' }

const markOf = ({ start, quote }: Sum, state: SumMark['state']): SumMark => ({
  from: start,
  to: start + quote.length,
  state,
})

/** By block. A sum that she left out has no mark, and the counted budget of an entry has that of its field. */
export const sumMarksOf = memoizeWeak(
  ({ costs = [], income = [], budget }: Plan): ReadonlyMap<unknown, SumMark[]> => {
    const marks = new Map<unknown, SumMark[]>()
    const add = (sum: Sum, state: SumMark['state']): void =>
      void marks.set(sum.block, [...(marks.get(sum.block) ?? []), markOf(sum, state)])
    const { stated, subtotals = [], leftOut = [] } = budget ?? {}
    for (const sum of [...costs, ...income, ...subtotals, ...(stated ? [stated] : [])]) add(sum, 'settled')
    for (const sum of leftOut) if (!sum.isDecided) add(sum, 'undecided')
    return marks
  },
)

/** Stays the same while the marks do. */
export const keyOfSums = (marks: readonly SumMark[]): string =>
  marks.map(({ from, to, state }) => `${from} ${to} ${state}`).join()

/** The sums of a paragraph of this `length`, which begins at `start` in its block. */
export const sumDecorations = (marks: readonly SumMark[], length: number, start = 0): Decoration[] =>
  marks
    .filter(({ from, to }) => start <= from && to <= start + length)
    .map(({ from, to, state }) => Decoration.inline(from - start, to - start, { class: `sum sum-${state}` }))
