import type { EventId } from '#shared/plan/ids.ts'
import { type Answer, MAX_THREADS_PER_ANSWER } from '#shared/record/consultation.ts'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import { acceptSuggestion } from '../../editor/comments/commenting.ts'
import type { PlanSession } from '../../sync/planSession.ts'

export type AnswerTarget = Pick<PlanSession, 'doc' | 'journal'>

/**
 * Queues one answer for several threads. 采纳 also applies their suggested wordings, so that the report agrees with
 * the text. Returns the threads left unanswered because their wording no longer applies; those in `confirmed` are
 * answered regardless.
 */
export async function sendAnswer(
  target: AnswerTarget,
  selected: readonly Thread[],
  { decision, text }: Pick<Answer, 'decision' | 'text'>,
  confirmed: readonly Thread[],
): Promise<Thread[]> {
  const stale: Thread[] = []
  const answered: EventId[] = []
  for (const thread of selected) {
    const suggestion = decision === 'accepted' ? suggestedText(thread) : null
    const result = suggestion && (await acceptSuggestion(target, thread.id, suggestion.before))
    const hasFailed = result?.outcome === 'changed' || result?.outcome === 'missing'
    if (hasFailed && !confirmed.some(({ id }) => id === thread.id)) stale.push(thread)
    else answered.push(thread.id)
  }
  for (let start = 0; start < answered.length; start += MAX_THREADS_PER_ANSWER) {
    const threads = answered.slice(start, start + MAX_THREADS_PER_ANSWER)
    target.journal.propose({ kind: 'comments-answered', threads, decision, text })
  }
  return stale
}
