import type { CommitteeId, InviteId, UserId } from '#shared/plan/ids.ts'
import { CommitteeEventBody } from '#shared/record/events.ts'
import type { ListedInvite } from '#shared/wire/routes/invites.ts'
import { committeeScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'

async function joinersByInvite(store: Store, committee: CommitteeId): Promise<Map<InviteId, Set<UserId>>> {
  const joiners = new Map<InviteId, Set<UserId>>()
  for (const { body } of await store.journal.all(committeeScope(committee), ['joined'])) {
    const event = CommitteeEventBody.safeParse(body).data
    if (event?.kind === 'joined' && event.invite !== null)
      joiners.set(event.invite, (joiners.get(event.invite) ?? new Set<UserId>()).add(event.user))
  }
  return joiners
}

/**
 * The invitations that were not revoked, with who joined by each. Names come from the current members and not from
 * the journal, so a corrected name shows, and a removed or anonymised person does not.
 */
export async function listInvites(store: Store, committee: CommitteeId): Promise<ListedInvite[]> {
  const joiners = await joinersByInvite(store, committee)
  const names = new Map((await store.members.listWithGuests(committee)).map(({ id, name }) => [id, name]))
  return (await store.invites.list(committee)).map((invite) => {
    const joined = [...(joiners.get(invite.id) ?? [])].flatMap((id) => {
      const name = names.get(id)
      return name === undefined ? [] : [{ id, name }]
    })
    return joined.length === 0 ? invite : { ...invite, joined }
  })
}
