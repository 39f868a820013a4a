import type { CommitteeId, InviteId, UserId } from '#shared/plan/ids.ts'
import type { ListedInvite } from '#shared/wire/routes/invites.ts'
import type { Store } from '../../store/store.ts'

/** The invitation by which each person last joined, in the order of joining. */
async function invitesByJoiner(store: Store, committee: CommitteeId): Promise<Map<UserId, InviteId | null>> {
  const invites = new Map<UserId, InviteId | null>()
  for (const { body } of await store.journal.audited(committee, ['joined'])) {
    invites.delete(body.user)
    invites.set(body.user, body.invite)
  }
  return invites
}

/**
 * The invitations with who joined by each. A revoked one stays while any of them does. Names come from the current
 * members and not from the journal, so a corrected name shows, and a removed or anonymised person does not.
 */
export async function listInvites(store: Store, committee: CommitteeId): Promise<ListedInvite[]> {
  const joiners = Map.groupBy(await invitesByJoiner(store, committee), ([, invite]) => invite)
  const names = new Map((await store.members.listWithGuests(committee)).map(({ id, name }) => [id, name]))
  return (await store.invites.listWithRevoked(committee)).flatMap((invite): ListedInvite[] => {
    const joined = (joiners.get(invite.id) ?? []).flatMap(([id]) => {
      const name = names.get(id)
      return name === undefined ? [] : [{ id, name }]
    })
    if (joined.length > 0) return [{ ...invite, joined }]
    return invite.revokedAt === undefined ? [invite] : []
  })
}
