import { type CommitteeId, type PlanId, UserId } from '#shared/plan/ids.ts'
import { programName } from '#shared/record/programs.ts'
import type { Role } from '#shared/record/roles.ts'
import type { TokenRow } from '#shared/wire/routes/tokens.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'
import { Session } from './sessions.ts'
import { tokenSession } from './tokenSession.ts'

/** A listed token. `plans` counts the plans it is bound to. */
export type ApiToken = {
  id: string
  committee: CommitteeId
  name: string
  role: Role
  plans: number
  createdAt: number
}

/** A new token with its secret, which is not stored. */
export type NewApiToken = { id: string; user: UserId; name: string; token: string }

const toSession = (row: { id: string } | undefined): Session | null =>
  row === undefined ? null : Session.parse({ ...row, session: tokenSession(row.id) })

/** Revocable tokens for scripts (RULES H8). Each acts as its own user, who is not a member. */
export class ApiTokens extends Repository {
  private readonly byHash = prepare(this.db, (hash: string) => this.sessions().where('t.hash', '=', hash))

  /** Creates a token that is not yet bound to a plan. */
  async create(committee: CommitteeId, role: Role, at: number, given?: string): Promise<NewApiToken> {
    const [id, token, user] = [randomId(), randomId(), UserId.parse(randomId())]
    const name = programName(id, given)
    await this.query.insertInto('users').values({ id: user, name, created_at: at }).execute()
    await this.query
      .insertInto('api_tokens')
      .values({ id, hash: hashSecret(token), user, committee, role, created_at: at })
      .execute()
    return { id, user, name, token }
  }

  async bind(id: string, plan: PlanId): Promise<void> {
    await this.query.insertInto('token_plans').values({ token: id, plan }).execute()
  }

  async isBound(id: string, plan: PlanId): Promise<boolean> {
    const rows = await this.query
      .selectFrom('token_plans')
      .select('plan')
      .where('token', '=', id)
      .where('plan', '=', plan)
      .execute()
    return rows.length > 0
  }

  /** Null if the secret is unknown or revoked. */
  async find(secret: string): Promise<Session | null> {
    return toSession((await this.byHash(hashSecret(secret))).rows[0])
  }

  async findById(id: string): Promise<Session | null> {
    return toSession(await this.sessions().where('t.id', '=', id).executeTakeFirst())
  }

  /** Active tokens, newest first. */
  list(): Promise<ApiToken[]> {
    return this.active()
      .leftJoin('token_plans as b', 'b.token', 't.id')
      .select(({ fn }) => [
        't.id',
        't.committee',
        'u.name',
        't.role',
        fn.count<number>('b.plan').as('plans'),
        't.created_at as createdAt',
      ])
      .groupBy(['t.id', 'u.name'])
      .orderBy('t.created_at', 'desc')
      .execute()
  }

  /** A plan's active tokens, newest first. */
  listFor(plan: PlanId): Promise<TokenRow[]> {
    return this.active()
      .innerJoin('token_plans as b', 'b.token', 't.id')
      .select(['t.id', 'u.name', 't.role', 't.created_at as createdAt'])
      .where('b.plan', '=', plan)
      .orderBy('t.created_at', 'desc')
      .execute()
  }

  async revoke(id: string, at: number): Promise<void> {
    await this.query.updateTable('api_tokens').set({ revoked_at: at }).where('id', '=', id).execute()
  }

  async revokeOlder(committee: CommitteeId, madeBy: number, at: number): Promise<void> {
    await this.query
      .updateTable('api_tokens')
      .set({ revoked_at: at })
      .where('committee', '=', committee)
      .where('created_at', '<=', madeBy)
      .where('revoked_at', 'is', null)
      .execute()
  }

  private active() {
    return this.query
      .selectFrom('api_tokens as t')
      .innerJoin('users as u', 'u.id', 't.user')
      .where('t.revoked_at', 'is', null)
  }

  private sessions() {
    return this.active()
      .innerJoin('committees as c', 'c.id', 't.committee')
      .select(['t.id', 't.user', 'u.name', 't.committee', 'c.name as committeeName', 't.role'])
  }
}
