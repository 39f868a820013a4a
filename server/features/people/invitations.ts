import type { CommitteeId, InviteId, PlanId, UserId } from '#shared/plan/ids.ts'
import { roleIn } from '#shared/record/consultation.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Role } from '#shared/record/roles.ts'
import type { InviteRow, MemberRow } from '#shared/wire/api.ts'
import { defaultMaxUses, type InviteBody } from '#shared/wire/routes/invites.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Invite } from '../../store/people/invites.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import { appendEvent } from '../plans/events.ts'
import type { EventServices } from '../plans/hookTypes.ts'
import { actAs, anyRole, requireLink, type Services } from './authorize.ts'
import { mayClaim } from './claims.ts'
import { findByName, isSameName } from './names.ts'

/**
 * Either claims a roster entry by id or types a name, which may also match an unclaimed entry. `former` is the
 * removed member whose cookie this browser holds: under the same name they get their old user id back.
 */
export type Newcomer = { name: string; former: UserId | null } | { claim: UserId }

type Author = Pick<Session, 'committee' | 'user'>

export function createInvite(
  services: Services,
  by: Session,
  body: InviteBody,
): Promise<{ invite: InviteRow; token: string }> {
  const { plans, invites, journal } = services.store
  return actAs(services, by, mayInvite, async (caller, at) => {
    if (body.plan !== null && (await plans.find(body.plan))?.committee !== caller.committee)
      throw new ApiError('not-found')
    const { maxUses = defaultMaxUses(body.role) } = body
    const created = await invites.create(caller, { ...body, maxUses }, at)
    const { id, expires } = created.invite
    await journal.audit(caller, at, { kind: 'invited', invite: id, role: body.role, expires })
    return created
  })
}

async function revoke(store: Store, by: Author, invite: InviteId, at: number): Promise<void> {
  if (!(await store.invites.revoke(by.committee, invite, at))) throw new ApiError('not-found')
  await store.journal.audit(by, at, { kind: 'invite-revoked', invite })
}

export const revokeInvite = (services: Services, by: Session, invite: InviteId): Promise<void> =>
  actAs(services, by, mayInvite, (caller, at) => revoke(services.store, caller, invite, at))

/** Revokes every invitation, in the caller's transaction. One that seems expired may not be (RULES O6). */
export async function revokeOpenInvites(store: Store, by: Author, at: number): Promise<void> {
  for (const { id } of await store.invites.list(by.committee)) await revoke(store, by, id, at)
}

export const FIRST_CHAIR_DAYS = 7

/** Replaces the one-time invitation for a committee's first chair, and returns its secret. */
export function inviteFirstChair(store: Store, committee: CommitteeId, at: number): Promise<string> {
  return store.transaction(async () => {
    const by = { committee, ...(await store.invites.createAuthor('Gongni', at)) }
    await revokeOpenInvites(store, by, at)
    const terms = { role: 'chair', plan: null, days: FIRST_CHAIR_DAYS, maxUses: 1 } as const
    const { invite, token } = await store.invites.create(by, terms, at)
    await store.journal.audit(by, at, {
      kind: 'invited',
      invite: invite.id,
      role: 'chair',
      expires: invite.expires,
    })
    return token
  })
}

/** The existing member that a newcomer becomes, or the name for a new one. Current members' names are unique. */
async function identify(store: Store, link: Invite, who: Newcomer): Promise<MemberRow | string> {
  const { members } = store
  const { committee, consultation } = link
  const people = await members.listWithGuests(committee)
  const match = 'claim' in who ? people.find(({ id }) => id === who.claim) : findByName(people, who.name)
  if (match?.joinedAt === null) {
    // A consultation's link shows no roster, so by it a name can only be typed.
    if ((!consultation || 'name' in who) && (await mayClaim(store, link, match.id))) return match
    throw new ApiError('approval-required')
  }
  if (match !== undefined || 'claim' in who) throw new ApiError('name-taken')
  const removed = await members.listRemoved(committee)
  return removed.find(({ id, name }) => id === who.former && isSameName(name, who.name)) ?? who.name
}

