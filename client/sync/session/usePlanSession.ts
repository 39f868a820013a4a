import { useMemo, useState, useSyncExternalStore } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Observable } from '../../lib/observable.ts'
import type { OpenFailure, Owner } from '../planSession.ts'
import { type PlanText, SessionManager } from './sessionManager.ts'

export type ShownPlan = { text: PlanText | null; error: OpenFailure | null }

const NOTHING: ShownPlan = { text: null, error: null }

/** Keeps a plan open while it has a subscriber. */
function openWhileShown(me: Owner, plan: PlanId): Observable<ShownPlan> {
  let opened: SessionManager | null = null
  let shown = NOTHING
  const listeners = new Set<() => void>()
  const refresh = (): void => {
    shown = opened === null ? NOTHING : { text: opened.text.get(), error: opened.failure.get() }
    for (const listener of listeners) listener()
  }
  return {
    get: () => shown,
    subscribe: (listener) => {
      listeners.add(listener)
      if (opened === null) {
        opened = new SessionManager(me, plan)
        opened.text.subscribe(refresh)
        opened.failure.subscribe(refresh)
      }
      return () => {
        listeners.delete(listener)
        if (listeners.size > 0 || opened === null) return
        void opened.close()
        opened = null
        shown = NOTHING
      }
    },
  }
}

/** Opens a plan for a component's lifetime. `text` is replaced after a rejection; `error` explains its absence. */
export function usePlanSession(me: Owner, plan: PlanId): ShownPlan {
  // Another `me` object of the same person does not reopen the plan.
  const user = me.user.id
  const [epoch] = useState(me.epoch)
  const open = useMemo(() => openWhileShown({ user: { id: user }, epoch }, plan), [user, epoch, plan])
  return useSyncExternalStore(open.subscribe, open.get)
}
