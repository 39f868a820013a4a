import { useMemo, useSyncExternalStore } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { wasConsulted } from '#shared/record/consultation.ts'
import { mayComment, mayResolve } from '#shared/record/permissions.ts'
import { type Role, Stage } from '#shared/record/roles.ts'
import { isOwnUnanswered } from '#shared/record/threadOutcomes.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRefused } from '../../sync/session/useRefused.ts'
import { useMe } from '../../ui/useMe.ts'
import { usePlanRole } from '../../ui/usePlanRole.ts'

export type Rights = {
  role: Role
  stage: Stage
  isGone: boolean
  /** Comments are then settled by a decision, not by 解决. */
  isConsulted: boolean
  comment: boolean
  /** May change the text. */
  edit: boolean
  resolve: (thread: Thread) => boolean
  owns: (author: UserId) => boolean
}

/** What the user may do in threads. Assumes a draft until the server reports the stage. */
export function useRights(session: PlanSession, editable: boolean): Rights {
  const me = useMe()
  const access = useSyncExternalStore(session.access.subscribe, session.access.get)
  const role = usePlanRole(session)
  const stage = Stage.catch('draft').parse(access?.stage)
  const isGone = useRefused(session) === 'not-found'
  const { state } = session.journal
  const isConsulted = useSyncExternalStore(state.subscribe, () => wasConsulted(state.get().consultation))
  const user = me.user.id
  return useMemo(
    () => ({
      role,
      stage,
      isGone,
      isConsulted,
      comment: !isGone && mayComment(role, stage),
      edit: editable,
      resolve: (thread) => !isGone && mayResolve(role, stage, isOwnUnanswered(thread, user)),
      owns: (author) => !isGone && author === user,
    }),
    [role, stage, isGone, isConsulted, user, editable],
  )
}
