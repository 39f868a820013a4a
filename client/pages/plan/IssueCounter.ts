import { useLayoutEffect, useMemo, useSyncExternalStore } from 'react'
import { type CounterProps, NONE_OPEN } from './OpenIssues.tsx'
import { useCheckCount } from './useCheckCount.ts'

/** Counts the findings, open comments and conflicts for `OpenIssues`. */
export function IssueCounter({ screen, onCounts }: CounterProps): null {
  const { session, commenting, reportFindings } = screen
  const threads = useSyncExternalStore(session.journal.threads.subscribe, session.journal.threads.get)
  const marks = useSyncExternalStore(commenting.readMarks.subscribe, commenting.readMarks.get)
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  const check = useCheckCount(screen) + (screen.editable ? reportFindings.length : 0) + conflicts.length
  const counts = useMemo(() => {
    const open = threads.filter(({ resolved }) => !resolved)
    return {
      counts: { ...NONE_OPEN.counts, comments: open.length, check },
      hasUnread: open.some((thread) => commenting.isUnread(thread, marks)),
    }
  }, [threads, commenting, marks, check])
  useLayoutEffect(() => onCounts(counts), [counts, onCounts])
  return null
}
