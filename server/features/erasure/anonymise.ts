import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { ERASED_TEXT } from '#shared/record/erasable.ts'
import type { CommitteeEventBody } from '#shared/record/events.ts'
import { mayChangeRole } from '#shared/record/permissions.ts'
import type { FormerMembers } from '#shared/wire/routes/erasure.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { type AuditEvent, committeeScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import { actAs, type Services } from '../people/authorize.ts'

/** Stored as the name, so it follows the script of the name that it replaces. */
const placeholderFor = (name: string): string => (/\p{Script=Han}/u.test(name) ? '匿名' : 'Anonymous')

const NAMING_KINDS = ['founded', 'joined', 'listed', 'renamed', 'request-approved'] as const

/** The event without what it says about this person, or null if it says nothing. */
function withoutPerson(
  { author, body }: AuditEvent<(typeof NAMING_KINDS)[number]>,
  user: UserId,
  name: string,
): CommitteeEventBody | null {
  switch (body.kind) {
    case 'founded':
      return author === user ? { ...body, chair: name } : null
    case 'joined':
    case 'listed':
    case 'renamed':
      return body.user === user ? { ...body, name } : null
    case 'request-approved':
      return body.user === user ? { ...body, device: ERASED_TEXT } : null
  }
}

export async function listFormerMembers(store: Store, committee: CommitteeId): Promise<FormerMembers> {
  const events = await store.journal.audited(committee, ['anonymised'])
  const done = new Set(events.map(({ body }) => body.user))
  const removed = await store.members.listRemoved(committee)
  return {
    people: removed.filter(({ id }) => !done.has(id)).map(({ id, name }) => ({ id, name })),
    anonymised: await Promise.all(
      events.map(async ({ author, at }) => ({ by: await store.members.nameOf(author), at })),
    ),
  }
}

/** Erases a former member's name and devices. Their id stays, as the author of what they did (RULES J10). */
export async function eraseName(
  store: Store,
  caller: Session,
  person: { id: UserId; name: string },
  at: number,
): Promise<void> {
  const [{ committee }, user] = [caller, person.id]
  const name = placeholderFor(person.name)
  const events = (await store.journal.audited(committee, NAMING_KINDS)).flatMap((event) => {
    const body = withoutPerson(event, user, name)
    return body === null ? [] : [{ ...event, body }]
  })
  await store.journal.audit(caller, at, { kind: 'anonymised', user })
  await store.journal.audit(caller, at, {
    kind: 'remainder',
    events: events.map(({ id, body }) => ({ id, body })),
  })
  for (const { id, author, body } of events) {
    await store.journal.audit(caller, at, { kind: 'erase', event: id, of: body.kind, author })
    await store.journal.erase(committeeScope(committee), id)
  }
  await store.members.rename(user, name)
  await store.joinRequests.removeSettled(committee, person.name, at)
  // With them go the descriptions of their devices, and the means to come back under this id.
  await store.sessions.endAll(user)
}

export function anonymise(services: Services, by: Session, user: UserId): Promise<void> {
  const { store } = services
  return actAs(services, by, mayChangeRole, async (caller, at) => {
    const { committee } = caller
    const person = (await listFormerMembers(store, committee)).people.find(({ id }) => id === user)
    if (person === undefined)
      throw new ApiError((await store.members.find(committee, user)) === null ? 'not-found' : 'not-allowed')
    await eraseName(store, caller, person, at)
  })
}
