/** A plan's costs as rows of the task table. A cost has only a title and a budget. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { moneyIn } from '../reader/values.ts'
import { showAmount } from '../render/notes.ts'
import type { Cells } from './cells.ts'
import type { TaskRow, TaskTable } from './table.ts'

export type CostRow = Omit<TaskRow, 'kind' | 'entry'> & { kind: 'cost'; sum: Sum }

/** A figure in a table may leave its unit, such as 万元, to its column. */
export function sumWords({ quote, amount }: Sum): string {
  return moneyIn(quote).length > 0
    ? quote
    : showAmount(amount, /\p{Script=Han}/u.test(amount.unit) ? 'zh-Hans' : 'en')
}

export const cellsOfSum = memoizeWeak((sum: Sum): Cells => ({
  title: sum.title,
  target: '',
  time: '',
  frequency: '',
  owners: '',
  budget: sumWords(sum),
}))

/** In text order. */
export function costRows({ costs }: Pick<TaskTable, 'costs'>): CostRow[] {
  const counts = new Map<string, number>()
  return costs.map((sum) => {
    const { block, amount } = sum
    const index = counts.get(block) ?? 0
    counts.set(block, index + 1)
    return {
      key: `${block} cost ${index}`,
      block,
      kind: 'cost',
      index,
      sum,
      cells: cellsOfSum(sum),
      months: [],
      cost: amount,
      leftOut: null,
      section: null,
    }
  })
}
