import { useEffect, useState } from 'react'
import type { PlanId } from '../../../shared/plan/ids.ts'
import type { Me } from '../../../shared/wire/api.ts'
import { type ProgressResult, watchProgress } from './watchProgress.ts'

/** A plan's progress, kept current. Neither `view` nor `error` is set while it loads. */
export function useProgress({ user: { id: user } }: Me, plan: PlanId): ProgressResult {
  const [result, setResult] = useState<ProgressResult & { plan?: PlanId }>({})
  useEffect(() => watchProgress(user, plan, (next) => setResult({ ...next, plan })), [user, plan])
  return result.plan === plan ? result : {}
}
