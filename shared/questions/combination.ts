/** Asks whether the costs include the budgets of the goals and items. Until then the plan has no total. */
import type { Sum } from '#shared/plan/plan.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import type { Operation } from '#shared/writing/operations.ts'
import type { QuestionOf } from './question.ts'

export const combinationQuestions = ({
  combination,
  costs: [cost],
}: TaskTable): QuestionOf<'combination'>[] =>
  combination === 'undecided' && cost
    ? [{ kind: 'combination', block: cost.block, start: cost.start, quote: cost.title, row: null }]
    : []

/** These costs repeat the budgets of rows, and the others are added. The text keeps them all. */
export const withoutRepeats = (repeats: readonly Sum[]): Operation[] => [
  ...repeats.map((sum): Operation => ({ type: 'sum', sum, as: 'subtotal' })),
  { type: 'costsInclude', entries: false },
]
