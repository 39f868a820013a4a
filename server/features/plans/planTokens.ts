/** The API tokens of one plan: the chair's operations on them, and their names in its record (RULES H8). */
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { isProgramName } from '#shared/record/programs.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import type { TokenMade, TokenRole } from '#shared/wire/routes/tokens.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { createApiToken, revokeApiToken } from '../people/apiTokens.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { requirePlan } from './access.ts'

export function createPlanToken(
  services: Services,
  by: Session,
  plan: PlanId,
  { name: given, role }: { name: string; role: TokenRole },
): Promise<TokenMade> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    await requirePlan(store, caller, plan)
    const { id, name, token } = await createApiToken(store, caller.committee, role, at, given, caller.user)
    await store.apiTokens.bind(id, plan)
    return { id, name, role, createdAt: at, token }
  })
}

export function revokePlanToken(services: Services, by: Session, plan: PlanId, id: string): Promise<void> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    const isRevoked =
      (await store.apiTokens.isBound(id, plan)) && (await revokeApiToken(store, id, at, caller.user))
    if (!isRevoked) throw new ApiError('not-found')
  })
}

/**
 * The programs that a plan's record names. They are told by their names, because an imported or recovered committee
 * has no tokens. The other authors outside `members` have left, and their names are not given out.
 */
export async function programsIn(
  store: Store,
  { entries, conflicts }: PlanState,
  members: readonly { id: UserId }[],
): Promise<{ id: UserId; name: string }[]> {
  const others = new Set([
    ...[...entries.values()].map(({ author }) => author),
    ...[...conflicts.values()].flatMap(({ theirsBy }) => theirsBy),
  ])
  for (const { id } of members) others.delete(id)
  const named = Array.from(await store.members.namesOf(others), ([id, name]) => ({ id, name }))
  return named.filter(({ name }) => isProgramName(name))
}
