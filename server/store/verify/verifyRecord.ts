import type { CommitteeId } from '#shared/plan/ids.ts'
import { StampedPlanEvent } from '#shared/record/events.ts'
import { replay } from '#shared/record/reduce.ts'
import { reduceRoster } from '#shared/record/roster.ts'
import type { Database } from '../database.ts'
import { committeeScope, JournalStore, planScope } from '../record/journal.ts'
import type { Corruption } from './types.ts'
import { verifyAdoption } from './verifyAdoption.ts'

/** Compares the member rows with the committee's journal. */
async function verifyMembers(
  { query }: Database,
  journal: JournalStore,
  committee: CommitteeId,
): Promise<Corruption | null> {
  const roster = reduceRoster(await journal.all(committeeScope(committee)))
  const rows = await query
    .selectFrom('members')
    .leftJoin('users', 'id', 'user')
    .select(['user', 'name', 'role', 'removed_at'])
    .where('committee', '=', committee)
    .execute()
  const members = new Map(rows.map((row) => [row.user, row]))
  for (const { id, name, role, removed } of roster.values()) {
    const row = members.get(id)
    if (row === undefined) return { table: 'members', row: `user ${id}`, why: 'the row is missing' }
    if (row.role !== role || (row.removed_at !== null) !== removed)
      return { table: 'members', row: `user ${id}`, why: 'the record tells another role' }
    if (row.name !== name) return { table: 'users', row: `id ${id}`, why: 'the record tells another name' }
  }
  return null
}

/** Compares each plan's stage, frozen texts and seal with its journal. */
async function verifyPlans(db: Database, journal: JournalStore): Promise<Corruption | null> {
  for (const { id, committee, stage, amends } of await db.query
    .selectFrom('plans')
    .select(['id', 'committee', 'stage', 'amends'])
    .orderBy('id')
    .execute()) {
    const events = StampedPlanEvent.array().parse(await journal.outlines(planScope(id)))
    if (stage !== replay(events).stage)
      return { table: 'plans', row: `id ${id}`, why: 'the record tells another stage' }
    const corruption = await verifyAdoption(db, { id, committee, amends, events })
    if (corruption !== null) return corruption
  }
  return null
}

/** Checks every hash chain, then the rows that are derived from the journals. */
export async function verifyRecord(db: Database): Promise<Corruption | null> {
  const journal = new JournalStore(db)
  const scopes = await db.query.selectFrom('journal').select('scope').distinct().orderBy('scope').execute()
  for (const { scope } of scopes) {
    const seq = await journal.firstBroken(scope)
    if (seq !== null)
      return { table: 'journal', row: `${scope}, seq ${seq}`, why: 'the chain of hashes breaks' }
  }
  for (const { id } of await db.query.selectFrom('committees').select('id').execute()) {
    const corruption = await verifyMembers(db, journal, id)
    if (corruption !== null) return corruption
  }
  return verifyPlans(db, journal)
}
