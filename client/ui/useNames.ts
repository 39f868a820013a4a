import { useMemo, useSyncExternalStore } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { ThreadAudience } from '#shared/record/roles.ts'
import type { Thread } from '#shared/record/threads.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../api/call.ts'
import { ApiError, NetworkError } from '../api/errors.ts'
import type { Journal } from '../sync/record/journal.ts'
import { useMe } from './useMe.ts'
import { useServerData } from './useServerData.ts'

/** Stores the members' names in the journal, where they stay available offline. */
async function fetchNames(journal: Journal): Promise<UserId[] | null> {
  try {
    const rows = await call(memberApi.names, { params: { plan: journal.plan } })
    journal.keepNames(rows.map(({ id, name, circle }) => [id, name, circle]))
    return rows.map(({ id }) => id)
  } catch (error) {
    if (!(error instanceof NetworkError) && !(error instanceof ApiError)) console.error('names:', error)
    return null
  }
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

/** The current members in this audience, or offline those whom this device knows to be in it. */
export function useMemberNames(
  journal: Journal,
  isNeeded: boolean,
  audience: ThreadAudience = 'everyone',
): readonly string[] {
  const names = useSyncExternalStore(journal.names.subscribe, journal.names.get)
  const { data } = useServerData(isNeeded ? 'members' : null, () => fetchNames(journal))
  return useMemo(() => {
    const isIn = (id: UserId): boolean =>
      audience === 'everyone' || journal.circles.get(id) === audience || journal.circles.get(id) === 'writers'
    return isNeeded ? (data ?? [...names.keys()]).filter(isIn).flatMap((id) => names.get(id) ?? []) : []
  }, [journal, names, data, isNeeded, audience])
}
