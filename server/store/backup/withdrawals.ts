/** What was revoked, removed or erased after a backup. It reads the later data as it is, because that may be damaged or older. */
import { existsSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { z } from 'zod'
import { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { RawEvent } from '#shared/record/events.ts'
import { Role } from '#shared/record/roles.ts'
import { errorMessage } from '../../lib/errors.ts'
import { ServerMove } from '../people/moves.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { listAsides } from './swap.ts'

const of = <Kind extends string, Shape extends z.ZodRawShape>(kind: Kind, shape: Shape) =>
  z.object({ kind: z.literal(kind), committee: CommitteeId, ...shape })

const json = z.string().transform((text): unknown => JSON.parse(text))

const Withdrawal = z.discriminatedUnion('kind', [
  /** The later record of a plan in which something was erased, hidden or unpublished. */
  of('record', { plan: PlanId, events: json.pipe(z.array(RawEvent)) }),
  of('session', { id: z.string() }),
  /** A move to this server, with the sessions that have used their link. */
  of('arrival', { move: json.pipe(ServerMove) }),
  of('feed', { user: UserId, plan: PlanId.nullable() }),
  of('robot', {}),
  of('template', { id: z.string(), isDeleted: z.number() }),
  /** A null plan means all plans. */
  of('share', { user: UserId, plan: PlanId.nullable() }),
  of('role', { user: UserId, role: Role }),
  of('removal', { user: UserId }),
  of('anonymisation', { user: UserId }),
  /** Takes over if the others leave the committee without a chair. */
  of('successor', { user: UserId, name: z.string() }),
  of('deletion', { plan: PlanId, isPurged: z.number() }),
  of('submission', { plan: PlanId }),
  /** The added work that a federation may still see. */
  of('inclusion', { plan: PlanId, consents: json.pipe(z.array(z.string())) }),
  of('affiliation', { federation: CommitteeId }),
])
export type Withdrawal = z.infer<typeof Withdrawal>

/**
 * The data may also be behind the backup, or on another branch of its history, so a mere difference proves nothing.
 * `later` are the events that the backup lacks, and `named` the people whom they concern. For rows that end without an
 * event, `forks` has the time until which the data knew all that the backup does.
 */
const EVIDENCE = `WITH
  later AS (
    SELECT substr(scope, instr(scope, ':') + 1) AS owner, body ->> 'kind' AS kind, body FROM main.journal j
    WHERE NOT EXISTS (SELECT 1 FROM backup.journal b WHERE (b.scope, b.event) = (j.scope, j.event))
      AND json_valid(body)),
  named AS (
    SELECT kind, body ->> 'user' AS user, NULL AS plan FROM later
    WHERE kind IN ('joined', 'role', 'removed', 'anonymised')
    UNION SELECT kind, u.value, body ->> 'plan' FROM later, json_each(body, '$.users') u
    WHERE kind = 'access' AND NOT body ->> 'granted'),
  unknown AS (
    SELECT coalesce(p.committee, substr(scope, instr(scope, ':') + 1)) AS committee, at
    FROM backup.journal b LEFT JOIN backup.plans p ON p.id = substr(scope, instr(scope, ':') + 1)
    WHERE NOT EXISTS (SELECT 1 FROM main.journal j WHERE (j.scope, j.event) = (b.scope, b.event))
      -- A purge deletes the plan's events.
      AND NOT EXISTS (SELECT 1 FROM main.plans d WHERE d.id = p.id AND deleted_at IS NOT NULL)
    UNION ALL SELECT id, :until FROM main.committees),
  forks AS (
    SELECT committee, min(at) AS fork FROM unknown WHERE committee IN (SELECT id FROM main.committees) GROUP BY committee)`

const MEMBERS = 'main.members m JOIN backup.members b USING (committee, user)'

/** In the order in which they are repeated. */
const QUERIES: Record<Withdrawal['kind'], string> = {
  record: `SELECT committee, id AS plan, (
      SELECT json_group_array(json_object('seq', seq, 'id', event, 'author', author, 'at', at, 'salt', salt,
        'body', json(iif(json_valid(body), body, NULL)), 'payloadHash', payload_hash, 'hash', hash) ORDER BY seq)
      FROM main.journal WHERE scope = 'plan:' || p.id) AS events
    FROM main.plans p
    WHERE id IN (SELECT owner FROM later WHERE kind IN ('erase', 'content-erased', 'files-shared', 'unpublished'))`,
  session: `SELECT committee, id FROM backup.sessions JOIN forks USING (committee)
    WHERE created_at < fork AND hash NOT IN (SELECT hash FROM main.sessions)`,
  arrival: `SELECT value ->> 'committee' AS committee, value AS move FROM main.meta WHERE key LIKE 'arrival:%'`,
  feed: `SELECT committee, user, plan FROM backup.calendar_feeds JOIN forks USING (committee)
    WHERE created_at < fork AND hash NOT IN (SELECT hash FROM main.calendar_feeds)`,
  robot: `SELECT committee FROM backup.robots JOIN forks USING (committee)
    WHERE since < fork AND (committee, address) NOT IN (SELECT committee, address FROM main.robots)`,
  template: `SELECT b.committee, id, t.shared IS NULL AS isDeleted
    FROM backup.templates b JOIN forks USING (committee) LEFT JOIN main.templates t USING (id)
    WHERE b.created_at < fork AND coalesce(t.shared, -1) < b.shared`,
  share: `SELECT committee, user, plan FROM backup.plan_shares s JOIN backup.plans p ON p.id = s.plan
    WHERE (plan, user) NOT IN (SELECT plan, user FROM main.plan_shares)
      AND EXISTS (SELECT 1 FROM named n WHERE n.user = s.user AND (n.plan = s.plan OR n.kind = 'removed'))
    UNION ALL SELECT committee, user, NULL FROM ${MEMBERS}
    WHERE m.all_plans < b.all_plans AND user IN (SELECT user FROM named WHERE plan IS NULL)`,
  role: `SELECT committee, user, m.role FROM ${MEMBERS}
    WHERE m.role <> b.role AND user IN (SELECT user FROM named WHERE kind IN ('joined', 'role'))`,
  // Somebody who was removed and came back as a guest must not be a member again.
  removal: `SELECT committee, user FROM ${MEMBERS}
    WHERE (m.removed_at IS NOT NULL OR m.guest > b.guest) AND user IN (SELECT user FROM named WHERE kind = 'removed')`,
  anonymisation: `SELECT committee, user FROM backup.members
    WHERE user IN (SELECT user FROM named WHERE kind = 'anonymised')`,
  successor: `SELECT committee, user, name FROM main.members JOIN main.users ON id = user
    WHERE role = 'chair' AND joined_at IS NOT NULL AND removed_at IS NULL ORDER BY joined_at`,
  deletion: `SELECT committee, id AS plan, purged_at IS NOT NULL AS isPurged FROM main.plans
    WHERE deleted_at IS NOT NULL
      AND id IN (SELECT body ->> 'plan' FROM later WHERE kind IN ('plan-deleted', 'plan-erasure'))`,
  submission: `SELECT committee, plan FROM backup.submissions
    WHERE plan NOT IN (SELECT plan FROM main.submissions) AND EXISTS (SELECT 1 FROM later WHERE owner = committee
      AND (kind = 'submission' AND body ->> 'plan' = plan OR kind = 'affiliation' AND NOT body ->> 'joined'))`,
  inclusion: `SELECT committee, plan, coalesce(s.included_work, '[]') AS consents FROM main.submissions s
    WHERE plan IN (SELECT plan FROM backup.submissions WHERE included_work <> '[]')
      AND plan IN (SELECT body ->> 'plan' FROM later WHERE kind = 'submission')`,
  affiliation: `SELECT committee, federation FROM backup.affiliations
    WHERE (committee, federation) NOT IN (SELECT committee, federation FROM main.affiliations)
      AND committee IN (SELECT owner FROM later WHERE kind = 'affiliation' AND NOT body ->> 'joined')`,
}

/** Stand-ins for the columns that an earlier version's data lacks. */
const NEWER_COLUMNS = [
  { table: 'members', column: 'guest', used: 'm.guest' },
  { table: 'plans', column: 'purged_at', used: 'purged_at' },
  { table: 'submissions', column: 'included_work', used: 's.included_work' },
]

export type Withdrawals = {
  withdrawals: Withdrawal[]
  /** False if some of the current data could not be read. */
  isComplete: boolean
}

/** `file` was in use until the time `until`. Damage in one table does not hide what the others say. */
function readFrom(backup: string, file: string, until: number): Withdrawals {
  const found: Withdrawals = { withdrawals: [], isComplete: true }
  try {
    using sqlite = new DatabaseSync(file, { readOnly: true, timeout: 5_000 })
    sqlite.prepare('ATTACH ? AS backup').run(backup)
    // A backup from after that time has what the restore repeated, and may have undone it on purpose.
    if (sqlite.prepare('SELECT 1 FROM backup.journal WHERE at >= ?').get(until) !== undefined) return found
    const hasColumn = sqlite.prepare("SELECT 1 FROM pragma_table_info(?, 'main') WHERE name = ?")
    const lacking = NEWER_COLUMNS.filter(({ table, column }) => hasColumn.get(table, column) === undefined)
    for (const [kind, query] of Object.entries(QUERIES))
      try {
        const sql = lacking.reduce((text, { used }) => text.replace(used, 'NULL'), query)
        const rows = sqlite
          .prepare(`${EVIDENCE} SELECT * FROM (${sql}) WHERE committee IN (SELECT id FROM backup.committees)`)
          .all({ until })
        for (const row of rows) found.withdrawals.push(Withdrawal.parse({ ...row, kind }))
      } catch (cause) {
        // An earlier version had nothing of this kind.
        found.isComplete &&= errorMessage(cause).startsWith('no such table')
      }
    return found
  } catch {
    // A broken database may be why a backup is restored.
    return { ...found, isComplete: false }
  }
}

/**
 * `backup` must be at the latest schema. The data that earlier restores set aside counts too, so that trying one backup
 * after another forgets nothing.
 */
export function readWithdrawals(backup: string, data: string, current = databaseFile(data)): Withdrawals {
  const earlier = listAsides(data).flatMap(({ file, at }) => readFrom(backup, file, at).withdrawals)
  if (!existsSync(current)) return { withdrawals: earlier, isComplete: true }
  const { withdrawals, isComplete } = readFrom(backup, current, Number.MAX_SAFE_INTEGER)
  return { withdrawals: [...earlier, ...withdrawals], isComplete }
}
