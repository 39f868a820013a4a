import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { mayChangeRole, mayInvite } from '#shared/record/permissions.ts'
import { isBelow, type Role } from '#shared/record/roles.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { recordDeparture } from '../adoption/departures.ts'
import type { EventServices } from '../plans/hookTypes.ts'
import { revokeTokensOf } from './apiTokens.ts'
import { actAs, type Services } from './authorize.ts'
import { rosterRoles } from './claims.ts'
import { revokeOpenInvites } from './invitations.ts'
import { isJoinedChair } from './chairs.ts'
import { revokeLinksOf } from './logins.ts'
import { isSameName } from './names.ts'

async function requireMember(store: Store, { committee }: Session, user: UserId): Promise<MemberRow> {
  const member = await store.members.find(committee, user)
  if (member === null) throw new ApiError('not-found')
  return member
}

/** A committee always has a chair who has joined (RULES H4). */
async function requireOtherChair(store: Store, { committee }: Session, user: UserId): Promise<void> {
  const members = await store.members.list(committee)
  if (!members.some((member) => isJoinedChair(member) && member.id !== user))
    throw new ApiError('not-allowed')
}

/** Returns the ids of the sessions that stop working. */
export async function deactivate(
  { store, relay, plugins }: EventServices,
  by: Session,
  user: UserId,
  at: number,
): Promise<string[]> {
  await store.members.remove(by.committee, user, at)
  await store.journal.audit(by, at, { kind: 'removed', user })
  await recordDeparture({ store, relay, plugins, caller: by, at }, user)
  await revokeLinksOf(store, user)
  await store.shares.removeUser(user)
  return [...(await store.sessions.idsOf(user)), ...(await revokeTokensOf(store, by, user, at))]
}

async function addUnclaimed(
  store: Store,
  by: Session,
  names: readonly string[],
  at: number,
  role: Role = 'reader',
): Promise<MemberRow[]> {
  const members = await store.members.listWithGuests(by.committee)
  const before = members.length
  for (const name of names) {
    if (members.some((member) => isSameName(member.name, name))) continue
    // The invitation used to claim the name replaces this role.
    const member = await store.members.add(by.committee, { name, role, listed: true }, at)
    await store.journal.audit(by, at, { kind: 'listed', user: member.id, name })
    if (role !== 'reader') await store.journal.audit(by, at, { kind: 'role', user: member.id, role })
    members.push(member)
  }
  return members.slice(before)
}

/** A lower role revokes the tokens that the person made, which would let her keep the access that she loses (RULES H5). */
export function changeRole(services: Services, by: Session, user: UserId, role: Role): Promise<MemberRow> {
  const { store } = services
  return actAs(services, by, mayChangeRole, async (caller, at) => {
    const member = await requireMember(store, caller, user)
    if (member.role === role && !member.guest) return member
    if (role !== 'chair') await requireOtherChair(store, caller, user)
    await store.members.setRole(caller.committee, user, role)
    await store.journal.audit(caller, at, { kind: 'role', user, role })
    if (isBelow(role, member.role)) await revokeTokensOf(store, caller, user, at)
    return requireMember(store, caller, user)
  })
}

/** Makes somebody who has joined the chair, and the caller a member. */
export const handOverChair = (services: Services, by: Session, user: UserId): Promise<void> =>
  actAs(services, by, mayChangeRole, async (caller) => {
    const { joinedAt } = await requireMember(services.store, caller, user)
    if (joinedAt === null || user === caller.user) throw new ApiError('not-allowed')
    await changeRole(services, caller, user, 'chair')
    await changeRole(services, caller, caller.user, 'member')
  })

/** The operator makes a member the chair, or with a name somebody new. Other chairs stay (RULES H4). */
export async function appointChair(
  store: Store,
  committee: CommitteeId,
  who: MemberRow | string,
  at: number,
): Promise<void> {
  const { members, journal } = store
  const by = { committee, ...(await store.invites.createAuthor('Gongni', at)) }
  const act = { role: 'chair', byOperator: true } as const
  if (typeof who !== 'string' && who.joinedAt !== null) {
    await members.setRole(committee, who.id, 'chair')
    return journal.audit(by, at, { kind: 'role', user: who.id, ...act })
  }
  const { id, name } =
    typeof who === 'string' ? await members.add(committee, { name: who, role: 'chair' }, at) : who
  await members.activate(committee, id, 'chair', at)
  return journal.audit(by, at, { kind: 'joined', user: id, name, invite: null, ...act })
}

/** Removes a member and returns the ids of their sessions. */
export function removeMember(services: EventServices, by: Session, user: UserId): Promise<string[]> {
  const { store } = services
  return actAs(services, by, mayChangeRole, async (caller, at) => {
    const { joinedAt } = await requireMember(store, caller, user)
    await requireOtherChair(store, caller, user)
    const ended = await deactivate(services, caller, user, at)
    // They may know an open invitation and could rejoin under another name (RULES H5).
    if (joinedAt !== null) await revokeOpenInvites(store, caller, at)
    return ended
  })
}

/** Adds names for people to claim, skipping those already in use. Returns the added entries. */
export const addToRoster = (
  services: Services,
  by: Session,
  names: readonly string[],
  role?: Role,
): Promise<MemberRow[]> =>
  actAs(services, by, mayInvite, (caller, at) => addUnclaimed(services.store, caller, names, at, role))

/** Guests under roster names become what the roster had them as, and at least delegates (RULES H10). */
export const confirmClaims = (services: Services, by: Session, users: readonly UserId[]): Promise<void> =>
  actAs(services, by, mayChangeRole, async (caller) => {
    const { store } = services
    const roleOf = await rosterRoles(store, caller.committee)
    for (const user of users) {
      const { listed, guest } = await requireMember(store, caller, user)
      if (listed && guest)
        await changeRole(services, caller, user, roleOf(user) === 'member' ? 'member' : 'delegate')
    }
  })

/**
 * Undoes a mistaken claim. The name returns to the roster under a new user id, so that what the claimant wrote
 * stays theirs (RULES H7). Invitations stay valid. Returns the new entry and the claimant's session ids.
 */
export function undoClaim(
  services: EventServices,
  by: Session,
  user: UserId,
): Promise<{ entry: MemberRow | null; ended: string[] }> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    const { name, listed, joinedAt } = await requireMember(store, caller, user)
    // Undoing one's own claim could leave no chair (RULES H4).
    if (user === caller.user || !listed || joinedAt === null) throw new ApiError('not-allowed')
    const ended = await deactivate(services, caller, user, at)
    const role = (await rosterRoles(store, caller.committee))(user)
    const [entry = null] = await addUnclaimed(store, caller, [name], at, role === 'chair' ? 'member' : role)
    return { entry, ended }
  })
}
