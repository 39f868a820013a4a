/**
 * What a committee's archive holds (docs/develop/formats.md).
 * Give a new column a default, so that older archives still parse. For any other change, raise the version and
 * convert older rows in format.ts. Never regenerate a released file in test/fixtures/archives.
 */
import { z } from 'zod'
import { FileHash } from '#shared/plan/files/file.ts'
import { CommitteeId, EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { Role, Stage } from '#shared/record/roles.ts'
import type { SqlRow } from '../backup/readPages.ts'
import type { Tables } from '../tables.ts'

/** A `user` is the committee's own. An `author` may also be an outsider, such as the federation's reviewer. */
export type IdKind = 'committee' | 'plan' | 'scope' | 'user' | 'author' | 'file'

export type ArchivedTable = {
  row: z.ZodObject
  key: string[]
  /** The columns that hold ids. The first selects the committee's rows, by the ids in earlier tables. */
  ids: Record<string, IdKind>
}

const int = z.int()
const text = z.string()
const bytes = text.transform((base64) => Buffer.from(base64, 'base64'))

const table = <Shape extends z.ZodRawShape>(
  key: NoInfer<keyof Shape & string>[],
  ids: NoInfer<{ [Column in keyof Shape]?: IdKind }> & ArchivedTable['ids'],
  shape: Shape,
): ArchivedTable => ({ key, ids, row: z.strictObject(shape) })

export const ARCHIVED = {
  committees: table(['id'], { id: 'committee' }, { id: CommitteeId, name: text, created_at: int }),
  members: table(
    ['user'],
    { committee: 'committee', user: 'user' },
    {
      committee: CommitteeId,
      user: UserId,
      role: Role,
      joined_at: int.nullable(),
      listed_at: int.nullable(),
      removed_at: int.nullable(),
      all_plans: int,
      guest: int.default(0),
    },
  ),
  plans: table(
    ['id'],
    { committee: 'committee', id: 'plan', created_by: 'user', amends: 'plan', summarises: 'plan' },
    {
      id: PlanId,
      committee: CommitteeId,
      stage: Stage,
      created_by: UserId,
      created_at: int,
      deleted_at: int.nullable(),
      purged_at: int.nullable().default(null),
      amends: PlanId.nullable(),
      summary: SummaryKind.nullable(),
      summarises: PlanId.nullable(),
    },
  ),
  plan_shares: table(['user'], { plan: 'plan', user: 'user' }, { plan: PlanId, user: UserId }),
  // `session` is an id that the checksum covers, not the session's secret.
  log: table(
    ['seq'],
    { plan: 'plan', author: 'user' },
    {
      plan: PlanId,
      seq: int,
      body: bytes,
      author: UserId,
      session: text.nullable(),
      at: int,
      sum: int.nullable(),
    },
  ),
  snapshots: table(
    ['upto'],
    { plan: 'plan' },
    { plan: PlanId, upto: int, state: bytes, at: int, sum: int.nullable() },
  ),
  versions: table(
    ['upto'],
    { plan: 'plan', author: 'user' },
    {
      plan: PlanId,
      upto: int,
      kind: text,
      name: text.nullable(),
      author: UserId.nullable(),
      writers: text.nullable(),
      at: int,
      state: bytes.nullable(),
      sum: int.nullable(),
    },
  ),
  client_ids: table(
    ['client'],
    { plan: 'plan', user: 'user' },
    { plan: PlanId, client: int, user: UserId, at: int },
  ),
  journal: table(
    ['seq'],
    { scope: 'scope', author: 'author' },
    {
      scope: text,
      seq: int,
      event: EventId,
      author: UserId,
      at: int,
      body: text.nullable(),
      salt: text.nullable(),
      payload_hash: text,
      hash: text,
    },
  ),
  frozen_texts: table(
    ['round'],
    { plan: 'plan' },
    { plan: PlanId, round: EventId, seq: int, seal: text.nullable(), canonical: text },
  ),
  baselines: table(['plan'], { plan: 'plan' }, { plan: PlanId, baseline: text }),
  closed_years: table(['event'], { plan: 'plan' }, { plan: PlanId, event: EventId, baseline: text }),
  plan_files: table(
    ['hash'],
    { plan: 'plan', hash: 'file' },
    { plan: PlanId, hash: FileHash, unused_since: int.nullable().default(null) },
  ),
  templates: table(
    ['id'],
    { committee: 'committee', created_by: 'user' },
    {
      id: text.regex(/^[\w-]{22}$/),
      committee: CommitteeId,
      name: text,
      created_by: UserId,
      created_at: int,
      shared: int,
      content: text,
    },
  ),
  // These two come last, because all other tables decide which of their rows are needed.
  files: table(['hash'], { hash: 'file' }, { hash: FileHash, type: text, size: int, bytes }),
  users: table(['id'], { id: 'author' }, { id: UserId, name: text, created_at: int }),
}

export type TableName = keyof typeof ARCHIVED
export const TABLE_NAMES = Object.keys(ARCHIVED) as TableName[]
export type TablePage = { table: TableName; rows: SqlRow[] }

/** Every other table, with the reason. A new table belongs either here or in ARCHIVED. */
export const EXCLUDED: Record<
  Exclude<keyof Tables, TableName>,
  'credential' | 'installation' | 'federation' | 'rebuilt'
> = {
  sessions: 'credential',
  devices: 'credential',
  start_links: 'credential',
  login_links: 'credential',
  invites: 'credential',
  join_requests: 'credential',
  api_tokens: 'credential',
  token_plans: 'credential',
  calendar_feeds: 'credential',
  robots: 'credential',
  robot_outbox: 'installation',
  meta: 'installation',
  sync_times: 'installation',
  federations: 'federation',
  affiliations: 'federation',
  federation_invites: 'federation',
  submissions: 'federation',
  federation_deadlines: 'federation',
  heads: 'rebuilt',
  plan_summaries: 'rebuilt',
}
