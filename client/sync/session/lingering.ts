/** A plan whose page is left while work is only in memory stays open, until that work is safe or the page returns. */
import type { PlanId } from '#shared/plan/ids.ts'
import { createObservable } from '../../lib/observable.ts'
import type { CopyOwner } from '../planSession.ts'
import { planStoreName } from '../storage/names.ts'
import { SessionManager } from './sessionManager.ts'

/** A working store takes the last keystrokes well within this time. */
const OVERDUE_MS = 2_000

/** The lingering plans that the user should be told about. */
export const plansAtRisk = createObservable<readonly PlanId[]>([])

const lingering = new Map<string, { manager: SessionManager; end: () => void }>()

export function acquire(me: CopyOwner, plan: PlanId): SessionManager {
  const left = lingering.get(planStoreName(me.user.id, plan))
  left?.end()
  return left?.manager ?? new SessionManager(me, plan)
}

export function release(me: CopyOwner, plan: PlanId, manager: SessionManager): void {
  if (manager.isStored.get()) return void manager.close()
  const key = planStoreName(me.user.id, plan)
  const timer = setTimeout(() => plansAtRisk.set([...plansAtRisk.get(), plan]), OVERDUE_MS)
  const unsubscribe = manager.isStored.subscribe(() => {
    end()
    void manager.close()
  })
  const end = (): void => {
    clearTimeout(timer)
    unsubscribe()
    lingering.delete(key)
    plansAtRisk.set(plansAtRisk.get().filter((other) => other !== plan))
  }
  lingering.set(key, { manager, end })
}