export type AdmissionTerms = {
  role: Role
  guest: boolean
  allPlans: boolean
  plan: PlanId | null
  invite: InviteId | null
}

/** Makes a new name, a roster entry or a removed member a current member, in the caller's transaction. */
export async function admitMember(
  store: Store,
  committee: CommitteeId,
  who: MemberRow | string,
  { role, guest, allPlans, plan, invite }: AdmissionTerms,
  at: number,
): Promise<UserId> {
  const { id: user, name } =
    typeof who === 'string' ? await store.members.add(committee, { name: who, role }, at) : who
  if (typeof who !== 'string') {
    // Sessions from before a removal must not become valid again.
    await store.sessions.endAll(user)
    await store.members.activate(committee, user, role, at)
  }
  await store.members.setGuest(committee, user, guest)
  await store.shares.setAllPlans(committee, user, allPlans)
  if (plan !== null) await store.shares.add(plan, [user])
  if (invite !== null) await store.invites.countUse(invite)
  await store.journal.audit({ committee, user }, at, {
    kind: 'joined',
    user,
    name,
    role,
    invite,
    ...(guest && { guest }),
  })
  return user
}

/** Joins by an invitation and counts its use. Returns the secret of the new session. */
export async function acceptInvite({ store, now }: Services, token: string, who: Newcomer): Promise<string> {
  const { committee } = requireLink(await store.invites.find(token, now()))
  return store.transaction(
    async () => {
      const at = now()
      const link = requireLink(await store.invites.find(token, at))
      if (link.isFull) throw new ApiError('approval-required')
      const terms = { ...link, invite: link.id, guest: link.consultation }
      const user = await admitMember(store, committee, await identify(store, link, who), terms, at)
      return store.sessions.create(user, committee, at)
    },
    { committee },
  )
}

/** A guest under a roster name has only claimed it, so the link must be enough for that claim too. */
async function promotesGuest(store: Store, link: Invite, user: UserId): Promise<boolean> {
  if (link.consultation || link.isFull) return false
  const guest = await store.members.find(link.committee, user)
  return guest?.listed !== true || mayClaim(store, link, user, true)
}

/**
 * Somebody who already belongs gains the link's plan, and by a consultation's link the right to comment on it. Only
 * gaining the plan counts as a use. A guest joins by an ordinary invitation as a newcomer would, and keeps their user id.
 * A full link gives nothing.
 */
export function acceptInviteAsMember(services: EventServices, by: Session, token: string): Promise<void> {
  const { store, relay, plugins } = services
  return actAs(services, by, anyRole, async (caller, at) => {
    const link = requireLink(await store.invites.find(token, at))
    const { id, plan, committee, role } = link
    if (caller.guest && (await promotesGuest(store, link, caller.user))) {
      await store.members.setRole(committee, caller.user, role)
      await store.shares.setAllPlans(committee, caller.user, link.allPlans)
      if (plan !== null) await store.shares.add(plan, [caller.user])
      await store.invites.countUse(id)
      await store.journal.audit(caller, at, {
        kind: 'joined',
        user: caller.user,
        name: caller.name,
        role,
        invite: id,
      })
      return
    }
    if (plan === null || (await store.plans.find(plan))?.committee !== caller.committee) return
    if (!(await store.permissions.sees(plan, caller.user))) {
      if (link.isFull) throw new ApiError('approval-required')
      await store.invites.countUse(id)
      await store.journal.audit(caller, at, { kind: 'access', plan, users: [caller.user], granted: true })
    }
    if (link.isFull) return
    // Also for those who see all plans, so that they keep this one when their access is narrowed.
    await store.shares.add(plan, [caller.user])
    if (!link.consultation) return
    const { consultation } = await readRecordState(store, plan)
    if (roleIn(consultation, caller.user, caller.role) === 'reader')
      await appendEvent(
        { store, relay, plugins, caller, plan, at },
        { body: { kind: 'consultation-joined' }, byServer: true },
      )
  })
}
