import { sql } from 'kysely'
import { z } from 'zod'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { Role } from '#shared/record/roles.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'

/** A session's lifetime: the longest that browsers keep a cookie. */
export const SESSION_MS = 400 * DAY_MS

/** A session in use is renewed this often. Each renewal is a write and makes the relay recheck permissions. */
export const RENEW_AFTER_MS = 30 * DAY_MS

/** Per person. They may only seem expired, under a clock that is ahead (RULES O6). */
const KEPT_EXPIRED = 20

/** Precedes the hash of a session that was opened at another address, so that no cookie matches it. */
const ARRIVAL_ONLY = 'arrival:'

/** An authenticated caller: a member or an API token. */
export const Session = z.object({
  session: z.string(),
  user: UserId,
  name: z.string(),
  committee: CommitteeId,
  committeeName: z.string(),
  role: Role,
  /** Came in by a consultation's link. */
  guest: z.coerce.boolean().optional(),
})
export type Session = z.infer<typeof Session>

/** Login sessions. Only the cookie holds the secret; the table has its hash (RULES H1). */
export class Sessions extends Repository {
  private readonly byHash = prepare(this.db, (hash: string, at: number) =>
    this.unexpired(at).where('s.hash', '=', hash).where('m.removed_at', 'is', null),
  )

  /** Creates a session and returns its secret. */
  async create(user: UserId, committee: CommitteeId, at: number): Promise<string> {
    const secret = randomId()
    const expired = this.query
      .selectFrom('sessions')
      .select('id')
      .where('user', '=', user)
      .where('expires', '<=', at)
    await this.query
      .deleteFrom('sessions')
      .where('id', 'in', expired)
      .where('id', 'not in', expired.orderBy('expires', 'desc').limit(KEPT_EXPIRED))
      .execute()
    await this.query
      .insertInto('sessions')
      .values({
        hash: hashSecret(secret),
        id: randomId(),
        user,
        committee,
        created_at: at,
        expires: at + SESSION_MS,
      })
      .execute()
    return secret
  }

  /** A current member's session, or null. */
  async find(secret: string, at: number): Promise<Session | null> {
    const [row] = (await this.byHash(hashSecret(secret), at)).rows
    return row === undefined ? null : Session.parse(row)
  }

  /** The same, for a session that `limitToArrival` has marked. */
  async findForArrival(secret: string, at: number): Promise<Session | null> {
    const [row] = (await this.byHash(ARRIVAL_ONLY + hashSecret(secret), at)).rows
    return row === undefined ? null : Session.parse(row)
  }

  /** Makes the sessions that were opened until `madeBy` sign nobody in (RULES O10). */
  async limitToArrival(committee: CommitteeId, madeBy: number): Promise<void> {
    await this.query
      .updateTable('sessions')
      .set({ hash: sql`${sql.lit(ARRIVAL_ONLY)} || hash` })
      .where('committee', '=', committee)
      .where('created_at', '<=', madeBy)
      .where('hash', 'not like', `${ARRIVAL_ONLY}%`)
      .execute()
  }

  async findById(session: string, at: number): Promise<Session | null> {
    const row = await this.unexpired(at)
      .where('s.id', '=', session)
      .where('m.removed_at', 'is', null)
      .executeTakeFirst()
    return row === undefined ? null : Session.parse(row)
  }

  /** A removed member's session, so that they keep their user id if invited again. */
  async findRemoved(secret: string, at: number): Promise<Session | null> {
    const row = await this.unexpired(at)
      .where('s.hash', '=', hashSecret(secret))
      .where('m.removed_at', 'is not', null)
      .executeTakeFirst()
    return row === undefined ? null : Session.parse(row)
  }

  /** Extends a session to its full lifetime if renewal is due. Returns whether it did. */
  async renew(session: string, at: number): Promise<boolean> {
    const expires = at + SESSION_MS
    // Read first, so that the usual case takes no write lock.
    const row = await this.query
      .selectFrom('sessions')
      .select('expires')
      .where('id', '=', session)
      .executeTakeFirst()
    if (row === undefined || row.expires > expires - RENEW_AFTER_MS) return false
    await this.query.updateTable('sessions').set({ expires }).where('id', '=', session).execute()
    return true
  }

  async idsOf(user: UserId): Promise<string[]> {
    const rows = await this.query.selectFrom('sessions').select('id').where('user', '=', user).execute()
    return rows.map(({ id }) => id)
  }

  async end(session: string): Promise<void> {
    await this.query.deleteFrom('sessions').where('id', '=', session).execute()
  }

  /** Ends a user's sessions and returns their ids. */
  async endAll(user: UserId): Promise<string[]> {
    const ended = await this.idsOf(user)
    await this.query.deleteFrom('sessions').where('user', '=', user).execute()
    return ended
  }

  private unexpired(at: number) {
    return this.query
      .selectFrom('sessions as s')
      .innerJoin('users as u', 'u.id', 's.user')
      .innerJoin('committees as c', 'c.id', 's.committee')
      .innerJoin('members as m', (on) =>
        on.onRef('m.user', '=', 's.user').onRef('m.committee', '=', 's.committee'),
      )
      .select([
        's.id as session',
        's.user',
        'u.name',
        's.committee',
        'c.name as committeeName',
        'm.role',
        'm.guest',
      ])
      .where('s.expires', '>', at)
  }
}
