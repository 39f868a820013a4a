import type { PlanId } from '#shared/plan/ids.ts'
import { openJournal } from '../record/openJournal.ts'
import { PlanFiles } from '../files/planFiles.ts'
import { Conflicts } from '../merge/conflicts.ts'
import type { OpenedPlan, CopyOwner } from '../planSession.ts'
import { SessionManager, type SessionOptions } from './sessionManager.ts'

export const RECORD_CODE = { openJournal, PlanFiles, Conflicts }

/** Opens a plan for this user. Returns at once; closing it frees everything and keeps what was typed. */
export function openPlan(me: CopyOwner, plan: PlanId, options?: SessionOptions): OpenedPlan {
  const manager = new SessionManager(me, plan, options)
  manager.openRecord(RECORD_CODE)
  return manager
}
