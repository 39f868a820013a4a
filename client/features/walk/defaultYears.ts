import { maskedYearIn, proposedYears } from '#shared/plan/maskedYear.ts'
import type { Question } from '#shared/reading/reader/questions.ts'
import { planYear } from '../../lib/planYear.ts'

/** If the plan names no year, offers those around today that fit the mask (20xx年 does, 201x年 does not). */
export function withDefaultYears(question: Question, today = new Date()): Question {
  if (question.kind !== 'year' || question.choices.length > 0) return question
  const year = planYear(today)
  const nearbyYears = [year, year - 1, year + 1].map(String)
  return { ...question, choices: proposedYears(maskedYearIn(question.quote)?.mask ?? '', nearbyYears) }
}
