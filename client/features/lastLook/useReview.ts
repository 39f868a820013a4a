import { useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import {
  type RecordReview,
  reviewRecord,
  reviewText,
  type TextReview,
} from '#shared/documents/lastLook/lastLook.ts'
import type { WriterSync } from '#shared/wire/adoption.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { call } from '../../api/call.ts'
import { watchDoc } from '../../lib/watchDoc.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { useServerData } from '../../ui/useServerData.ts'

/** While colleagues type, the whole text is read at most this often. */
const REREAD_MS = 500
const POLL_MS = 10_000

/** Reviews the stored text, so it also works where no editor is open. `refresh` follows an own edit at once. */
export function useReview(
  { doc, journal }: PlanSession,
  meetingDate: string,
): TextReview & RecordReview & { members: readonly string[]; refresh: () => void } {
  const [readAt, setReadAt] = useState(() => ({ doc, now: Date.now() }))
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  useEffect(() => watchDoc(doc, REREAD_MS, () => setReadAt({ doc, now: Date.now() })), [doc])
  const members = useMemberNames(journal, true)
  const text = useMemo(() => reviewText(readAt.doc, meetingDate, members), [readAt, meetingDate, members])
  const record = useMemo(() => reviewRecord(readAt.doc, state, readAt.now), [readAt, state])
  return { ...text, ...record, members, refresh: () => setReadAt({ doc, now: Date.now() }) }
}

/** The other writers. Edits that are still on their devices miss the vote. */
export function useOtherWriters({ plan }: PlanSession): WriterSync[] {
  const { user } = useMe()
  const { data = [] } = useServerData('writers', () => call(adoptionApi.writers, { params: { plan } }), {
    refreshInterval: POLL_MS,
  })
  return data.filter(({ id }) => id !== user.id)
}
