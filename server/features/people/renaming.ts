/** The chair corrects names. Texts and rounds hold their own copies, which stay. */
import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { type FormerName, nameDuring } from '#shared/record/adoption/formerNames.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { StampedCommitteeEvent } from '#shared/record/events.ts'
import { mayChangeRole } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { committeeScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import { actAs, type Services } from './authorize.ts'
import { isSameName } from './names.ts'

export const renameMember = (services: Services, by: Session, user: UserId, name: string): Promise<void> =>
  actAs(services, by, mayChangeRole, async (caller, at) => {
    const { members, journal } = services.store
    const all = await members.listWithGuests(caller.committee)
    const member = all.find(({ id }) => id === user)
    if (member === undefined) throw new ApiError('not-found')
    if (member.name === name) return
    if (all.some((other) => other !== member && isSameName(other.name, name)))
      throw new ApiError('name-taken')
    await members.rename(user, name)
    await journal.audit(caller, at, { kind: 'renamed', user, name })
  })

export const renameCommittee = (services: Services, by: Session, name: string): Promise<void> =>
  actAs(services, by, mayChangeRole, async (caller, at) => {
    const { committees, journal } = services.store
    if (caller.committeeName === name) return
    await committees.rename(caller.committee, name)
    await journal.audit(caller, at, { kind: 'committee-renamed', name, before: caller.committeeName })
  })

/** Oldest first. */
export async function formerNames(store: Store, committee: CommitteeId): Promise<FormerName[]> {
  const events = await store.journal.all(committeeScope(committee), ['committee-renamed'])
  return StampedCommitteeEvent.array()
    .parse(events)
    .flatMap(({ at, body }) => (body?.kind === 'committee-renamed' ? { name: body.before, until: at } : []))
}

export const committeeNameDuring = async (
  store: Store,
  committee: CommitteeId,
  round: Round | null,
): Promise<string> =>
  nameDuring(round, await store.committees.nameOf(committee), await formerNames(store, committee))
