/** Asks about each sum that is in no total without the author's word (RULES R14). The sum menu answers it. */
import type { LeftOutSum, Sum } from '#shared/plan/plan.ts'
import { isDoubtful } from '#shared/reading/reader/entries.ts'
import { mayBeForeign } from '#shared/reading/reader/sums.ts'
import type { TaskRow, TaskTable } from '#shared/reading/table/table.ts'
import { entryPlace, type QuestionAnswer, type QuestionOf, type ReadPlan } from './question.ts'
import { tableLineKey, placeSums } from './sumPlaces.ts'

/** The row whose budget each sum would be. The sum is in the row's block or table row, or in a line below. */
function rowsOfBudgets(
  open: readonly LeftOutSum[],
  { blocks }: ReadPlan,
  { rows }: TaskTable,
): Map<Sum, TaskRow> {
  const found = new Map<Sum, TaskRow>()
  if (open.length === 0) return found
  const sums = Map.groupBy(open, ({ block }) => block)
  const uncounted = Map.groupBy(
    rows.filter(({ leftOut }) => leftOut !== null),
    ({ block }) => block,
  )
  const taken = new Set<TaskRow>()
  let nearest: TaskRow[] = []
  for (const line of Map.groupBy(blocks, tableLineKey).values()) {
    const own = line.flatMap(({ id }) => uncounted.get(id) ?? [])
    if (own.length > 0) nearest = own
    for (const sum of line.flatMap(({ id }) => sums.get(id) ?? [])) {
      const free = nearest.filter((row) => !taken.has(row))
      const row =
        free.find(({ entry }) => entry.words?.budget?.includes(sum.quote)) ??
        free.find(({ entry }) => entry.amount?.value === sum.amount.value) ??
        free[0]
      if (row === undefined) continue
      found.set(sum, row)
      taken.add(row)
    }
  }
  return found
}

export function sumQuestions(text: ReadPlan, table: TaskTable): QuestionOf<'sum'>[] {
  const open = text.plan.budget?.leftOut.filter(({ isDecided }) => !isDecided) ?? []
  const rows = rowsOfBudgets(
    open.filter(({ hasEntry }) => hasEntry),
    text,
    table,
  )
  const texts = new Map(open.length === 0 ? [] : text.blocks.map((block) => [block.id, block.text]))
  return placeSums(open, text, table).map((place) => {
    const row = rows.get(place.sum)
    const own = row && entryPlace(row)
    return {
      kind: 'sum',
      ...place,
      row: own?.row ?? place.row,
      budgetOf: own?.ref ?? null,
      doubt: own && isDoubtful(own.entry) ? own.entry.doubt : null,
      isForeign: mayBeForeign(texts.get(place.block) ?? '', place.sum),
    }
  })
}

/** A budget that lost its dash may be a range: 600010000元. The sum menu has the other answers. */
export function sumAnswers({ budgetOf: entry, doubt }: QuestionOf<'sum'>): QuestionAnswer[] {
  if (entry === null || doubt?.reason !== 'glued') return []
  return doubt.readings.slice(1).map((budget) => ({
    name: 'rewrite',
    words: budget,
    operation: { type: 'set', entry, changes: { budget } },
  }))
}
