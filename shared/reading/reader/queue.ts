/** What 检查 counts: each place once, as a question or as a finding. */
import type { Finding } from '#shared/plan/check.ts'
import { maskedYearIn } from '#shared/plan/maskedYear.ts'
import { type Question, questionsOf } from './questions.ts'

/** A plan's questions. Equally masked years are asked about once, and one answer fills them all. */
export function questionQueue(typed: Parameters<typeof questionsOf>[0]): Question[] {
  const masks = new Set<string | undefined>()
  return questionsOf(typed).filter(({ kind, quote }) => {
    const mask = maskedYearIn(quote)?.mask.toLowerCase()
    return kind !== 'year' || (!masks.has(mask) && masks.add(mask))
  })
}

/** The findings that no question asks about. */
export function unasked(findings: readonly Finding[], questions: readonly Question[]): Finding[] {
  const asked = new Set(questions.flatMap(({ kind, block }) => (kind === 'year' ? [] : block)))
  return findings.filter(
    ({ kind, block }) => kind !== 'masked-year' && !(kind === 'doubt' && asked.has(block)),
  )
}

/** What a writer finds in 检查. Its badge and the last look both count these. */
export function placesToCheck<Proof>(
  typed: Parameters<typeof questionsOf>[0],
  findings: readonly Finding[],
  proofs: readonly Proof[],
): (Finding | Proof | Question)[] {
  const questions = questionQueue(typed)
  return [...unasked(findings, questions), ...proofs, ...questions]
}
