import type { Amount, MonthlyItem } from '#shared/plan/plan.ts'
import { amountIn, PER_HEAD, amountDoubt } from '#shared/reading/reader/phrases/amounts.ts'
import type { Line } from './lines.ts'

const PLAN_TOTAL =
  /[总總][预預]算|[预預]算[总總][额額]|(?:全年|年度)(?:工[会會])?(?:[经經][费費])?[预預]算|total budget/iu
const SECTION_TOTAL = /[合共总總][计計]|\btotal\b/iu
const INCOME = /收入|income/iu
const PER_OCCURRENCE = /每[次期场場]|[/／][次期场場]|\beach time/iu

const clausesOf = (text: string): string[] => text.split(/[，。；;（(]|,(?!\d{3})/u)

/** A budget has to cover the top of a range. */
export const ceilingOf = ({ value, valueMax }: Amount): number => valueMax ?? value

const totals = (pattern: RegExp, among: readonly Line[]): Amount[] =>
  among
    .flatMap(({ text }) => clausesOf(text))
    .filter((clause) => pattern.test(clause) && !INCOME.test(clause) && amountDoubt(clause) === null)
    .flatMap((clause) => amountIn(clause.slice(clause.search(pattern))) ?? [])

/** The total budget, if the text states exactly one. */
export function statedBudget(lines: readonly Line[]): Amount | null {
  const overall = totals(
    PLAN_TOTAL,
    lines.filter(({ type }) => type !== 'monthlyItem'),
  )
  const found =
    overall.length > 0
      ? overall
      : totals(
          SECTION_TOTAL,
          lines.filter(({ section }) => section?.kind === 'budget'),
        )
  return new Set(found.map(ceilingOf)).size === 1 ? (found[0] ?? null) : null
}

/** An item's budget. Null for a sum that is per head, doubtful or in another currency. */
export function itemBudget(item: MonthlyItem, occurrences: number, currency: string): number | null {
  const { amount, quote, recurrence, fixed } = item
  if (amount?.unit !== currency) return null
  if (fixed.includes('amount')) return ceilingOf(amount)
  const clause = clausesOf(quote).find((one) => amountIn(one) !== null) ?? ''
  if (PER_HEAD.test(clause) || amountDoubt(clause) !== null) return null
  const repeats = PER_OCCURRENCE.test(clause) || (recurrence !== null && clause.includes(recurrence.text))
  return ceilingOf(amount) * (repeats ? occurrences : 1)
}
