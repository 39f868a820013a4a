import type { UserId } from '#shared/plan/ids.ts'
import type { PossibleOwner } from './owners.ts'
import type { Work } from './rows.ts'

export const isOpenWork = ({ status, origin }: Work): boolean =>
  status !== 'done' && status !== 'cancelled' && origin !== 'removed'

export const isLate = (work: Work, today: string): boolean =>
  isOpenWork(work) && work.due !== null && work.due < today

const isOwnedBy = ({ owners }: Work, user: UserId): boolean => owners.some((owner) => owner.user === user)

/** The day from which work is expected; null if it has no date or was postponed without one. */
export const expectedFrom = ({ status, due, span }: Work): string | null =>
  status === 'postponed' ? due : (span?.first ?? null)

/** Nobody reports each day's or week's session, so they wait for no one. */
export const isRoutine = ({ item }: Pick<Work, 'item'>): boolean =>
  ['day', 'week', '2weeks'].includes(item?.recurrence?.every ?? '')

/** Open work that has begun or is planned for this month or earlier. */
export function isDue(work: Work, today: string): boolean {
  const start = expectedFrom(work)
  if (!isOpenWork(work) || (isRoutine(work) && work.status === 'not-started')) return false
  // The next session must not appear as soon as this one is ticked off.
  const horizon = work.item?.recurrence ? today : `${today.slice(0, 7)}-31`
  return work.status === 'under-way' || (start !== null && start <= horizon)
}

/**
 * What waits for a person: their own due work, then work without an owner who can report it and, for the chair,
 * anything late. Current work comes first, then the most recently late. A row appears once, with its latest occurrence.
 */
export function dueFor(
  work: readonly Work[],
  me: Omit<PossibleOwner, 'name'>,
  reporters: ReadonlySet<UserId | null>,
  today: string,
): Work[] {
  const concernsMe = (one: Work): boolean =>
    isOwnedBy(one, me.id) ||
    !one.owners.some(({ user }) => reporters.has(user)) ||
    (me.role === 'chair' && isLate(one, today))
  const due = work.filter((one) => isDue(one, today) && concernsMe(one))
  const rank = (one: Work): string =>
    `${Number(isOwnedBy(one, me.id))}${isLate(one, today) ? one.due : today}`
  return [...new Map(due.map((one) => [one.row, one])).values()].sort((a, b) =>
    rank(b).localeCompare(rank(a)),
  )
}
