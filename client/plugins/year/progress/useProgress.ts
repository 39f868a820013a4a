import { useEffect, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { useMe } from '../../../ui/useMe.ts'
import { type ProgressResult, watchProgress } from './watchProgress.ts'

/** A plan's progress, kept current. Neither `view` nor `error` is set while it loads. */
export function useProgress(plan: PlanId): ProgressResult {
  const user = useMe().user.id
  const [result, setResult] = useState<ProgressResult & { plan?: PlanId }>({})
  useEffect(() => watchProgress(user, plan, (next) => setResult({ ...next, plan })), [user, plan])
  return result.plan === plan ? result : {}
}

export type ShellProps = { plan: PlanId; onCurrent: (plan: PlanId, title: string | null) => void }

/** The same. Once loading ends, `onCurrent` learns the title and, if `plan` is the first version, which one is in force. */
export function useCurrentProgress({ plan, onCurrent }: ShellProps): ProgressResult {
  const result = useProgress(plan)
  const { root, current, title = null } = result.view?.progress.baseline ?? {}
  const hasFailed = result.error !== undefined
  useEffect(() => {
    if (current !== undefined) onCurrent(plan === root ? current : plan, title)
    else if (hasFailed) onCurrent(plan, null)
  }, [plan, root, current, title, hasFailed, onCurrent])
  return result
}
