import type { EventId } from '#shared/plan/ids.ts'
import { type ConsultationAnswer, MAX_THREADS_PER_ANSWER } from '#shared/record/consultation.ts'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import { acceptSuggestion, type AcceptTarget } from '../../editor/comments/acceptSuggestion.ts'
import { takeBackWordings } from '../../editor/comments/takeBackWording.ts'

/**
 * Queues one answer for several threads. 采纳 also applies their suggested wordings, and 不采纳 takes them back, so that
 * the report agrees with the text. Returns the threads left unanswered because their wording no longer applies; those
 * in `confirmed` are answered regardless.
 */
export async function sendAnswer(
  target: AcceptTarget,
  selected: readonly Thread[],
  { decision, text }: Pick<ConsultationAnswer, 'decision' | 'text'>,
  confirmed: readonly Thread[],
): Promise<Thread[]> {
  const stale: Thread[] = []
  const answered: EventId[] = []
  const answerTo = (threads: EventId[]) => ({ kind: 'comments-answered', threads, decision, text }) as const
  if (decision === 'rejected')
    await takeBackWordings(
      target,
      selected.map(({ id }) => id),
      (id) => answerTo([id]),
    )
  for (const thread of selected) {
    const applies = decision === 'accepted' && suggestedText(thread) !== null
    const hasFailed = applies && !(await acceptSuggestion(target, thread.id))
    if (hasFailed && !confirmed.some(({ id }) => id === thread.id)) stale.push(thread)
    else answered.push(thread.id)
  }
  for (let start = 0; start < answered.length; start += MAX_THREADS_PER_ANSWER)
    target.journal.propose(answerTo(answered.slice(start, start + MAX_THREADS_PER_ANSWER)))
  return stale
}
