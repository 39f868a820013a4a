import { checkDeadline } from '#shared/record/consultation.ts'
import { mayComment } from '#shared/record/permissions.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { useNow } from '../../ui/useNow.ts'
import { usePlanRole } from '../../ui/usePlanRole.ts'

/** Whether the server would take a suggestion from this user now. */
export function useMaySuggest(session: PlanSession): boolean {
  const role = usePlanRole(session)
  const { stage } = useStage(session)
  const isGone = useRefused(session) === 'not-found'
  const consultation = useRecord(session.journal, 'consultation').state
  const isLate = checkDeadline({ stage, consultation }, { role, at: useNow() }) !== null
  return !isGone && mayComment(role, stage) && !isLate
}
