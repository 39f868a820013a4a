import { maskedYearIn, proposedYears } from '../../../shared/plan/maskedYear.ts'
import type { Question } from '../../../shared/reading/questions.ts'
import { planYear } from '../../lib/planYear.ts'

/** A year that the plan does not name anywhere is asked for with those around today, as far as they fit (20xx年, not 201x年). */
export function withYearsNow(question: Question, today = new Date()): Question {
  if (question.kind !== 'year' || question.choices.length > 0) return question
  const year = planYear(today)
  const around = [year, year - 1, year + 1].map(String)
  return { ...question, choices: proposedYears(maskedYearIn(question.quote)?.mask ?? '', around) }
}
