/** The chair corrects names. Texts and rounds hold their own copies, which stay. */
import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { type FormerName, nameDuring } from '#shared/record/adoption/formerNames.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { mayChangeRole } from '#shared/record/permissions.ts'
import type { KnownMember, MemberRow } from '#shared/wire/api.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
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

/** Adds the names that members had before. Only the journal has them, so erasing a person erases these too. */
export async function withFormerNames(
  store: Store,
  committee: CommitteeId,
  members: readonly MemberRow[],
): Promise<KnownMember[]> {
  const events = await store.journal.audited(committee, ['founded', 'joined', 'listed', 'renamed'])
  const namings = events.map(({ author, body }) =>
    body.kind === 'founded' ? { user: author, name: body.chair } : body,
  )
  const byUser = Map.groupBy(namings, ({ user }) => user)
  return members.map((member) => {
    const names = new Set(byUser.get(member.id)?.map(({ name }) => name))
    names.delete(member.name)
    return names.size === 0 ? member : { ...member, formerNames: [...names] }
  })
}

/** The members to whom owners are linked. */
export const knownMembers = async (store: Store, committee: CommitteeId): Promise<KnownMember[]> =>
  withFormerNames(store, committee, await store.members.list(committee))

/** The one member who used to have this name. A command that names a person keeps working after a renaming. */
export async function findByFormerName(
  store: Store,
  committee: CommitteeId,
  name: string,
): Promise<MemberRow | undefined> {
  const found = (await knownMembers(store, committee)).filter(({ formerNames: names }) =>
    names?.includes(name),
  )
  return found.length === 1 ? found[0] : undefined
}

export const renameCommittee = (services: Services, by: Session, name: string): Promise<void> =>
  actAs(services, by, mayChangeRole, async (caller, at) => {
    const { committees, journal } = services.store
    if (caller.committeeName === name) return
    await committees.rename(caller.committee, name)
    await journal.audit(caller, at, { kind: 'committee-renamed', name, before: caller.committeeName })
  })

/** Oldest first. */
export async function formerNames(store: Store, committee: CommitteeId): Promise<FormerName[]> {
  const events = await store.journal.audited(committee, ['committee-renamed'])
  return events.map(({ at, body }) => ({ name: body.before, until: at }))
}

export const committeeNameDuring = async (
  store: Store,
  committee: CommitteeId,
  round: Round | null,
): Promise<string> =>
  nameDuring(round, await store.committees.nameOf(committee), await formerNames(store, committee))
