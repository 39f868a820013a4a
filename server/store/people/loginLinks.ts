import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'

export type LoginTarget = { user: UserId; committee: CommitteeId }
/** `use` uses the link up, in the caller's transaction. */
export type UsableLink = LoginTarget & { use: () => Promise<void> }

/** One-time links that sign a member in on another device (RULES H1, H6). */
export class LoginLinks extends Repository {
  /**
   * Replaces the member's link and returns the new secret. `session` made it, unless the operator did. Her own devices
   * replace only each other's links, so that a lost phone cannot end the one that the chair sent.
   */
  async create(
    { user, committee }: LoginTarget,
    by: UserId,
    expires: number,
    session: string | null = null,
  ): Promise<string> {
    const token = randomId()
    await this.query
      .deleteFrom('login_links')
      .where('user', '=', user)
      .$if(by === user && session !== null, (query) =>
        query.where('created_by', '=', user).where('session', 'is not', null),
      )
      .execute()
    await this.query
      .insertInto('login_links')
      .values({ hash: hashSecret(token), user, committee, created_by: by, expires, session })
      .execute()
    return token
  }

  /** Null if the link is unknown or used, or its member was removed. */
  async find(token: string, at: number): Promise<LoginTarget | 'expired' | null> {
    const row = await this.query
      .selectFrom('login_links as l')
      .innerJoin('members as m', (on) =>
        on.onRef('m.user', '=', 'l.user').onRef('m.committee', '=', 'l.committee'),
      )
      .select(['l.user', 'l.committee', 'l.expires'])
      .where('l.hash', '=', hashSecret(token))
      .where('m.removed_at', 'is', null)
      .executeTakeFirst()
    if (row === undefined) return null
    return row.expires <= at ? 'expired' : { user: row.user, committee: row.committee }
  }

  async remove(token: string): Promise<void> {
    await this.query.deleteFrom('login_links').where('hash', '=', hashSecret(token)).execute()
  }

  async removeMadeIn(session: string): Promise<void> {
    await this.query.deleteFrom('login_links').where('session', '=', session).execute()
  }

  /** Spares the operator's links, which have no session and count as made by their own member. */
  async removeOfCommittee(committee: CommitteeId): Promise<void> {
    await this.query
      .deleteFrom('login_links')
      .where('committee', '=', committee)
      .where((eb) => eb('session', 'is not', null).or('created_by', '!=', eb.ref('user')))
      .execute()
  }

  /** Deletes the links made for or by this user. */
  async removeAll(user: UserId): Promise<void> {
    await this.query
      .deleteFrom('login_links')
      .where((eb) => eb.or({ user, created_by: user }))
      .execute()
  }
}
