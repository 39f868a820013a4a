import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Limits } from '../../lib/limits.ts'
import type { Database } from '../database.ts'
import { isTokenSession } from '../people/tokenSession.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'

/** Entries per cache, about 150 bytes each. */
const MAX_CACHED = 20_000

/** Each Yjs client id in a plan belongs to the user who first wrote with it (RULES W7). */
export class ClientIds extends Repository {
  private readonly limits: Limits
  /** Committed owners by plan and client id. They never change. */
  private readonly owners = new Map<PlanId, Map<number, UserId>>()
  private ownerCount = 0
  /** An upper bound on each user's claims in the last day: it may include older and rolled-back ones. */
  private readonly claims = new Map<UserId, number>()

  private readonly selectOwner = prepare(this.db, (plan: PlanId, client: number) =>
    this.query.selectFrom('client_ids').select('user').where('plan', '=', plan).where('client', '=', client),
  )

  private readonly insert = prepare(this.db, (plan: PlanId, client: number, user: UserId, at: number) =>
    this.query.insertInto('client_ids').values({ plan, client, user, at }),
  )

  constructor(db: Database, limits: Limits) {
    super(db)
    this.limits = limits
  }

  async owner(plan: PlanId, client: number): Promise<UserId | null> {
    return this.owners.get(plan)?.get(client) ?? (await this.selectOwner(plan, client)).rows[0]?.user ?? null
  }

  /** Everybody who wrote in a plan, former members included. */
  async authors(plan: PlanId): Promise<{ name: string; clients: number[] }[]> {
    const rows = await this.query
      .selectFrom('client_ids')
      .innerJoin('users', 'users.id', 'client_ids.user')
      .select(['user', 'name', 'client'])
      .where('plan', '=', plan)
      .execute()
    return [...Map.groupBy(rows, ({ user }) => user).values()].map((own) => ({
      name: own[0]?.name ?? '',
      clients: own.map(({ client }) => client),
    }))
  }

  /** Whether the cache shows that the user owns all these ids, so that `claim` can be skipped. */
  isCachedOwner(plan: PlanId, user: UserId, clients: readonly number[]): boolean {
    const owners = this.owners.get(plan)
    return clients.every((client) => owners?.get(client) === user)
  }

  /** Binds ids to a user. If one is another user's or the daily limit is exceeded, the caller must roll back. */
  async claim(
    plan: PlanId,
    { user, session }: { user: UserId; session: string },
    clients: readonly number[],
    at: number,
  ): Promise<'foreign-client-id' | 'too-many' | null> {
    let claimed = 0
    for (const client of clients) {
      const owner = await this.owner(plan, client)
      if (owner === user) continue
      if (owner !== null) return 'foreign-client-id'
      await this.insert(plan, client, user, at)
      claimed += 1
    }
    const limit = isTokenSession(session) ? this.limits.newClientIdsPerToken : this.limits.newClientIds
    if (claimed > 0 && (await this.exceeds(limit, user, claimed, at))) return 'too-many'
    this.db.afterCommit(() => this.cacheOwner(plan, user, clients))
    return null
  }

  /** Copies the owners into an amendment. Time 0 keeps them out of the daily limit. */
  async inherit(amendment: PlanId, from: PlanId): Promise<void> {
    const rows = await this.query.selectFrom('client_ids').selectAll().where('plan', '=', from).execute()
    for (const { client, user } of rows) await this.insert(amendment, client, user, 0)
  }

  private cacheOwner(plan: PlanId, user: UserId, clients: readonly number[]): void {
    const owners = this.owners.get(plan) ?? new Map<number, UserId>()
    const before = owners.size
    for (const client of clients) owners.set(client, user)
    this.owners.set(plan, owners)
    this.ownerCount += owners.size - before
    if (this.ownerCount <= MAX_CACHED) return
    this.owners.clear()
    this.ownerCount = 0
  }

  /** Counts rows only when the cached upper bound is missing or over the limit. */
  private async exceeds(limit: number, user: UserId, claimed: number, at: number): Promise<boolean> {
    let count = (this.claims.get(user) ?? Infinity) + claimed
    if (count > limit) {
      const row = await this.query
        .selectFrom('client_ids')
        .select(({ fn }) => fn.countAll<number>().as('count'))
        .where('user', '=', user)
        .where('at', '>', at - DAY_MS)
        .where('at', '<', at + DAY_MS)
        .executeTakeFirstOrThrow()
      count = row.count
    }
    if (this.claims.size > MAX_CACHED) this.claims.clear()
    this.claims.set(user, count)
    return count > limit
  }
}
