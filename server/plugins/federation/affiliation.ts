import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { CommitteeId, InviteId } from '#shared/plan/ids.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { actAs, requireLink, type Services } from '../../features/people/authorize.ts'
import { createCommittee } from '../../features/people/founding.ts'
import { isSameName } from '../../features/people/names.ts'

const INVITE_MS = 30 * DAY_MS

type Author = Pick<Session, 'committee' | 'user'>

export async function requireFederation(store: Store, { committee }: Session): Promise<void> {
  if (!(await store.federations.has(committee))) throw new ApiError('not-allowed')
}

export const inviteCommittees = (
  services: Services,
  by: Session,
  maxUses: number,
): Promise<{ id: InviteId; token: string; expires: number }> =>
  actAs(services, by, mayInvite, async (caller, at) => {
    await requireFederation(services.store, caller)
    const expires = at + INVITE_MS
    return { ...(await services.store.federationInvites.create(caller.committee, expires, maxUses)), expires }
  })

async function affiliate(store: Store, chair: Author, token: string, at: number): Promise<void> {
  const { id, federation } = requireLink(await store.federationInvites.find(token, at))
  const parent = await store.federations.parentOf(chair.committee)
  if (parent?.id === federation) return
  if (parent !== null || federation === chair.committee) throw new ApiError('conflict')
  const name = await store.committees.nameOf(chair.committee)
  // Usually a colleague has used the same link already.
  if ((await store.federations.affiliates(federation)).some((other) => isSameName(other.name, name)))
    throw new ApiError('name-taken')
  if (!(await store.federationInvites.countUse(id))) throw new ApiError('link-invalid', { reason: 'full' })
  await store.federations.join(chair.committee, federation, at)
  await store.journal.audit(chair, at, { kind: 'affiliation', federation, joined: true })
}

export const joinFederation = (services: Services, by: Session, token: string): Promise<void> =>
  actAs(services, by, mayInvite, (caller, at) => affiliate(services.store, caller, token, at))

/** Returns the secret of the new chair's session. */
export const foundAffiliate = (
  { store, now }: Services,
  token: string,
  names: { committee: string; chair: string },
): Promise<string> =>
  store.transaction(async () => {
    const chair = await createCommittee(store, names, now())
    await affiliate(store, chair, token, now())
    return store.sessions.create(chair.user, chair.committee, now())
  })

/** Either side's chair can end it. */
export function endAffiliation(services: Services, by: Session, committee: CommitteeId): Promise<void> {
  const { store } = services
  return actAs(services, by, mayInvite, (caller, at) =>
    store.transaction(
      async () => {
        const federation = (await store.federations.parentOf(committee))?.id
        if (federation === undefined || ![committee, federation].includes(caller.committee))
          throw new ApiError('not-found')
        await store.federations.leave(committee)
        await store.journal.audit({ committee, user: caller.user }, at, {
          kind: 'affiliation',
          federation,
          joined: false,
        })
      },
      { committee },
    ),
  )
}
