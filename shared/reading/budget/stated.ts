/** The total budget that a plan states for itself. */
import type { Amount } from '#shared/plan/plan.ts'
import { amountDoubt } from '../reader/phrases/amounts.ts'
import { moneyIn } from '../reader/values/money.ts'
import { ceilingOf } from './schema.ts'

const PLAN_TOTAL =
  /[总總][预預]算|[预預]算[总總][额額]|(?:全年|年度)(?:工[会會])?(?:[经經][费費])?[预預]算|total budget/iu
const SECTION_TOTAL = /[合共总總][计計]|\btotal\b/iu
const INCOME = /收入|income/iu

/** A text block, or a table row with its cells joined by spaces. */
export type BudgetLine = { text: string; isItem: boolean; isInBudgetSection: boolean }

export const clausesOf = (text: string): string[] => text.split(/[，。；;（(]|,(?!\d{3})/u)

function totalIn(clause: string, from: number): Amount | null {
  const [found, other] = moneyIn(clause.slice(from))
  return found && !other && !found.amount.per && !amountDoubt(clause) ? found.amount : null
}

/** Null unless the text states exactly one. `read` takes the sum that follows an offset in a clause. */
export function statedTotal(lines: readonly BudgetLine[], read = totalIn): Amount | null {
  const totals = (pattern: RegExp, among: readonly BudgetLine[]): Amount[] =>
    among
      .flatMap(({ text }) => (pattern.test(text) ? clausesOf(text) : []))
      .filter((clause) => pattern.test(clause) && !INCOME.test(clause))
      .flatMap((clause) => read(clause, clause.search(pattern)) ?? [])
  const overall = totals(
    PLAN_TOTAL,
    lines.filter(({ isItem }) => !isItem),
  )
  const found =
    overall.length > 0
      ? overall
      : totals(
          SECTION_TOTAL,
          lines.filter(({ isInBudgetSection }) => isInBudgetSection),
        )
  return new Set(found.map(ceilingOf)).size === 1 ? (found[0] ?? null) : null
}
