import { useMemo, useState, useSyncExternalStore } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Observable } from '../../lib/observable.ts'
import type { OpenFailure, CopyOwner } from '../planSession.ts'
import { acquire, release } from './lingering.ts'
import type { TextSession } from './sessionManager.ts'

export type ShownPlan = {
  text: TextSession | null
  error: OpenFailure | null
  workWithoutStorage?: () => void
}

const NOTHING: ShownPlan = { text: null, error: null }

/** Keeps a plan open while it has its one subscriber. */
function openWhileShown(me: CopyOwner, plan: PlanId): Observable<ShownPlan> {
  let shown = NOTHING
  return {
    get: () => shown,
    subscribe: (listener) => {
      const manager = acquire(me, plan)
      const { text, failure, workWithoutStorage } = manager
      const refresh = (): void => {
        shown = { text: text.get(), error: failure.get(), workWithoutStorage }
        listener()
      }
      const stops = [text.subscribe(refresh), failure.subscribe(refresh)]
      if (text.get() !== null) refresh()
      return () => {
        for (const stop of stops) stop()
        shown = NOTHING
        release(me, plan, manager)
      }
    },
  }
}

/** Opens a plan for a component's lifetime. `text` is replaced when work is set aside; `error` explains its absence. */
export function usePlanSession(me: CopyOwner, plan: PlanId): ShownPlan {
  // Another `me` object of the same person does not reopen the plan.
  const user = me.user.id
  const [epoch] = useState(me.epoch)
  const open = useMemo(() => openWhileShown({ user: { id: user }, epoch }, plan), [user, epoch, plan])
  return useSyncExternalStore(open.subscribe, open.get)
}
