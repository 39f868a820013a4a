import type { Updateable } from 'kysely'
import { type CommitteeId, UserId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import { MemberRow } from '#shared/wire/api.ts'
import { Repository } from '../repository.ts'
import { randomId } from '../secrets.ts'
import type { Tables } from '../tables.ts'

const toMember = ({ guest, ...row }: { listedAt: number | null; guest: number }): MemberRow =>
  MemberRow.parse({ ...row, listed: row.listedAt !== null, ...(guest === 1 && { guest: true }) })

/** Users and their membership of a committee. A removed member keeps their row and user id. */
export class Members extends Repository {
  /** Adds a member who has joined, or with `listed` a name on the roster that can be claimed. */
  async add(
    committee: CommitteeId,
    { name, role, listed = false }: { name: string; role: Role; listed?: boolean },
    at: number,
  ): Promise<MemberRow> {
    const id = UserId.parse(randomId())
    const joinedAt = listed ? null : at
    await this.query.insertInto('users').values({ id, name, created_at: at }).execute()
    await this.query
      .insertInto('members')
      .values({ committee, user: id, role, joined_at: joinedAt, listed_at: listed ? at : null })
      .execute()
    return { id, name, role, joinedAt, listed }
  }

  /** Current members in order of joining, unclaimed names first. Rolls are made from this, so it has no guests. */
  async list(committee: CommitteeId): Promise<MemberRow[]> {
    return (await this.listWithGuests(committee)).filter(({ guest }) => !guest)
  }

  async listWithGuests(committee: CommitteeId): Promise<MemberRow[]> {
    return (await this.select(committee).where('m.removed_at', 'is', null).execute()).map(toMember)
  }

  async listRemoved(committee: CommitteeId): Promise<MemberRow[]> {
    return (await this.select(committee).where('m.removed_at', 'is not', null).execute()).map(toMember)
  }

  /** A current member, or null. */
  async find(committee: CommitteeId, user: UserId): Promise<MemberRow | null> {
    const row = await this.select(committee)
      .where('m.user', '=', user)
      .where('m.removed_at', 'is', null)
      .executeTakeFirst()
    return row === undefined ? null : toMember(row)
  }

  /** The name of any user, including removed members and API tokens. */
  async nameOf(user: UserId): Promise<string> {
    const row = await this.query.selectFrom('users').select('name').where('id', '=', user).executeTakeFirst()
    return row?.name ?? ''
  }

  async namesOf(users: Iterable<UserId>): Promise<Map<UserId, string>> {
    const names = new Map<UserId, string>()
    for (const user of new Set(users)) names.set(user, await this.nameOf(user))
    return names
  }

  /** Marks a listed or removed member as joined. */
  activate(committee: CommitteeId, user: UserId, role: Role, at: number): Promise<void> {
    return this.update(committee, user, { role, joined_at: at, removed_at: null })
  }

  /** Giving a guest a role makes them a full member. */
  setRole(committee: CommitteeId, user: UserId, role: Role): Promise<void> {
    return this.update(committee, user, { role, guest: 0 })
  }

  setGuest(committee: CommitteeId, user: UserId, guest: boolean): Promise<void> {
    return this.update(committee, user, { guest: Number(guest) })
  }

  remove(committee: CommitteeId, user: UserId, at: number): Promise<void> {
    return this.update(committee, user, { removed_at: at })
  }

  async rename(user: UserId, name: string): Promise<void> {
    await this.query.updateTable('users').set({ name }).where('id', '=', user).execute()
  }

  private select(committee: CommitteeId) {
    return this.query
      .selectFrom('members as m')
      .innerJoin('users as u', 'u.id', 'm.user')
      .select(['u.id', 'u.name', 'm.role', 'm.guest', 'm.joined_at as joinedAt', 'm.listed_at as listedAt'])
      .where('m.committee', '=', committee)
      .orderBy('m.joined_at', (order) => order.asc().nullsFirst())
      .orderBy('u.name')
  }

  private async update(
    committee: CommitteeId,
    user: UserId,
    values: Updateable<Tables['members']>,
  ): Promise<void> {
    await this.query
      .updateTable('members')
      .set(values)
      .where('committee', '=', committee)
      .where('user', '=', user)
      .execute()
  }
}
