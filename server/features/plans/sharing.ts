import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RoundTerms } from '#shared/record/adoption/events.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { accessReason } from '#shared/record/visibility.ts'
import type { AudienceRow } from '#shared/wire/routes/access.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { requirePlan } from './access.ts'

/** A round's voters and tellers who have an account. */
export const participantsOf = ({ roster, tellers }: RoundTerms): UserId[] =>
  [...roster, ...tellers].flatMap(({ id }) => id ?? [])

export async function openRoundParticipants(store: Store, plan: PlanId): Promise<Set<UserId>> {
  const round = (await readRecordState(store, plan)).rounds.at(-1)
  return new Set(round?.status === 'open' ? participantsOf(round) : [])
}

async function requireMembers(store: Store, { committee }: Session, users: UserId[]): Promise<void> {
  const members = new Set((await store.members.listWithGuests(committee)).map(({ id }) => id))
  if (!users.every((user) => members.has(user))) throw new ApiError('not-found')
}

/** Everybody in the plan's committee, including unclaimed names and guests, and why each sees the plan. */
export async function audienceOf(store: Store, plan: PlanRecord): Promise<AudienceRow[]> {
  const shared = new Set(await store.shares.usersOf(plan.id))
  const allPlans = new Set(await store.shares.usersWithAllPlans(plan.committee))
  const voting = await openRoundParticipants(store, plan.id)
  return (await store.members.listWithGuests(plan.committee)).map((member) => {
    const { id, role, guest } = member
    const via = accessReason({
      role,
      guest,
      stage: plan.stage,
      allPlans: allPlans.has(id),
      shared: shared.has(id),
    })
    return { ...member, via: via === 'shared' && voting.has(id) ? 'vote' : via }
  })
}

export function setShared(
  services: Services,
  by: Session,
  id: PlanId,
  { users, shared }: { users: UserId[]; shared: boolean },
): Promise<AudienceRow[]> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    const plan = await requirePlan(store, caller, id)
    await requireMembers(store, caller, users)
    if (shared) await store.shares.add(id, users)
    else {
      // Hiding the plan would take away their vote.
      const voting = await openRoundParticipants(store, id)
      if (users.some((user) => voting.has(user))) throw new ApiError('conflict')
      await store.shares.remove(id, users)
    }
    await store.journal.audit(caller, at, { kind: 'access', plan: id, users, granted: shared })
    return audienceOf(store, plan)
  })
}

export function setAllPlans(
  services: Services,
  by: Session,
  { users, allPlans }: { users: UserId[]; allPlans: boolean },
): Promise<void> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    await requireMembers(store, caller, users)
    for (const user of users) await store.shares.setAllPlans(caller.committee, user, allPlans)
    await store.journal.audit(caller, at, { kind: 'access', plan: null, users, granted: allPlans })
  })
}
