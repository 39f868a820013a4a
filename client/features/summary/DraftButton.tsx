import type { PlanId } from '../../../shared/plan/ids.ts'
import type { SummaryRef } from '../../../shared/plan/summaryRef.ts'
import { useTask } from '../../ui/useTask.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { navigate } from '../../lib/router.ts'
import { useMe } from '../../ui/useMe.ts'

type Props = {
  summary: SummaryRef
  label: string
  findExisting: () => Promise<PlanId | undefined>
}

/** Opens the existing summary, or drafts one. */
export function DraftButton({ summary, label, findExisting }: Props) {
  const me = useMe()
  const { run, isRunning, error } = useTask()
  const open = async (): Promise<void> => {
    const id =
      (await findExisting()) ?? (await (await import('./createSummary.ts')).createSummary(me, summary))
    navigate(`/plan/${id}`)
  }
  return (
    <>
      <button type="button" className="plain" disabled={isRunning} onClick={() => run(open)}>
        {label}
      </button>
      {error !== undefined && <ErrorNote error={error} />}
    </>
  )
}
