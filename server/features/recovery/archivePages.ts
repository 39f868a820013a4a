/** Turns a recovered committee into the rows of an archive. */
import type { FileContent, FileHash } from '#shared/plan/files/file.ts'
import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { RawEvent } from '#shared/record/events.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { ARCHIVED, type TablePage, type TableName } from '../../store/archive/archivedTables.ts'
import { rowChecksum } from '../../store/checksum.ts'
import { committeeScope, planScope } from '../../store/record/journal.ts'
import { RECOVERY_SESSION } from '../../store/text/updateLog.ts'
import type { Stamper } from './mergeRecords.ts'
import type { RecoveredMember } from './recoverPeople.ts'
import type { RecoveredPlan } from './recoverPlan.ts'

export type RecoveredCommittee = {
  committee: { id: CommitteeId; name: string }
  /** Stands in for authors whom no file names. */
  by: Stamper
  people: ReadonlyMap<UserId, RecoveredMember>
  programs: ReadonlyMap<UserId, string>
  plans: ReadonlyMap<PlanId, RecoveredPlan>
  files: ReadonlyMap<FileHash, FileContent>
  events: readonly RawEvent[]
}

const UNKNOWN_NAME = '—'
const ROWS_PER_PAGE = 500

/** Parsed like an archive's rows, which also fills in the columns that have a default. */
function* pagesOf(table: TableName, rows: readonly object[]): Generator<TablePage> {
  for (let start = 0; start < rows.length; start += ROWS_PER_PAGE)
    yield {
      table,
      rows: rows.slice(start, start + ROWS_PER_PAGE).map((row) => ARCHIVED[table].row.parse(row)),
    }
}

const journalRows = (scope: string, events: readonly RawEvent[]): object[] =>
  events.map(({ seq, id, author, at, body, salt, payloadHash, hash }) => ({
    scope,
    seq,
    event: id,
    author,
    at,
    body: body === null ? null : JSON.stringify(body),
    salt,
    payload_hash: payloadHash,
    hash,
  }))

function* planPages(plan: RecoveredPlan, all: RecoveredCommittee): Generator<TablePage> {
  const { id, row, summary, text, frozen } = plan
  const { author, at } = all.by
  yield* pagesOf('plans', [
    {
      id,
      committee: all.committee.id,
      stage: plan.stage,
      created_by: row?.createdBy ?? author,
      created_at: row?.createdAt ?? at,
      deleted_at: plan.isDeleted ? at : null,
      amends: plan.amends,
      summary: summary?.kind ?? null,
      summarises: summary && summary.plan !== id && all.plans.has(summary.plan) ? summary.plan : null,
    },
  ])
  const body = Buffer.from(text).toString('base64')
  const sum = rowChecksum([id, 1, author, RECOVERY_SESSION, at], text)
  yield* pagesOf('log', [{ plan: id, seq: 1, body, author, session: RECOVERY_SESSION, at, sum }])
  yield* pagesOf('journal', journalRows(planScope(id), plan.events))
  if (frozen !== null) {
    const seal = frozen.seal && JSON.stringify(frozen.seal)
    yield* pagesOf('frozen_texts', [{ plan: id, ...frozen, seq: 1, seal }])
  }
  const readers = [...new Set(plan.readers)].flatMap((user) => all.people.get(user) ?? [])
  const shared = readers.filter(({ role, isRemoved }) => !seesAllPlans(role) && !isRemoved)
  yield* pagesOf(
    'plan_shares',
    shared.map((person) => ({ plan: id, user: person.id })),
  )
  yield* pagesOf(
    'plan_files',
    plan.files.filter((hash) => all.files.has(hash)).map((hash) => ({ plan: id, hash })),
  )
}

export async function* archivePages(all: RecoveredCommittee): AsyncGenerator<TablePage> {
  const { committee, people, by } = all
  const plans = [...all.plans.values()]
  yield* pagesOf('committees', [{ id: committee.id, name: committee.name, created_at: by.at }])
  const users = new Set([by.author, ...people.keys()])
  for (const { row, events } of plans) {
    if (row !== undefined) users.add(row.createdBy)
    for (const { author } of events) users.add(author)
  }
  const nameOf = (id: UserId): string =>
    id === by.author ? 'Gongni' : (people.get(id)?.name ?? all.programs.get(id) ?? UNKNOWN_NAME)
  yield* pagesOf(
    'users',
    [...users].map((id) => ({ id, name: nameOf(id), created_at: by.at })),
  )
  yield* pagesOf(
    'members',
    [...people.values()].map(({ id, role, joinedAt, listed, guest, isRemoved }) => ({
      committee: committee.id,
      user: id,
      role,
      joined_at: joinedAt,
      listed_at: listed ? by.at : null,
      removed_at: isRemoved ? by.at : null,
      all_plans: 0,
      guest: Number(guest === true),
    })),
  )
  yield* pagesOf('journal', journalRows(committeeScope(committee.id), all.events))
  for (const plan of plans) yield* planPages(plan, all)
  for (const hash of new Set(plans.flatMap(({ files }) => files))) {
    const file = all.files.get(hash)
    if (file !== undefined) yield { table: 'files', rows: [{ hash, ...file, size: file.bytes.length }] }
  }
}
