/** A plan's income as it is printed below the total, in the annex and in the separate 任务分解表. */
import type { Amount } from '#shared/plan/plan.ts'
import { countedIncome } from '../budget/remainder.ts'
import { costNote, PRINTED_WORDS } from './printedRows.ts'
import { firstClause } from './shortTitle.ts'
import type { TaskTable } from './table.ts'

/** A printed row that has a name in place of a number and a title. */
export type NamedSum = { name: string; amount: Amount; note: string }

/** A task's income is named after that task, because its own words say too little: "hoping to make". */
export function incomeRows({ income, rows, lang }: Pick<TaskTable, 'income' | 'rows' | 'lang'>): NamedSum[] {
  const lines = new Map(
    rows.flatMap(({ block, cells, entry }) =>
      entry.source === 'block' ? [[block, firstClause(cells.title)]] : [],
    ),
  )
  return income.map((sum) => ({
    name: PRINTED_WORDS[lang].income(lines.get(sum.block) ?? sum.title),
    amount: countedIncome(sum),
    note: costNote(sum, lang),
  }))
}
