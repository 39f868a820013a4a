import type { Generated } from 'kysely'
import type { FileHash, FileType } from '#shared/plan/files/file.ts'
import type { CommitteeId, EventId, InviteId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { Category } from '#shared/record/category.ts'
import type { Locale, RobotService } from '#shared/record/reminders/robot.ts'
import type { Role, Stage } from '#shared/record/roles.ts'

/** The schema after the last file in migrations/, which documents the columns. Times are Unix milliseconds. */
export type Tables = {
  meta: {
    key:
      | 'epoch'
      | 'restored'
      | 'address'
      | 'standings'
      | 'signing-key'
      | 'last-backup'
      | 'misdated'
      | `stamp-secret ${CommitteeId}`
      | `${'departure' | 'arrival'}:${string}`
    value: string
  }
  committees: { id: CommitteeId; name: string; created_at: number }
  users: { id: UserId; name: string; created_at: number }
  members: {
    committee: CommitteeId
    user: UserId
    role: Role
    joined_at: number | null
    listed_at: number | null
    removed_at: number | null
    all_plans: Generated<number>
    guest: Generated<number>
  }
  federations: { committee: CommitteeId }
  affiliations: { committee: CommitteeId; federation: CommitteeId; joined_at: number }
  federation_invites: {
    id: InviteId
    hash: string
    federation: CommitteeId
    expires: number
    uses: number
    max_uses: number
    revoked_at: number | null
  }
  submissions: {
    id: string
    plan: PlanId
    committee: CommitteeId
    year: number
    at: number
    returned_at: Generated<number | null>
    return_comment: Generated<string | null>
    included_work: Generated<string>
  }
  federation_deadlines: { federation: CommitteeId; year: number; category: Category; date: string }
  plan_shares: { plan: PlanId; user: UserId }
  devices: { session: string; label: string; seen_at: number }
  sessions: {
    hash: string
    id: string
    user: UserId
    committee: CommitteeId
    created_at: number
    expires: number
  }
  start_links: { hash: string; created_at: number; used_at: number | null }
  login_links: {
    hash: string
    user: UserId
    committee: CommitteeId
    created_by: UserId
    expires: number
    session: string | null
  }
  invites: {
    id: InviteId
    hash: string
    committee: CommitteeId
    role: Role
    plan: PlanId | null
    created_by: UserId
    created_at: number
    expires: number
    uses: Generated<number>
    max_uses: number
    all_plans: number
    consultation: Generated<number>
    revoked_at: number | null
  }
  join_requests: {
    id: string
    hash: string
    committee: CommitteeId
    name: string
    code: string
    device: string
    plan: PlanId | null
    invite: InviteId | null
    created_at: number
    expires: number
    decided_by: UserId | null
    member: UserId | null
  }
  api_tokens: {
    id: string
    hash: string
    user: UserId
    committee: CommitteeId
    role: Role
    created_at: number
    revoked_at: number | null
  }
  calendar_feeds: {
    hash: string
    user: UserId
    committee: CommitteeId
    plan: PlanId | null
    created_at: number
  }
  robots: {
    committee: CommitteeId
    service: RobotService
    address: string
    secret: string
    lang: Locale['lang']
    time_zone: string
    since: number
    last_sent_at: number
    wake_at: Generated<number>
    revision: Generated<number>
    attempts: Generated<number>
    not_before: Generated<number>
    /** The reason, then a space and the cause if there is one. */
    failure: string | null
    failure_code: number | null
  }
  robot_outbox: {
    committee: CommitteeId
    reminder: string
    state: 'waiting' | 'sent' | 'failed'
    queued_at: number
  }
  token_plans: { token: string; plan: PlanId }
  plans: {
    id: PlanId
    committee: CommitteeId
    stage: Generated<Stage>
    created_by: UserId
    created_at: number
    deleted_at: number | null
    purged_at: number | null
    amends: PlanId | null
    summary: SummaryKind | null
    summarises: PlanId | null
  }
  frozen_texts: { plan: PlanId; round: EventId; seq: number; seal: string | null; canonical: string }
  plan_summaries: { plan: PlanId; seq: number; summary: string }
  baselines: { plan: PlanId; baseline: string }
  closed_years: { plan: PlanId; event: EventId; baseline: string }
  sync_times: { plan: PlanId; user: UserId; at: number }
  files: { hash: FileHash; type: FileType; size: number; bytes: Uint8Array }
  plan_files: { plan: PlanId; hash: FileHash; unused_since: number | null }
  templates: {
    id: string
    committee: CommitteeId
    name: string
    created_by: UserId
    created_at: number
    shared: Generated<number>
    content: string
  }
  log: {
    row: Generated<number>
    before: number
    plan: PlanId
    seq: number
    body: Uint8Array | null
    author: UserId
    session: string | null
    at: number
    sum: number | null
  }
  heads: { plan: PlanId; seq: number; row: number }
  snapshots: { plan: PlanId; upto: number; state: Uint8Array; at: number; sum: number | null }
  client_ids: { plan: PlanId; client: number; user: UserId; at: number }
  versions: {
    plan: PlanId
    upto: number
    kind: string
    name: string | null
    author: UserId | null
    writers: string | null
    at: number
    state: Uint8Array | null
    sum: number | null
  }
  journal: {
    scope: string
    seq: number
    event: EventId
    author: UserId
    at: number
    body: string | null
    salt: string | null
    payload_hash: string
    hash: string
  }
}
