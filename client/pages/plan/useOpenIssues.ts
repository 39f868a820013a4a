import { useMemo, useSyncExternalStore } from 'react'
import type { Finding } from '../../../shared/plan/check.ts'
import type { Thread } from '../../../shared/record/threads.ts'
import { noteFindings, readNotes } from '../../../shared/text/draftNotes.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { findingsOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Observable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { Panel } from './views.ts'

const EMPTY: readonly Thread[] = []
const NO_THREADS: Observable<readonly Thread[]> = { get: () => EMPTY, subscribe: () => () => undefined }

/** What is open in a plan: what the check finds, and how much there is to see to in each panel. */
export type OpenIssues = {
  findings: readonly Finding[]
  counts: Readonly<Record<Panel, number>>
  hasUnread: boolean
}

/** What is open in the plan as it was read last. */
export function useOpenIssues(
  typed: TypedPlanState | null,
  commenting: Commenting | null,
  session: PlanSession,
  changedFigures: readonly Finding[],
): OpenIssues {
  const findings = useMemo(
    () =>
      typed === null
        ? []
        : [...changedFigures, ...noteFindings(readNotes(session.doc), typed.blocks), ...findingsOf(typed)],
    [typed, changedFigures, session],
  )
  const { subscribe, get } = commenting?.journal.threads ?? NO_THREADS
  const threads = useSyncExternalStore(subscribe, get)
  const comments = threads.filter(({ resolved }) => !resolved).length
  const marks = useSyncExternalStore((commenting?.readMarks ?? NO_THREADS).subscribe, () =>
    commenting?.readMarks.get(),
  )
  const hasUnread = useMemo(
    () => threads.some((thread) => !thread.resolved && commenting?.isUnread(thread, marks)),
    [threads, commenting, marks],
  )
  const conflicts = useSyncExternalStore(session.conflicts.subscribe, session.conflicts.get)
  return {
    findings,
    hasUnread,
    counts: { goals: 0, months: 0, comments, history: 0, check: findings.length + conflicts.length },
  }
}
