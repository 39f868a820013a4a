/** Inserts committees and members directly into the database, for tests below the API. */
import { randomId } from '../../server/store/secrets.ts'
import type { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { CommitteeId, UserId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'

export type Member = { user: UserId; session: string }

export function addCommittee(db: SqliteConnection, at: number): CommitteeId {
  const committee = CommitteeId.parse(randomId())
  db.run('INSERT INTO committees (id, name, created_at) VALUES (?, ?, ?)', committee, '工会', at)
  return committee
}

/** A member with this role, access to all plans and a session until `expires`. */
export function addMember(
  db: SqliteConnection,
  committee: CommitteeId,
  role: Role,
  { at, expires }: { at: number; expires: number },
): Member {
  const [user, session] = [UserId.parse(randomId()), randomId()]
  db.run('INSERT INTO users (id, name, created_at) VALUES (?, ?, ?)', user, '某人', at)
  db.run('INSERT INTO members (committee, user, role, all_plans) VALUES (?, ?, ?, 1)', committee, user, role)
  db.run(
    'INSERT INTO sessions (hash, id, user, committee, created_at, expires) VALUES (?, ?, ?, ?, ?, ?)',
    randomId(),
    session,
    user,
    committee,
    at,
    expires,
  )
  return { user, session }
}
