import type { PlanId } from '../../../shared/plan/ids.ts'
import type { Stage } from '../../../shared/record/roles.ts'
import { useReuse } from './useReuse.tsx'
import { Button } from '../../ui/Button.tsx'

/** For an adopted plan. Once its year is closed, this is the next step. */
export function NextYearButton({ plan, stage }: { plan: PlanId; stage: Stage }) {
  const { actionsFor, dialog } = useReuse()
  const [action] = actionsFor(() => ({ id: plan, title: null, stage, isOnServer: true }))
  if (!action) return null
  return (
    <>
      <Button variant={stage === 'closed' ? 'primary' : 'secondary'} onClick={action.run}>
        {action.name}
      </Button>
      {dialog}
    </>
  )
}
