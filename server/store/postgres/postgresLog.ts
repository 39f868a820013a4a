import { sql } from 'kysely'
import type { PlanId } from '#shared/plan/ids.ts'
import { prepare } from '../prepare.ts'
import type { Tables } from '../tables.ts'
import type { LogEntry } from '../text/textStore.ts'
import { type LogAppend, type LogColumn, UpdateLog } from '../text/updateLog.ts'

const COLUMNS = ['row', 'before', 'plan', 'seq', 'body', 'author', 'session', 'at', 'sum'] as const

/** Takes one array per column, so that a batch of any size is one round trip. */
const APPEND = `
  WITH appended AS (
    INSERT INTO log (${COLUMNS.join()}, exclusive)
    SELECT * FROM unnest($1::int8[], $2::int8[], $3::text[], $4::int8[], $5::bytea[], $6::text[], $7::text[],
      $8::int8[], $9::int8[], $10::bool[])
    RETURNING plan, seq, row)
  INSERT INTO heads SELECT DISTINCT ON (plan) * FROM appended ORDER BY plan, seq DESC
  ON CONFLICT (plan) DO UPDATE SET seq = excluded.seq, row = excluded.row`

const SINCE = `
  SELECT l.* FROM unnest($1::text[], $2::int8[]) p(plan, base), LATERAL (
    SELECT plan, seq, body AS update, at, exclusive FROM log WHERE plan = p.plan AND seq > p.base ORDER BY seq) l
  ORDER BY l.seq`

/** Positions are taken under a lock on the plan's row in `heads`. Row ids come from a sequence and may have gaps. */
export class PostgresLog extends UpdateLog {
  private readonly lockHeads = prepare(this.db, (plans: PlanId[]) =>
    this.query
      .selectFrom('heads')
      .select(['plan', 'seq', 'row'])
      .where(sql<boolean>`plan = any(${plans})`)
      .orderBy('plan')
      .forUpdate(),
  )

  async appendAll(batch: readonly LogAppend[], at: number): Promise<boolean> {
    const { rows: heads } = await this.lockHeads(batch.map(({ plan }) => plan))
    const { rows: ids } = await this.db.execute<{ id: number }>(
      "SELECT nextval('log_rows') AS id FROM generate_series(1, $1)",
      [batch.reduce((count, { rows }) => count + rows.length, 0)],
    )
    const known = new Map(heads.map((head) => [head.plan, head]))
    const numbered = await this.number(batch, at, known, () => Number(ids.shift()?.id))
    if (numbered === null) return false
    await this.db.execute(APPEND, [
      ...COLUMNS.map((column) => numbered.rows.map((row) => row[column])),
      batch.flatMap(({ rows }) => rows.map(({ exclusive = false }) => exclusive)),
    ])
    return true
  }

  async since(positions: readonly Omit<LogAppend, 'rows'>[]): Promise<Map<PlanId, LogEntry[]>> {
    const { rows } = await this.db.execute<LogEntry & { plan: PlanId }>(SINCE, [
      positions.map(({ plan }) => plan),
      positions.map(({ base }) => base),
    ])
    return Map.groupBy(rows, ({ plan }) => plan)
  }

  protected rangeReader<Column extends LogColumn>(column: Column) {
    const select = prepare(this.db, (plan: PlanId, after: number, upto: number) =>
      this.query
        .selectFrom('log')
        .select(sql.ref<Tables['log'][Column]>(column).as('value'))
        .where('plan', '=', plan)
        .where('seq', '>', after)
        .where('seq', '<=', upto)
        .orderBy('seq'),
    )
    return async (plan: PlanId, after: number, upto: number) =>
      (await select(plan, after, upto)).rows.map(({ value }) => value)
  }
}
