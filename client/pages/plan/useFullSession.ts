import { useSyncExternalStore } from 'react'
import type { PlanSession } from '../../sync/planSession.ts'
import { RECORD_CODE } from '../../sync/session/openPlan.ts'
import type { TextSession } from '../../sync/session/sessionManager.ts'
import { useKeptMembers } from '../../ui/useNames.ts'

/** Adds the record and the files to a plan's text. */
export function useFullSession(text: TextSession): PlanSession | null {
  const sessions = text.openRecord(RECORD_CODE)
  const session = useSyncExternalStore(sessions.subscribe, sessions.get)
  useKeptMembers(session)
  return session
}
