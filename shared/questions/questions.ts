/** The one list of a plan's open questions. */
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { combinationQuestions } from './combination.ts'
import { doubtAnswers, doubtQuestions } from './doubt.ts'
import { isAskedInTable, type QuestionAnswer, type Question, type ReadPlan } from './question.ts'
import { sumAnswers, sumQuestions } from './sum.ts'
import { inOrder } from './sumPlaces.ts'
import { workAnswers, workQuestions } from './work.ts'
import { wrongTotalAnswers, wrongTotalQuestions } from './wrongTotal.ts'

/** In text order, with the question about the whole total last. A summary has none. */
export function openQuestions(
  text: ReadPlan,
  table: TaskTable = taskTableOf(text.plan, withoutStruck(text.blocks)),
): Question[] {
  if (text.front?.summary) return []
  const sums = sumQuestions(text, table)
  const placed = [
    ...workQuestions(table),
    ...doubtQuestions(table, sums),
    ...sums,
    ...wrongTotalQuestions(text, table),
  ]
  return [...inOrder(placed, text), ...combinationQuestions(table)]
}

/** The answers that take one press. The sum menu, a doubt's choices and the switch below the budget have the others. */
export function answersTo(question: Question, text: ReadText): QuestionAnswer[] {
  switch (question.kind) {
    case 'work':
      return workAnswers(question)
    case 'doubt':
      return doubtAnswers(question)
    case 'sum':
      return sumAnswers(question)
    case 'wrong-total':
      return wrongTotalAnswers(question, text)
    case 'combination':
      return []
  }
}

/** Whether an import should open the table. */
export const needsReview = (text: ReadPlan): boolean => openQuestions(text).some(isAskedInTable)
