import { useSyncExternalStore } from 'react'
import { PlanFiles } from '../../sync/files/planFiles.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { openJournal } from '../../sync/record/openJournal.ts'
import type { PlanText } from '../../sync/session/sessionManager.ts'
import { useKeptMembers } from '../../ui/useNames.ts'

/** Adds the record and the files to a plan's text. */
export function useFullSession(text: PlanText): PlanSession | null {
  const sessions = text.openRecord(openJournal, PlanFiles)
  const session = useSyncExternalStore(sessions.subscribe, sessions.get)
  useKeptMembers(session)
  return session
}
