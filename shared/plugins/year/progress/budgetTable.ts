import { sum } from '#shared/plan/lib/sum.ts'
import type { Progress } from './rollUp.ts'

export type SpendingLine = { key: string; title: string; budget: number; spent: number }

/** The rows that have a budget. A sum that was reported on work and a goal is set against the work's budget, or else the goal's. */
export function budgetTable({ rows }: Progress): SpendingLine[] {
  const budgeted = rows.filter(({ budget, origin }) => budget !== null && origin !== 'removed')
  const payerOf = new Map(
    budgeted.toReversed().flatMap((row) => row.reports.map((one) => [one, row] as const)),
  )
  return budgeted.map((row) => ({
    key: row.key,
    title: row.title,
    budget: row.budget ?? 0,
    spent: sum(row.reports.map((one) => (payerOf.get(one) === row ? one.spent : 0))),
  }))
}
