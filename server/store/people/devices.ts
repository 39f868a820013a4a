import type { UserId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'

type Device = { id: string; label: string | null; signedInAt: number; seenAt: number | null }

const TOUCH_INTERVAL_MS = 3600 * 1000

/** What lets a person recognise their sessions: the kind of device and its last use. */
export class Devices extends Repository {
  /** Records a use, with at most one write an hour. */
  async touch(session: string, label: string, at: number): Promise<void> {
    const row = await this.query
      .selectFrom('devices')
      .select('seen_at')
      .where('session', '=', session)
      .executeTakeFirst()
    if (row !== undefined && Math.abs(at - row.seen_at) < TOUCH_INTERVAL_MS) return
    await this.query
      .insertInto('devices')
      .values({ session, label, seen_at: at })
      .onConflict((conflict) => conflict.column('session').doUpdateSet({ label, seen_at: at }))
      .execute()
  }

  /** Unexpired sessions, newest first. */
  list(user: UserId, at: number): Promise<Device[]> {
    return this.query
      .selectFrom('sessions as s')
      .leftJoin('devices as d', 'd.session', 's.id')
      .select(['s.id', 'd.label', 's.created_at as signedInAt', 'd.seen_at as seenAt'])
      .where('s.user', '=', user)
      .where('s.expires', '>', at)
      .orderBy('s.created_at', 'desc')
      .execute()
  }
}
