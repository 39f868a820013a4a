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

/** The English amounts that readings before 6 knew: plain digits, in a few currencies. */
const RELEASED_AMOUNT =
  /(?:[£$€¥￥]|\b(?:RMB|CNY|USD|HKD|EUR|GBP))\s?\d[\d,.]*(?:\s?(?:[-—–~]{1,2}|to)\s?\p{Sc}?\s?\d[\d,.]*)?|\d[\d,.]*\s?(?:yuan|RMB|CNY|USD|HKD|EUR|GBP|dollars?|euros?|pounds?)\b/iu

function totalIn(clause: string, from: number, reading: number): Amount | null {
  const isReleased = reading < 6 && !/\p{Script=Han}/u.test(clause)
  const doubt = amountDoubt(clause)
  if (doubt !== null && !(isReleased && doubt.reason === 'partial')) return null
  return amountIn(isReleased ? (RELEASED_AMOUNT.exec(clause.slice(from))?.[0] ?? '') : clause.slice(from))
}

const totals = (pattern: RegExp, among: readonly Line[], reading: number): Amount[] =>
  among
    .flatMap(({ text }) => clausesOf(text))
    .filter((clause) => pattern.test(clause) && !INCOME.test(clause))
    .flatMap((clause) => totalIn(clause, clause.search(pattern), reading) ?? [])

/** The total budget, if the text states exactly one. */
export function statedBudget(lines: readonly Line[], reading: number): Amount | null {
  const overall = totals(
    PLAN_TOTAL,
    lines.filter(({ type }) => type !== 'monthlyItem'),
    reading,
  )
  const found =
    overall.length > 0
      ? overall
      : totals(
          SECTION_TOTAL,
          lines.filter(({ section }) => section?.kind === 'budget'),
          reading,
        )
  return new Set(found.map(ceilingOf)).size === 1 ? (found[0] ?? null) : null
}

/** An item's budget. Null for a sum that is per head, doubtful or in another currency. */
export function itemBudget(item: MonthlyItem, occurrences: number, currency: string): number | null {
  const { amount, quote, recurrence, fixed } = item
  if (amount?.unit !== currency) return null
  if (fixed.includes('amount')) return ceilingOf(amount)
  const clause = clausesOf(quote).find((one) => amountIn(one) !== null) ?? ''
  if (PER_HEAD.test(clause) || amountDoubt(clause)?.reason === 'glued' || item.doubt?.reason === 'partial')
    return null
  const repeats = PER_OCCURRENCE.test(clause) || (recurrence !== null && clause.includes(recurrence.text))
  return ceilingOf(amount) * (repeats ? occurrences : 1)
}
