import { useMemo, useSyncExternalStore } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../api/call.ts'
import { ApiError, NetworkError } from '../api/errors.ts'
import type { Journal } from '../sync/record/journal.ts'
import { useMe } from './useMe.ts'
import { useServerData } from './useServerData.ts'

/** Stores the members' names in the journal, where they stay available offline. */
async function fetchNames(journal: Journal, isInternal = false): Promise<string[] | null> {
  try {
    const rows = await call(memberApi.names, { params: { plan: journal.plan } })
    journal.keepNames(new Map(rows.map(({ id, name }) => [id, name])))
    const offered = isInternal
      ? (await call(memberApi.list, { query: {} })).filter(({ role }) => seesAllPlans(role))
      : rows
    return offered.map(({ name }) => name)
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

/** Who can be mentioned: the current members, of whom only writers in an internal thread, or offline the names on this device. */
export function useMemberNames(journal: Journal, isNeeded: boolean, isInternal = false): readonly string[] {
  const key = isInternal ? 'writers to mention' : 'members'
  const { data } = useServerData(isNeeded ? key : null, () => fetchNames(journal, isInternal))
  return isNeeded ? (data ?? [...journal.names.get().values()]) : []
}
