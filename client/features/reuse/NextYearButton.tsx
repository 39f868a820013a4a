import type { PlanId } from '../../../shared/plan/ids.ts'
import type { Stage } from '../../../shared/record/roles.ts'
import { useReuse } from './useReuse.tsx'

/** For an adopted plan. Once its year is closed, this is the next step. */
export function NextYearButton({ plan, stage }: { plan: PlanId; stage: Stage }) {
  const { actionsFor, dialog } = useReuse()
  const [action] = actionsFor(() => ({ id: plan, title: null, stage, isOnServer: true }))
  if (!action) return null
  return (
    <>
      <button type="button" className={stage === 'closed' ? 'primary' : 'plain'} onClick={action.run}>
        {action.name}
      </button>
      {dialog}
    </>
  )
}
