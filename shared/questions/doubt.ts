/** Asks about a value that can be read in several ways: 完成调研35项 may be 3—5项. */
import { readingDecision } from '#shared/plan/decisions/parts.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { choicesOf } from './choices.ts'
import { type QuestionAnswer, confirming, entryPlace, type QuestionOf } from './question.ts'

/** A second date in a sentence is seldom the row's own, and work.ts asks about a reworded line. */
export const hasOpenDoubt = ({ doubt }: BudgetEntry): boolean =>
  doubt !== null && doubt.reason !== 'two-dates' && doubt.reason !== 'reworded'

/** The answer about one of the undecided `sums` settles its row's doubt about it too. */
export function doubtQuestions(
  { rows }: TaskTable,
  sums: readonly QuestionOf<'sum'>[],
): QuestionOf<'doubt'>[] {
  const withSum = new Set(sums.flatMap(({ row, doubt }) => (doubt ? row : [])))
  // One answer orders all the plan's dates.
  const [, ...laterDates] = rows.filter(({ entry }) => entry.doubt?.reason === 'date-order')
  const settled = withSum.union(new Set(laterDates.map(({ key }) => key)))
  return rows
    .filter(({ entry, key }) => hasOpenDoubt(entry) && !settled.has(key))
    .map((row) => ({ kind: 'doubt', ...entryPlace(row), choices: choicesOf(row.entry) }))
}

export function doubtAnswers({ entry, choices }: QuestionOf<'doubt'>): QuestionAnswer[] {
  const { reason, readings = [] } = entry.doubt ?? {}
  if (reason === 'date-order')
    return (['day', 'month'] as const).map((order, at) => ({
      name: 'dateOrder',
      words: readings[at] ?? '',
      change: confirming({ about: 'dates', order }),
    }))
  return choices ? [] : [{ name: 'asShown', change: confirming(readingDecision(entry)) }]
}
