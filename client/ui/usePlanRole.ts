import { useSyncExternalStore } from 'react'
import { roleIn } from '#shared/record/consultation.ts'
import { Role } from '#shared/record/roles.ts'
import type { PlanSession } from '../sync/planSession.ts'
import { useMe } from './useMe.ts'

/** The user's current role in this plan, which a consultation's link may have widened. */
export function usePlanRole({ access, journal: { state } }: PlanSession): Role {
  const me = useMe()
  const role = Role.catch(me.role).parse(useSyncExternalStore(access.subscribe, access.get)?.role)
  return useSyncExternalStore(state.subscribe, () => roleIn(state.get().consultation, me.user.id, role))
}
