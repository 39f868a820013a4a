import { useEffect, useMemo } from 'react'
import { EventId, type UserId } from '#shared/plan/ids.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useFragment } from '../../lib/router.ts'
import { type Commenting, openCommenting } from './commenting.ts'

/** A plan's comments, shared by the editor and the panel. Opens `#comment=ID`. */
export function useCommenting(session: PlanSession, user: UserId): Commenting {
  const commenting = useMemo(() => openCommenting(session, user), [session, user])
  const fragment = useFragment()
  useEffect(() => {
    const thread = EventId.safeParse(new URLSearchParams(fragment).get('comment')).data
    // Deferred until the page's own effects have subscribed.
    if (thread !== undefined) queueMicrotask(() => commenting.open(thread))
  }, [commenting, fragment])
  return commenting
}
