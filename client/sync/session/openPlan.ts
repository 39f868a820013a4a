import type { PlanId } from '#shared/plan/ids.ts'
import { openJournal } from '../record/openJournal.ts'
import { PlanFiles } from '../files/planFiles.ts'
import { Conflicts } from '../merge/conflicts.ts'
import type { OpenedPlan, CopyOwner } from '../planSession.ts'
import type { SocketConstructor } from '../transport/gatedSocket.ts'
import { SessionManager } from './sessionManager.ts'

export const RECORD_CODE = { openJournal, PlanFiles, Conflicts }

/** Opens a plan for this user. Returns at once; closing it frees everything and keeps what was typed. */
export function openPlan(me: CopyOwner, plan: PlanId, Socket?: SocketConstructor): OpenedPlan {
  const manager = new SessionManager(me, plan, { Socket })
  manager.openRecord(RECORD_CODE)
  return manager
}

/** Opens a plan only to sync it, so that colleagues do not see the user in it. */
export function openInBackground(me: CopyOwner, plan: PlanId): OpenedPlan {
  const manager = new SessionManager(me, plan, { isHidden: true })
  manager.openRecord(RECORD_CODE)
  return manager
}
