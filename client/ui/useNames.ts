import { useEffect, useMemo, useSyncExternalStore } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { ThreadAudience } from '#shared/record/roles.ts'
import type { Thread } from '#shared/record/threads.ts'
import { circleOf } from '#shared/record/visibility.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../api/call.ts'
import { ResponseError, NetworkError } from '../api/errors.ts'
import type { PlanSession } from '../sync/planSession.ts'
import type { Journal } from '../sync/record/journal.ts'
import { readMembers } from '../sync/storage/heldFacts.ts'
import { useMe } from './useMe.ts'
import { useServerData } from './useServerData.ts'

/** Stores the names of members and programs in the journal, where they stay available offline. */
async function fetchNames(journal: Journal): Promise<void> {
  try {
    const rows = await call(memberApi.names, { params: { plan: journal.plan } })
    journal.keepMembers(rows.map(({ id, name, circle, program }) => [id, name, circle, program]))
  } catch (error) {
    if (!(error instanceof NetworkError) && !(error instanceof ResponseError)) console.error('names:', error)
  }
}

/**
 * Fetches the names whenever an open plan connects or gets an event from an unknown author, because the first form
 * or comment may be opened offline.
 */
export function useKeptMembers(session: PlanSession | null): void {
  useEffect(() => {
    if (session === null) return undefined
    const { journal, facts } = session
    // A former member's name never arrives, so each author is asked for once.
    const asked = new Set<UserId>()
    let wasConnected = false
    const checkConnection = (): void => {
      const { connected } = facts.get()
      if (connected && !wasConnected) void fetchNames(journal)
      wasConnected = connected
    }
    const checkAuthors = (): void => {
      const { size } = asked
      const names = journal.names.get()
      for (const { author } of journal.state.get().entries.values()) if (!names.has(author)) asked.add(author)
      if (asked.size > size) void fetchNames(journal)
    }
    checkConnection()
    const stops = [facts.subscribe(checkConnection), journal.state.subscribe(checkAuthors)]
    return () => stops.forEach((stop) => stop())
  }, [session])
}

/** Names of these people: from this device, and from the server whenever one is not known. */
export function useUserNames(journal: Journal, authors: readonly UserId[]): ReadonlyMap<UserId, string> {
  const { user } = useMe()
  const names = useSyncExternalStore(journal.names.subscribe, journal.names.get)
  const unknownIds = [...new Set(authors.filter((author) => !names.has(author)))].join(' ')
  useServerData(unknownIds === '' ? null : `names ${unknownIds}`, () => fetchNames(journal))
  // A first comment may be written offline, before any name was fetched.
  return useMemo(() => new Map([[user.id, user.name], ...names]), [names, user.id, user.name])
}

/** Names of the people in these threads. */
export function useNames(journal: Journal, threads: readonly Thread[]): ReadonlyMap<UserId, string> {
  const people = useMemo(() => {
    const remarks = threads.flatMap((thread) => [thread, ...thread.replies])
    const accepters = threads.flatMap(({ accepted }) => accepted?.author ?? [])
    return [
      ...new Set([...accepters, ...remarks.flatMap(({ author, mentions = [] }) => [author, ...mentions])]),
    ]
  }, [threads])
  return useUserNames(journal, people)
}

/** The members in this audience, as this device last knew them. The user is always among them. */
export function useMemberNames(
  journal: Journal,
  isNeeded: boolean,
  audience: ThreadAudience = 'everyone',
): readonly string[] {
  const { user } = useMe()
  const names = useSyncExternalStore(journal.names.subscribe, journal.names.get)
  const members = useSyncExternalStore(journal.members.subscribe, journal.members.get)
  useServerData(isNeeded ? 'members' : null, () => fetchNames(journal))
  // A plan that was made offline has no names of its own.
  const { data: held } = useServerData(isNeeded && members === null ? 'held' : null, () =>
    readMembers(user.id),
  )
  return useMemo(() => {
    if (!isNeeded) return []
    const known =
      members?.map((id) => ({ id, name: names.get(id), circle: journal.circles.get(id) })) ??
      held?.rows.map((row) => ({ ...row, circle: circleOf(row) })) ??
      []
    const offered = known.filter(
      ({ circle }) => audience === 'everyone' || circle === audience || circle === 'writers',
    )
    const own = offered.some(({ id }) => id === user.id) ? [] : [user.name]
    return [...offered.flatMap(({ name }) => name ?? []), ...own]
  }, [journal, names, members, held, isNeeded, audience, user.id, user.name])
}
