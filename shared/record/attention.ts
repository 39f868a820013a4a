import type { EventId, UserId } from '#shared/plan/ids.ts'
import type { ConsultationAnswer, CommentDecision } from './consultation.ts'
import { type Remark, suggestedText, type Thread } from './threads.ts'

/** The latest remark or answer of a thread that waits for a user. */
export type Attention = { thread: EventId; author: UserId; at: number; text: string } & (
  | { kind: 'mention' | 'reply' }
  | { kind: 'answer'; decision: CommentDecision }
)

const updatedAt = ({ at, edited }: Remark): number => edited?.at ?? at ?? 0

const remarksOf = (thread: Thread): Remark[] =>
  [thread, ...thread.replies].filter(({ text }) => text !== null)

/** When somebody else answered the user's own comment; 0 if nobody has. */
const answeredAt = (thread: Thread, user: UserId, answer?: ConsultationAnswer): number =>
  thread.author === user && answer?.author !== user ? (answer?.at ?? 0) : 0

/** When somebody else last wrote or edited in a thread, or answered the user's comment; 0 if nobody has. */
export const lastActivity = (thread: Thread, user: UserId, answer?: ConsultationAnswer): number =>
  remarksOf(thread).reduce(
    (last, remark) => (remark.author === user ? last : Math.max(last, updatedAt(remark))),
    answeredAt(thread, user, answer),
  )

/** A mention of the user, or a reply or answer to them, since they last wrote in the thread. */
export function attentionFor(thread: Thread, user: UserId, answer?: ConsultationAnswer): Attention | null {
  const remarks = remarksOf(thread)
  const place = { thread: thread.id, at: lastActivity(thread, user, answer) }
  if (
    answer !== undefined &&
    thread.text !== null &&
    answeredAt(thread, user, answer) >= (remarks.at(-1)?.at ?? Infinity)
  )
    return {
      ...place,
      kind: 'answer',
      decision: answer.decision,
      author: answer.author,
      text: thread.text || (thread.patch ? '' : (suggestedText(thread)?.after ?? '')),
    }
  const own = remarks.findLastIndex(({ author }) => author === user)
  const later = remarks.slice(own + 1)
  const mention = later.findLast(({ mentions }) => mentions?.includes(user))
  const remark = mention ?? (own < 0 ? undefined : later.at(-1))
  if (remark === undefined) return null
  const kind = mention === undefined ? 'reply' : 'mention'
  return { ...place, kind, author: remark.author, text: remark.text ?? '' }
}
