import { useMemo, useSyncExternalStore } from 'react'
import type { Discussion } from '#shared/documents/export/discussion.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { useNames } from '../../ui/useNames.ts'
import { useMe } from '../../ui/useMe.ts'

/** A plan's comments, with their answers and their authors' names. */
export function useDiscussion(journal: Journal): Discussion {
  const { user } = useMe()
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const consultation = useRecord(journal, 'consultation').state
  const names = useNames(journal, threads)
  return useMemo(
    () => ({
      threads,
      consultation,
      byline: ({ author, at }) => ({
        author: author === user.id ? user.name : (names.get(author) ?? ''),
        date: new Date(at ?? Date.now()),
      }),
    }),
    [threads, consultation, names, user],
  )
}
