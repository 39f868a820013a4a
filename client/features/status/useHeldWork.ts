import { useEffect, useState } from 'react'
import { workOf } from '../../sync/holdings/holdings.ts'
import { NO_WORK, type UnsentCounts } from '../../sync/holdings/work.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'

/** Lets the stores catch up, and an event that is sent at once is never counted. */
const QUIET_MS = 500

/** What the device's stores hold of an open plan. Typing does not ask them: the session counts that itself. */
export function useHeldWork({ plan, journal }: PlanSession): UnsentCounts {
  const user = useMe().user.id
  const [work, setWork] = useState(NO_WORK)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const later = (): void => {
      clearTimeout(timer)
      if (journal.waiting.get().length === 0)
        setWork((old) => (old.events === 0 ? old : { ...old, events: 0 }))
      const own = setTimeout(
        () => void workOf(user, plan).then((now) => timer === own && setWork(now)),
        QUIET_MS,
      )
      timer = own
    }
    const stops = [journal.waiting, journal.drafts, journal.isCurrent].map(({ subscribe }) =>
      subscribe(later),
    )
    later()
    return () => {
      clearTimeout(timer)
      timer = undefined
      for (const stop of stops) stop()
    }
  }, [user, plan, journal])
  return work
}
