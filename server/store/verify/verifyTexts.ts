import { type Kysely, sql } from 'kysely'
import { PlanId } from '#shared/plan/ids.ts'
import type { Database } from '../database.ts'
import type { Tables } from '../tables.ts'
import { isStall } from './machineFault.ts'
import { PlanRows, PlanVerifier } from './planVerifier.ts'
import type { Corruption } from './types.ts'

type LogIndex = { log_index: { plan: PlanId; seq: number; row: number } }

async function readPlanRows(query: Kysely<Tables & LogIndex>, plan: PlanId): Promise<PlanRows> {
  const rowsIn = (table: 'snapshots' | 'versions' | 'heads' | 'client_ids') =>
    query.selectFrom(table).selectAll().where('plan', '=', plan)
  const row = await query.selectFrom('plans').select('amends').where('id', '=', plan).executeTakeFirst()
  return PlanRows.parse({
    isAmendment: Boolean(row?.amends),
    log: await query
      .selectFrom('log_index as i')
      .innerJoin('log as l', 'l.row', 'i.row')
      .selectAll('l')
      .where('i.plan', '=', plan)
      .orderBy('i.seq')
      .execute(),
    snapshots: await rowsIn('snapshots').orderBy('upto').execute(),
    versions: await rowsIn('versions').orderBy('upto').execute(),
    head: await rowsIn('heads').executeTakeFirst(),
    clients: await rowsIn('client_ids').orderBy('client').execute(),
    inherited: await query
      .selectFrom('client_ids')
      .innerJoin('plans', 'amends', 'plan')
      .select(['client', 'user'])
      .where('id', '=', plan)
      // Emptying the trash removes an amendment's client ids with its text.
      .where('purged_at', 'is', null)
      .execute(),
  })
}

/** Starts again after a stall, as when a laptop's lid was closed during the check. */
function verifyPlan(plan: PlanId, rows: PlanRows, retries = 2): Corruption | null {
  try {
    return new PlanVerifier(plan).verify(rows)
  } catch (cause) {
    if (retries === 0 || !isStall(cause)) throw cause
    return verifyPlan(plan, rows, retries - 1)
  }
}

/** SQLite's row ids are consecutive across all plans, so a gap is a deleted row. */
async function findGap({ query }: Database): Promise<Corruption | null> {
  const numbered = query
    .selectFrom('log')
    .select(['row', sql<number>`row_number() over (order by "row")`.as('nth')])
  const gap = await query
    .selectFrom(numbered.as('numbered'))
    .select('nth')
    .whereRef('row', '<>', 'nth')
    .limit(1)
    .executeTakeFirst()
  return gap === undefined ? null : { table: 'log', row: `row ${gap.nth}`, why: 'the row is missing' }
}

/** Checks every plan's text. Runs in a read transaction, whose end drops the temporary table. */
export async function verifyTexts(db: Database): Promise<Corruption | null> {
  const query = db.query.withTables<LogIndex>()
  // The log's own links are under test, so its rows are found through a separate index.
  await query.schema
    .createTable('log_index')
    .temporary()
    .as(query.selectFrom('log').select(['plan', 'seq', 'row']))
    .execute()
  await query.schema.createIndex('log_index_plan').on('log_index').columns(['plan', 'seq']).execute()

  const plans = query.selectFrom('plans').select('id as plan')
  const existing = new Set((await plans.execute()).map(({ plan }) => plan))
  const tables = ['log_index', 'heads', 'snapshots', 'versions', 'client_ids'] as const
  const referenced = plans.union(tables.map((table) => query.selectFrom(table).select('plan')))
  for (const { plan } of await referenced.orderBy('plan').execute()) {
    if (!PlanId.safeParse(plan).success || !existing.has(plan))
      return { table: 'plans', row: `id ${plan}`, why: 'there is no such plan' }
    const corruption = verifyPlan(plan, await readPlanRows(query, plan))
    if (corruption !== null) return corruption
  }
  return db.engine === 'sqlite' ? findGap(db) : null
}
