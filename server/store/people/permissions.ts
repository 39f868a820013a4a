import { type Expression, sql } from 'kysely'
import { z } from 'zod'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { Role, Stage } from '#shared/record/roles.ts'
import { accessReason } from '#shared/record/visibility.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import { isTokenSession, tokenIdOf, tokenSession } from './tokenSession.ts'

/** The facts that decide what a caller may do in a plan. */
export type Access = { role: Role; stage: Stage; guest?: true; isMoving?: true }
export type AccessKey = { plan: PlanId; user: UserId; session: string }

/** API tokens have no expiry. */
const Row = z.object({
  role: Role,
  stage: Stage,
  guest: z.number().optional(),
  expires: z.number().optional(),
  departure: z.string().nullable(),
})
type Grant = { access: Access; user: UserId; expires: number }

type Membership = { role: Role; stage: Stage; all_plans: number; guest: number; share: UserId | null }

const isVisible = ({ role, stage, all_plans, guest, share }: Membership): boolean =>
  accessReason({ role, stage, allPlans: all_plans === 1, shared: share !== null, guest: guest === 1 }) !==
  null

function toGrant(row: unknown, user: UserId, at: number): Grant | null {
  if (row === undefined) return null
  const { role, stage, guest, departure, expires = Infinity } = Row.parse(row)
  const access: Access = {
    role,
    stage,
    ...(guest === 1 && { guest: true }),
    ...(departure !== null && { isMoving: true }),
  }
  return expires > at ? { access, user, expires } : null
}

const keyOf = ({ plan, user, session }: AccessKey): string => `${plan} ${user} ${session}`

/** Matches the current pair in `lookUpEach`. */
const isPair = (column: string) => sql<boolean>`p.id = pair.plan and ${sql.ref(column)} = pair.id`

/** Null unless the committee of plan `p` is moving (moves.ts). */
const DEPARTURE = sql<string | null>`(select key from meta where key = 'departure:' || p.committee)`.as(
  'departure',
)

const MAX_CACHED = 20_000

/** Reads a session's current access to a plan (RULES W6, H8, H9). */
export class Permissions extends Repository {
  /** Grants by plan and session, valid while the change counter stays the same. Only appends use it. */
  private cache = { changes: -1, size: 0, grants: new Map<PlanId, Map<string, Grant>>() }

  private readonly counter = prepare(this.db, () =>
    this.query.selectFrom('meta').select('value').where('key', '=', 'standings'),
  )

  private readonly ofUser = prepare(this.db, (plan: PlanId, user: UserId) =>
    this.memberships().where('p.id', '=', plan).where('m.user', '=', user),
  )

  private readonly ofMember = prepare(this.db, (plan: PlanId, user: UserId, session: string) =>
    this.sessions().where('p.id', '=', plan).where('m.user', '=', user).where('s.id', '=', session),
  )

  private readonly ofToken = prepare(this.db, (plan: PlanId, user: UserId, token: string) =>
    this.tokens().where('p.id', '=', plan).where('t.user', '=', user).where('t.id', '=', token),
  )

  /** A counter that triggers increment whenever any process may have changed someone's access. */
  async changes(): Promise<number> {
    return Number((await this.counter()).rows[0]?.value ?? 0)
  }

  /** Increments that counter, for a change that no trigger sees. */
  async noteChange(): Promise<void> {
    await this.query
      .updateTable('meta')
      .set({ value: sql`cast(value as bigint) + 1` })
      .where('key', '=', 'standings')
      .execute()
  }

  /** Whether a member sees a plan. */
  async sees(plan: PlanId, user: UserId): Promise<boolean> {
    return (await this.ofUser(plan, user)).rows.some(isVisible)
  }

  /** Whether they see it, or would if it were not deleted. */
  async seesOrSaw(plan: PlanId, user: UserId): Promise<boolean> {
    const plans = this.query.selectFrom('plans as p').where('p.id', '=', plan)
    return (await this.memberships(plans).where('m.user', '=', user).execute()).some(isVisible)
  }

  /** Whether they see it, and not as a guest. */
  async seesAsMember(plan: PlanId, user: UserId): Promise<boolean> {
    return (await this.ofUser(plan, user)).rows.some((row) => isVisible(row) && row.guest !== 1)
  }

  /** Null if the plan is hidden, or if the session, the token, the member or the plan no longer exists. */
  async of(plan: PlanId, user: UserId, session: string, at: number): Promise<Access | null> {
    return (await this.read(plan, user, session, at))?.access ?? null
  }

