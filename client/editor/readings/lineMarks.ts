/** Shows which lines gave a row, and where the sums are. */
import type { Node } from '@tiptap/pm/model'
import { Decoration } from '@tiptap/pm/view'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan, Sum } from '#shared/plan/plan.ts'

/** A line with rows of both kinds has a goal's bar. */
const barsOf = memoizeWeak(
  ({ goals, monthly, costs = [] }: Plan): ReadonlyMap<unknown, 'goal' | 'row'> =>
    new Map<unknown, 'goal' | 'row'>([
      ...[...costs, ...monthly].map(({ block }) => [block, 'row'] as const),
      ...goals.map(({ block }) => [block, 'goal'] as const),
    ]),
)

/** The bar that a block has by its type, which needs no decoration. */
const USUAL_BARS: Partial<Record<string, string>> = { goal: 'goal', monthlyItem: 'row' }

/** The bar of a block, or of a table's row. Null if it is the usual one. */
export function barOf(plan: Plan, node: Node): string | null {
  const bars = barsOf(plan)
  const own = node.type.spec['tableRole'] === 'row' ? node.children : [node]
  const kinds = own.map(({ attrs }) => bars.get(attrs['id']))
  const bar = kinds.includes('goal') ? 'goal' : kinds.includes('row') ? 'row' : 'none'
  // An entry that she has just begun has no words yet.
  return bar === (USUAL_BARS[node.type.name] ?? 'none') || node.content.size === 0 ? null : bar
}

export type SumMark = { from: number; to: number; state: 'settled' | 'undecided' }

const markOf = ({ start, quote }: Sum, state: SumMark['state']): SumMark => ({
  from: start,
  to: start + quote.length,
  state,
})

/** By block. A sum that she left out has no mark, and the counted budget of an entry has that of its field. */
export const sumMarksOf = memoizeWeak(({ costs = [], budget }: Plan): ReadonlyMap<unknown, SumMark[]> => {
  const marks = new Map<unknown, SumMark[]>()
  const add = (sum: Sum, state: SumMark['state']): void =>
    void marks.set(sum.block, [...(marks.get(sum.block) ?? []), markOf(sum, state)])
  const { stated, subtotals = [], leftOut = [] } = budget ?? {}
  for (const sum of [...costs, ...subtotals, ...(stated ? [stated] : [])]) add(sum, 'settled')
  for (const sum of leftOut) if (!sum.isDecided) add(sum, 'undecided')
  return marks
})

/** Stays the same while the marks do. */
export const keyOfSums = (marks: readonly SumMark[]): string =>
  marks.map(({ from, to, state }) => `${from} ${to} ${state}`).join()

/** The sums of a paragraph of this `length`, which begins at `start` in its block. */
export const sumDecorations = (marks: readonly SumMark[], length: number, start = 0): Decoration[] =>
  marks
    .filter(({ from, to }) => start <= from && to <= start + length)
    .map(({ from, to, state }) => Decoration.inline(from - start, to - start, { class: `sum sum-${state}` }))
