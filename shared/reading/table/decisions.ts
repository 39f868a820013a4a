/** All that the task table asks of the author: in its rows, in its head, and in the list below it. */
import type { Block } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { LeftOutSum } from '#shared/plan/plan.ts'
import type { Entry } from '../budget/total.ts'
import { type EntryQuestion, entryQuestions } from '../reader/questions.ts'
import { isDoubtful } from '../reader/fields/doubts.ts'
import { withoutStruck } from '../reader/text/struck.ts'
import { type DuplicateQuestion, duplicateQuestionsOf } from './duplicateQuestions.ts'
import { type Leftover, leftoversOf, type ReadPlan } from './leftovers.ts'
import { type MonthQuestion, monthQuestionsOf } from './monthQuestions.ts'
import { remarkTest } from './remarkQuestions.ts'
import { type TaskRow, type TaskTable, taskTableOf } from './table.ts'

type Place = { block: BlockId; quote: string; start: number }

/**
 * A question that is answered in its entry's row, whose `key` is `row`. `budget` asks whether a sum counts as the
 * entry's budget, and `remark` whether its words are work at all. `other` is a doubt that has no choices.
 */
export type RowQuestion = { row: string } & (
  | EntryQuestion
  | (Place & { entry: Entry } & (
        | { kind: 'budget'; sum: LeftOutSum }
        | { kind: 'other' }
        | { kind: 'remark' }
        | DuplicateQuestion
        | MonthQuestion
      ))
)

/** `combination` asks whether the costs include the entries' budgets. */
export type Decision = RowQuestion | Leftover | (Place & { kind: 'combination' })

const lineOf = ({ id, cell }: Block): string => (cell ? `${cell.table} ${cell.row}` : id)

/** The undecided sum of each row whose budget is left out. It is in the row's block or table row, or in a line below. */
function sumsByRow({ plan, blocks }: ReadPlan, rows: readonly TaskRow[]): Map<TaskRow, LeftOutSum> {
  const found = new Map<TaskRow, LeftOutSum>()
  const open = plan.budget?.leftOut.filter(({ isDecided, hasEntry }) => hasEntry && !isDecided) ?? []
  if (open.length === 0) return found
  const sums = Map.groupBy(open, ({ block }) => block)
  const uncounted = Map.groupBy(
    rows.filter(({ leftOut }) => leftOut !== null),
    ({ block }) => block,
  )
  let nearest: TaskRow[] = []
  for (const line of Map.groupBy(blocks, lineOf).values()) {
    const own = line.flatMap(({ id }) => uncounted.get(id) ?? [])
    if (own.length > 0) nearest = own
    for (const sum of line.flatMap(({ id }) => sums.get(id) ?? [])) {
      const free = nearest.filter((row) => !found.has(row))
      const row =
        free.find(({ entry }) => entry.words?.budget?.includes(sum.quote)) ??
        free.find(({ entry }) => entry.amount?.value === sum.amount.value) ??
        free[0]
      if (row) found.set(row, sum)
    }
  }
  return found
}

/** A reading from prose stands without being confirmed, so only its doubts are asked about. */
export function rowQuestionsOf(text: ReadPlan, { rows }: TaskTable): RowQuestion[] {
  const sums = sumsByRow(text, rows)
  const months = monthQuestionsOf(text, rows)
  const duplicates = duplicateQuestionsOf(text, rows)
  const mayBeRemark = remarkTest(text, rows)
  return rows.flatMap((one): RowQuestion[] => {
    const { entry, key: row } = one
    const sum = sums.get(one)
    const place = { row, entry, block: entry.block, quote: entry.quote, start: entry.start }
    const own = entryQuestions(entry).map((question) => ({ ...question, row }))
    const undated = own.filter(({ kind }) => kind === 'undated')
    const doubts = own.filter(({ kind }) => kind !== 'undated')
    const [month, duplicate] = [months.get(one), duplicates.get(one)]
    // The answer about the sum or the time settles a doubt about it too.
    const asksDate = month?.kind === 'own-time' && entry.doubt?.reason === 'two-dates'
    const hasDoubt = entry.doubt !== null && !(sum && isDoubtful(entry)) && !asksDate
    return [
      ...(mayBeRemark(one) ? [{ ...place, kind: 'remark' as const }] : []),
      ...(duplicate ? [{ ...place, ...duplicate }] : []),
      ...(!hasDoubt ? [] : doubts.length > 0 ? doubts : [{ ...place, kind: 'other' as const }]),
      ...(month ? [{ ...place, ...month }] : []),
      ...undated,
      ...(sum ? [{ ...place, kind: 'budget' as const, sum }] : []),
    ]
  })
}

/** Whether an import should open the table. Offers alone do not, because most plans have some. */
export const needsReview = (text: ReadPlan): boolean => decisionsOf(text).some((one) => !('isOffer' in one))

/** The rows' questions in text order, then the list below them, then the head's question. */
export function decisionsOf(
  text: ReadPlan,
  table: TaskTable = taskTableOf(text.plan, withoutStruck(text.blocks)),
): Decision[] {
  if (text.front?.summary) return []
  const questions = rowQuestionsOf(text, table)
  const asked = new Set(questions.flatMap((one) => (one.kind === 'budget' ? one.sum : [])))
  const cost = table.combination === 'undecided' ? table.costs[0] : undefined
  return [
    ...questions,
    ...leftoversOf(text, asked, table),
    ...(cost
      ? [{ kind: 'combination' as const, block: cost.block, start: cost.start, quote: cost.title }]
      : []),
  ]
}
