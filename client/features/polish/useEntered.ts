import { useEffect, useState } from 'react'
import { type Entered, enteredFor } from '#shared/record/progress/factSheet.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { cutoffOf, progressThrough } from '#shared/year/summary/period.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'
import { watchProgress } from '../progress/watchProgress.ts'

/** `entered` is undefined while it loads. It is null for a plan, and for a summary whose reports are missing. */
type Result = { entered: Entered | null | undefined; isMissing: boolean }

/** A plan that is no longer adopted reports neither progress nor an error. */
const GIVE_UP_MS = 5_000

/** What was entered for the open summary. */
export function useEntered({ doc }: PlanSession): Result {
  const user = useMe().user.id
  const [summary] = useState(() => frontOf(doc).summary)
  const [entered, setEntered] = useState<Result['entered']>(summary ? undefined : null)
  useEffect(() => {
    if (!summary) return undefined
    const { plan, kind } = summary
    const timer = setTimeout(() => setEntered((known) => known ?? null), GIVE_UP_MS)
    const stop = watchProgress(user, plan, ({ view }) => {
      if (view === undefined) return setEntered(null)
      const cutoff = cutoffOf(view.progress.baseline, kind)
      const progress = cutoff === undefined ? view.progress : progressThrough(view.progress, cutoff)
      setEntered(enteredFor(progress, view.journal.state.get().summaryAnswers[kind]))
    })
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [user, summary])
  return { entered, isMissing: summary !== undefined && entered === null }
}
