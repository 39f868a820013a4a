import type { Amount } from '#shared/plan/plan.ts'
import { statedTotal } from '#shared/reading/budget/stated.ts'
import type { Line } from './lines.ts'
import { releasedTotal } from './releasedAmounts.ts'

/** The reading from which budgets are those of `totalBudget`. */
export const WHOLE_VALUES = 8

/** The total budget, if the text states exactly one. */
export const statedBudget = (lines: readonly Line[], reading: number): Amount | null =>
  statedTotal(
    lines.map(({ text, type, section }) => ({
      text,
      isItem: type === 'monthlyItem',
      isInBudgetSection: section?.kind === 'budget',
    })),
    reading < WHOLE_VALUES ? (clause, from) => releasedTotal(clause, from, reading) : undefined,
  )
