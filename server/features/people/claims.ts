/** Whether an invitation is enough to take a name on the roster, or the chair must confirm who it is (RULES H7). */
import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { isBelow, type Role } from '#shared/record/roles.ts'
import { accessReason, seesAllPlans } from '#shared/record/visibility.ts'
import type { Invite } from '../../store/people/invites.ts'
import type { Store } from '../../store/store.ts'
import { openRoundParticipants } from '../plans/sharing.ts'

/** The role that the chair gave each name. A claim overwrites it in the members' table, but not in the journal. */
export async function rosterRoles(store: Store, committee: CommitteeId): Promise<(user: UserId) => Role> {
  const events = await store.journal.audited(committee, ['role'])
  const roles = new Map(events.map(({ body }) => [body.user, body.role]))
  return (user) => roles.get(user) ?? 'reader'
}

/** Whether the name has a part in an open vote, or a shared plan that the link does not open. */
async function holdsMore(store: Store, link: Invite, user: UserId, isGuest: boolean): Promise<boolean> {
  const shared = new Set(isGuest ? [] : await store.shares.plansOf(user))
  for (const { id, stage } of await store.plans.list(link.committee)) {
    if (stage === 'ballot' && (await openRoundParticipants(store, id)).has(user)) return true
    const reason = accessReason({ ...link, stage, shared: id === link.plan, guest: link.consultation })
    if (shared.has(id) && reason === null) return true
  }
  return false
}

/**
 * The name will be on the rolls of later votes. So the link must be one whose holders the chair has counted: for one
 * person, or for members. Other links go to group chats.
 */
async function vouchesFor(store: Store, link: Invite, user: UserId): Promise<boolean> {
  const isCounted = link.maxUses === 1 || seesAllPlans(link.role)
  return isCounted && !isBelow(link.role, (await rosterRoles(store, link.committee))(user))
}

/** `isGuest` means that the claimant has entered under the name already, and has the plans shared with it. */
export async function mayClaim(store: Store, link: Invite, user: UserId, isGuest = false): Promise<boolean> {
  if (link.role === 'chair') return true
  // A guest is on no roll until the chair confirms the name.
  if (!link.consultation && !(await vouchesFor(store, link, user))) return false
  return !(await holdsMore(store, link, user, isGuest))
}
