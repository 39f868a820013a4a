/** The committee's side of a request to be let in (RULES H11). */
import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { JOIN_REQUEST_MS } from '#shared/plan/validation/limits.ts'
import type { Voter } from '#shared/record/adoption/events.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { isBelow } from '#shared/record/roles.ts'
import type { InviteRow, MemberRow } from '#shared/wire/api.ts'
import {
  type JoinRequestRow,
  type RequestDecision,
  NewcomerStanding,
} from '#shared/wire/routes/joinRequests.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import type { JoinRequest } from '../../store/people/joinRequests.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import { actAs, anyRole, type Services } from './authorize.ts'
import { admitMember } from './invitations.ts'
import { findByName } from './names.ts'

/** A request, and what approving it would mean now. */
type Assessed = Pick<JoinRequestRow, 'claim' | 'signsInAs' | 'standings'> & {
  isLinkFull: boolean
  request: JoinRequest
  namesake: MemberRow | undefined
  /** Unless it was revoked since. */
  invite: InviteRow | undefined
}

async function openRolls(store: Store, committee: CommitteeId): Promise<Voter[]> {
  const voters: Voter[] = []
  for (const { id, stage } of await store.plans.list(committee))
    if (stage === 'ballot') voters.push(...((await readRecordState(store, id)).rounds.at(-1)?.roster ?? []))
  return voters
}

/** A new name defaults to the least that opens what it asked for. A roster name is expected to comment and vote. */
function standingsOf({ plan }: JoinRequest, listed?: MemberRow, invite?: InviteRow): NewcomerStanding[] {
  const offered = NewcomerStanding.options.filter((one) => one !== 'guest' || (plan !== null && !listed))
  const invited = invite?.consultation ? undefined : invite?.role
  // A lower link does not take away the role that the roster gives.
  const preferred =
    invited === undefined
      ? listed && (listed.role === 'member' ? 'member' : 'delegate')
      : listed && isBelow(invited, listed.role)
        ? listed.role
        : invited
  return offered.toSorted((a, b) => Number(b === preferred) - Number(a === preferred))
}

/** The waiting requests that the caller may decide: all for a chair, otherwise those for their own new device. */
export async function requestsFor(store: Store, by: Session, at: number): Promise<Assessed[]> {
  const waiting = (await store.joinRequests.waiting(by.committee, at)).filter(
    ({ name }) => mayInvite(by.role) || findByName([by], name),
  )
  if (waiting.length === 0) return []
  const people = await store.members.listWithGuests(by.committee)
  const invites = await store.invites.list(by.committee)
  const voters = await openRolls(store, by.committee)
  return waiting.flatMap((request): Assessed[] => {
    const namesake = findByName(people, request.name)
    if (!mayInvite(by.role) && namesake?.id !== by.user) return []
    const invite = invites.find(({ id }) => id === request.invite)
    const signsInAs = namesake !== undefined && namesake.joinedAt !== null ? namesake.role : null
    const known = signsInAs !== null ? 'member' : namesake ? 'roster' : 'none'
    const claim = findByName(voters, request.name) ? 'voter' : known
    const standings = signsInAs === null ? standingsOf(request, namesake, invite) : []
    const isLinkFull = invite !== undefined && invite.uses >= invite.maxUses
    return [{ request, namesake, invite, isLinkFull, claim, signsInAs, standings }]
  })
}

async function approve(
  store: Store,
  by: Session,
  assessed: Assessed,
  chosen: NewcomerStanding | undefined,
  at: number,
): Promise<UserId> {
  const { request, namesake, invite, isLinkFull, signsInAs, standings } = assessed
  // Approving one's own device must not share a plan that only the chair could.
  const plan = mayInvite(by.role) || (invite !== undefined && !isLinkFull) ? request.plan : null
  if (namesake !== undefined && signsInAs !== null) {
    const { id: user } = namesake
    if (plan !== null && !(await store.permissions.sees(plan, user))) {
      await store.shares.add(plan, [user])
      if (invite !== undefined) await store.invites.countUse(invite.id)
      await store.journal.audit(by, at, { kind: 'access', plan, users: [user], granted: true })
    }
    return user
  }
  const standing = standings.find((one) => chosen === undefined || one === chosen)
  if (standing === undefined) throw malformed('standing', 'Expected one of the request’s `standings`')
  const guest = standing === 'guest'
  const terms = { guest, plan, invite: invite?.id ?? null, allPlans: !guest && invite?.allPlans === true }
  return admitMember(
    store,
    by.committee,
    namesake ?? request.name,
    { ...terms, role: guest ? 'delegate' : standing },
    at,
  )
}

export function decideRequest(
  services: Services,
  by: Session,
  id: string,
  decision: RequestDecision,
): Promise<void> {
  const { store } = services
  return actAs(services, by, anyRole, async (caller, at) => {
    const assessed = (await requestsFor(store, caller, at)).find(({ request }) => request.id === id)
    if (assessed === undefined) throw new ApiError('not-found')
    let member: UserId | null = null
    if (decision.approve) {
      // Of two requests in one new name, the second would sign in as the first.
      if (decision.claim !== assessed.claim || decision.signsInAs !== assessed.signsInAs)
        throw new ApiError('conflict')
      member = await approve(store, caller, assessed, decision.standing, at)
      await store.journal.audit(caller, at, {
        kind: 'request-approved',
        user: member,
        device: assessed.request.device,
      })
    }
    await store.joinRequests.decide(id, { decided_by: caller.user, member, expires: at + JOIN_REQUEST_MS })
  })
}
