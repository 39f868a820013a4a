import { useSyncExternalStore } from 'react'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { PlanSession } from '../planSession.ts'

/** The server's refusal, if any; 'not-found' means the plan was deleted. */
export const useRefused = ({ facts }: Pick<PlanSession, 'facts'>): RefusalCode | null =>
  useSyncExternalStore(facts.subscribe, () => {
    const { connected, refused } = facts.get()
    return connected ? null : refused
  })
