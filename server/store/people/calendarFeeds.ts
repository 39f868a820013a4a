import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'

/** `plan` is null for the user's own work in all adopted plans. */
export type FeedScope = { user: UserId; committee: CommitteeId; plan: PlanId | null }
export type Feed = FeedScope & { name: string; committeeName: string }

/** Calendar subscriptions, at most one per scope. Only the hash of a secret is stored (RULES H1). */
export class CalendarFeeds extends Repository {
  /** Replaces the scope's subscription and returns the new secret. Call it in a transaction. */
  async create(scope: FeedScope, at: number): Promise<string> {
    const secret = randomId()
    await this.remove(scope)
    await this.query
      .insertInto('calendar_feeds')
      .values({ ...scope, hash: hashSecret(secret), created_at: at })
      .execute()
    return secret
  }

  async get({ user, plan }: FeedScope): Promise<{ createdAt: number } | null> {
    const row = await this.query
      .selectFrom('calendar_feeds')
      .select('created_at as createdAt')
      .where((eb) => eb.and({ user, plan }))
      .executeTakeFirst()
    return row ?? null
  }

  /** Null if the secret is unknown or revoked, or its owner was removed. */
  async find(secret: string): Promise<Feed | null> {
    const row = await this.query
      .selectFrom('calendar_feeds as f')
      .innerJoin('users as u', 'u.id', 'f.user')
      .innerJoin('committees as c', 'c.id', 'f.committee')
      .innerJoin('members as m', (on) => on.onRef('m.user', '=', 'f.user').onRef('m.committee', '=', 'c.id'))
      .select(['f.user', 'f.committee', 'f.plan', 'u.name', 'c.name as committeeName'])
      .where('f.hash', '=', hashSecret(secret))
      .where('m.removed_at', 'is', null)
      .executeTakeFirst()
    return row ?? null
  }

  async remove({ user, plan }: FeedScope): Promise<void> {
    await this.query
      .deleteFrom('calendar_feeds')
      .where((eb) => eb.and({ user, plan }))
      .execute()
  }

  async removeOlder(committee: CommitteeId, madeBy: number): Promise<void> {
    await this.query
      .deleteFrom('calendar_feeds')
      .where('committee', '=', committee)
      .where('created_at', '<=', madeBy)
      .execute()
  }

  async removeAll(user: UserId): Promise<void> {
    await this.query.deleteFrom('calendar_feeds').where('user', '=', user).execute()
  }
}
