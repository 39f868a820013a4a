import type { UserId } from '#shared/plan/ids.ts'
import type { Consultation } from '../consultation.ts'
import type { Thread } from '../threads.ts'

/** The threads that papers and counts are made of (RULES J11). */
export const withoutInternal = (threads: readonly Thread[]): Thread[] =>
  threads.filter(({ internal }) => !internal)

/** Threads that block the vote. An answer or an accepted suggestion resolves its thread. */
export const unanswered = (threads: readonly Thread[]): Thread[] =>
  withoutInternal(threads).filter(({ resolved }) => !resolved)

/** Each person's number of comments and replies. */
function countRemarks(threads: readonly Thread[]): Map<UserId, number> {
  const counts = new Map<UserId, number>()
  for (const { author, text } of withoutInternal(threads).flatMap((thread) => [thread, ...thread.replies]))
    if (text !== null) counts.set(author, (counts.get(author) ?? 0) + 1)
  return counts
}

/** Who is counted in a consultation: those who see the plan, and everyone on the roster, joined or not. */
export const isAsked = ({ via, listed }: { via: string | null; listed: boolean }): boolean =>
  via !== null || listed

/** Someone who commented on an earlier draft has not read this one yet. */
export function participation<Person extends { id: UserId }>(
  audience: readonly Person[],
  { readers, noComment }: Pick<Consultation, 'readers' | 'noComment'>,
  threads: readonly Thread[],
): Record<'unread' | 'read' | 'noComment' | 'commented', (Person & { remarks: number })[]> {
  const counts = countRemarks(threads)
  const people = audience.map((person) => ({ ...person, remarks: counts.get(person.id) ?? 0 }))
  const others = people.filter(({ id }) => readers.has(id) && !noComment.has(id))
  return {
    unread: people.filter(({ id }) => !readers.has(id)),
    read: others.filter(({ remarks }) => remarks === 0),
    noComment: people.filter(({ id }) => noComment.has(id)),
    commented: others.filter(({ remarks }) => remarks > 0),
  }
}
