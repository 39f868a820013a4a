import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { sumText } from '../fieldEditor/readingText.ts'

/** What the tasks under each month heading cost, by the first of them. */
export function monthSubtotals(
  { blocks, labels }: TypedPlanState,
  rows: ReadonlyMap<BlockId, readonly TaskRow[]>,
): Map<BlockId, string> {
  const months = new Map<BlockId, Amount[]>()
  let open: { key: string; costs: Amount[] } | undefined
  for (const [at, { id, kind, months: own = [] }] of blocks.entries()) {
    if (kind !== 'monthlyItem') continue
    if (labels[at]?.monthHeading.trim()) months.set(id, (open = { key: own.join(), costs: [] }).costs)
    if (open?.key !== own.join()) continue
    for (const { cost, months: due } of rows.get(id) ?? [])
      // A line may name another month than its heading does.
      if (cost && (own.length === 0 || due.length === 0 || due.some((month) => own.includes(month))))
        open.costs.push(cost)
  }
  return new Map([...months].map(([id, costs]) => [id, sumsByCurrency(costs).map(sumText).join(' + ')]))
}