  /** `of` for many connections at once. PostgreSQL only. */
  async ofAll(keys: readonly AccessKey[], at: number): Promise<(Access | null)[]> {
    return (await this.readAll(keys, at)).map((grant) => grant?.access ?? null)
  }

  /** Drops the cache if it is stale. A transaction must call this before `cached` or `loadIntoCache`. */
  async validateCache(): Promise<void> {
    const changes = await this.changes()
    if (this.cache.changes !== changes || this.cache.size > MAX_CACHED)
      this.cache = { changes, size: 0, grants: new Map() }
  }

  cached(plan: PlanId, user: UserId, session: string, at: number): Access | undefined {
    const grant = this.cache.grants.get(plan)?.get(session)
    return grant?.user === user && grant.expires > at ? grant.access : undefined
  }

  async loadIntoCache(plan: PlanId, user: UserId, session: string, at: number): Promise<Access | null> {
    return this.addToCache(plan, session, await this.read(plan, user, session, at))
  }

  /** PostgreSQL only. */
  async loadAllIntoCache(keys: readonly AccessKey[], at: number): Promise<void> {
    const missing = keys.filter(
      ({ plan, user, session }) => this.cached(plan, user, session, at) === undefined,
    )
    const grants = await this.readAll(missing, at)
    for (const [index, { plan, session }] of missing.entries())
      this.addToCache(plan, session, grants[index] ?? null)
  }

  private addToCache(plan: PlanId, session: string, grant: Grant | null): Access | null {
    const { cache } = this
    if (grant === null) return null
    cache.grants.set(plan, (cache.grants.get(plan) ?? new Map<string, Grant>()).set(session, grant))
    cache.size += 1
    return grant.access
  }

  private async read(plan: PlanId, user: UserId, session: string, at: number): Promise<Grant | null> {
    const rows = isTokenSession(session)
      ? (await this.ofToken(plan, user, tokenIdOf(session))).rows
      : (await this.ofMember(plan, user, session)).rows.filter(isVisible)
    return toGrant(rows[0], user, at)
  }

  private async readAll(keys: readonly AccessKey[], at: number): Promise<(Grant | null)[]> {
    if (keys.length === 0) return []
    const [plans, sessions] = [keys.map(({ plan }) => plan), keys.map(({ session }) => session)]
    const member = this.sessions().select(['p.id as plan', 'm.user', 's.id as session']).where(isPair('s.id'))
    const members = await this.lookUpEach(plans, sessions, member)
    const rows = new Map<string, unknown>(members.filter(isVisible).map((row) => [keyOf(row), row]))
    if (sessions.some(isTokenSession)) {
      const token = this.tokens().select(['p.id as plan', 't.user', 't.id']).where(isPair('t.id'))
      const tokens = await this.lookUpEach(plans, sessions.map(tokenIdOf), token)
      for (const row of tokens) rows.set(keyOf({ ...row, session: tokenSession(row.id) }), row)
    }
    return keys.map((key) => toGrant(rows.get(keyOf(key)), key.user, at))
  }

  /** LIMIT forces one index lookup per pair. With stale statistics, a plain join takes quadratic time. */
  private async lookUpEach<T>(plans: PlanId[], ids: string[], lookup: Expression<T>): Promise<T[]> {
    const { rows } = await sql<T>`
      select found.* from (select distinct * from unnest(${plans}::text[], ${ids}::text[]) given(plan, id)) pair,
        lateral (select * from ${lookup} one limit 1) found`.execute(this.query)
    return rows
  }

  private sessions() {
    return this.memberships()
      .innerJoin('sessions as s', (on) =>
        on.onRef('s.user', '=', 'm.user').onRef('s.committee', '=', 'm.committee'),
      )
      .select(['s.expires', DEPARTURE])
  }

  private tokens() {
    return this.livePlans()
      .innerJoin('token_plans as b', 'b.plan', 'p.id')
      .innerJoin('api_tokens as t', (on) =>
        on.onRef('t.id', '=', 'b.token').onRef('t.committee', '=', 'p.committee'),
      )
      .select(['t.role', 'p.stage', DEPARTURE])
      .where('t.revoked_at', 'is', null)
  }

  private memberships(plans = this.livePlans()) {
    return plans
      .innerJoin('members as m', 'm.committee', 'p.committee')
      .leftJoin('plan_shares as h', (on) => on.onRef('h.plan', '=', 'p.id').onRef('h.user', '=', 'm.user'))
      .select(['m.role', 'p.stage', 'm.all_plans', 'm.guest', 'h.user as share'])
      .where('m.removed_at', 'is', null)
  }

  private livePlans() {
    return this.query.selectFrom('plans as p').where('p.deleted_at', 'is', null)
  }
}
