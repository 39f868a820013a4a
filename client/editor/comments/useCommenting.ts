import { useEffect, useMemo } from 'react'
import { EventId, type UserId } from '../../../shared/plan/ids.ts'
import { createObservable, type Observable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useFragment } from '../../lib/router.ts'
import { type Commenting, openCommenting } from './commenting.ts'

/** A plan's comments: `live` for the editor's extension, `commenting` for the panel. Opens `#comment=ID`. */
export function useCommenting(
  session: PlanSession,
  user: UserId,
): {
  live: Observable<Commenting | null>
  commenting: Commenting | null
} {
  const opened = useMemo(() => {
    const commenting = openCommenting(session, user)
    return { live: createObservable(commenting), commenting }
  }, [session, user])
  const fragment = useFragment()
  useEffect(() => {
    const thread = EventId.safeParse(new URLSearchParams(fragment).get('comment')).data
    // Deferred until the page's own effects have subscribed.
    if (thread !== undefined) queueMicrotask(() => opened.commenting.open(thread))
  }, [opened, fragment])
  return opened
}
