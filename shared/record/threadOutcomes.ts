/** How a thread was settled. A writer's answer is final for everybody else, and outlasts the words (RULES J14). */
import { z } from 'zod'
import type { EventId, UserId } from '#shared/plan/ids.ts'

/** A suggestion is `declined` without a reason. Every other answer has its decision in the consultation's state. */
export const ThreadOutcome = z.enum(['answered', 'declined'])
export type ThreadOutcome = z.infer<typeof ThreadOutcome>

/** The part of a `Thread` that these rules read. */
type Settling = {
  id: EventId
  author: UserId
  text: string | null
  resolved: boolean
  outcome?: ThreadOutcome
  suggestion?: string
  patch?: object
  word?: { origin?: string | undefined }
  internal?: true
}

/** The committee's own remarks, polishing or redrafting need no answer, and are in no report. */
export const isOpinion = ({ word, internal }: Settling): boolean => word?.origin === undefined && !internal

export const isSuggestion = ({ suggestion, patch }: Settling): boolean => (suggestion ?? patch) !== undefined

/** Whether a thread is still this person's to withdraw or reopen. An erased one no longer shows who settled it. */
export const isOwnUnanswered = (thread: Settling, user: UserId): boolean =>
  thread.author === user && thread.outcome === undefined && !(thread.resolved && thread.text === null)

/** Mutates the thread. An erased one takes its outcome from the erasure alone, so that a replay without its words agrees. */
export function settleThread(thread: Settling, outcome: ThreadOutcome | undefined): void {
  thread.resolved = true
  if (outcome !== undefined && thread.text !== null) thread.outcome = outcome
}

/** Only a writer can resolve somebody else's thread, and for a suggestion that is to decline it. */
export function outcomeOfResolving(
  thread: Settling,
  by: UserId,
  declines = false,
): ThreadOutcome | undefined {
  if (!declines && by === thread.author) return undefined
  return isSuggestion(thread) ? 'declined' : 'answered'
}

/** What must outlast the erasure of one of a thread's remarks. The papers of a vote count every settled opinion. */
export function keptByErasure(
  thread: Settling | undefined,
  hadVote: boolean,
): { thread: EventId; outcome: ThreadOutcome } | undefined {
  if (!thread?.resolved || !isOpinion(thread)) return undefined
  const outcome = thread.outcome ?? (hadVote || thread.text === null ? 'answered' : undefined)
  return outcome && { thread: thread.id, outcome }
}
