import { useSyncExternalStore } from 'react'
import { openJournal } from '../../sync/record/journal.ts'
import { PlanFiles } from '../../sync/files/planFiles.ts'
import type { PlanText } from '../../sync/session/sessionManager.ts'
import OpenPlan from './OpenPlan.tsx'

/** The editor and the record, which load together after the text is readable. */
export default function LoadedPlan({ text }: { text: PlanText }) {
  // Not in an effect: the editor must replace the first text in one commit, to keep the scroll position.
  const sessions = text.openRecord(openJournal, PlanFiles)
  const session = useSyncExternalStore(sessions.subscribe, sessions.get)
  return session === null ? null : <OpenPlan key={session.doc.guid} session={session} />
}
