import { useEffect, useState } from 'react'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { useMe } from '../../ui/useMe.ts'
import { type ProgressResult, watchProgress } from './watchProgress.ts'

/** A plan's progress, kept current. Neither `view` nor `error` is set while it loads. */
export function useProgress(plan: PlanId): ProgressResult {
  const user = useMe().user.id
  const [result, setResult] = useState<ProgressResult & { plan?: PlanId }>({})
  useEffect(() => watchProgress(user, plan, (next) => setResult({ ...next, plan })), [user, plan])
  return result.plan === plan ? result : {}
}
