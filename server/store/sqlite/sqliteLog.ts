import { type Insertable, sql } from 'kysely'
import type { PlanId } from '#shared/plan/ids.ts'
import { prepare, prepareBulk } from '../prepare.ts'
import type { Tables } from '../tables.ts'
import type { LogEntry } from '../text/textStore.ts'
import { type LogAppend, type LogColumn, type Pointer, UpdateLog } from '../text/updateLog.ts'

/** Must match the partial index in 0010_heads.sql. */
const INDEX_INTERVAL = 64
const MAX_CACHED_HEADS = 10_000

/**
 * A full (plan, seq) index would dirty one page per plan in each commit. Instead, reads follow each plan's backward
 * links, and only every 64th row is indexed.
 */
export class SqliteLog extends UpdateLog {
  /** Committed heads, valid while `lastRow` is the table's last row, that is until someone else appends. */
  private cache = { lastRow: 0, heads: new Map<PlanId, Pointer>() }

  private readonly selectLastRow = prepare(this.db, () =>
    this.query.selectFrom('log').select(({ fn }) => fn.max<number | null>('row').as('row')),
  )

  private readonly insertRows = prepareBulk(this.db, (rows: Insertable<Tables['log']>[]) =>
    this.query.insertInto('log').values(rows),
  )

  private readonly upsertHeads = prepareBulk(this.db, (heads: Tables['heads'][]) =>
    this.query
      .insertInto('heads')
      .values(heads)
      .onConflict((conflict) =>
        conflict
          .column('plan')
          .doUpdateSet((eb) => ({ seq: eb.ref('excluded.seq'), row: eb.ref('excluded.row') })),
      ),
  )

  private readonly nextIndexed = prepare(this.db, (plan: PlanId, seq: number) =>
    this.query
      .selectFrom('log')
      .select(['seq', 'row'])
      .where('plan', '=', plan)
      .where('seq', '>=', seq)
      // A partial index matches literals only.
      .where(sql<boolean>`seq % ${sql.lit(INDEX_INTERVAL)} = 0`)
      .orderBy('seq')
      .limit(sql.lit(1)),
  )

  async appendAll(batch: readonly LogAppend[], at: number): Promise<boolean> {
    let lastRow = (await this.selectLastRow()).rows[0]?.row ?? 0
    if (this.cache.lastRow !== lastRow || this.cache.heads.size > MAX_CACHED_HEADS)
      this.cache = { lastRow, heads: new Map() }
    const { cache } = this
    const numbered = await this.number(batch, at, cache.heads, () => (lastRow += 1))
    if (numbered === null) return false
    await this.insertRows(numbered.rows)
    await this.upsertHeads(numbered.heads)
    this.db.afterCommit(() => {
      cache.lastRow = lastRow
      for (const head of numbered.heads) cache.heads.set(head.plan, head)
    })
    return true
  }

  /** A data folder has only one relay. */
  since(): Promise<Map<PlanId, LogEntry[]>> {
    return Promise.resolve(new Map())
  }

  /** Reads one column over a range by walking back from the next indexed row, or from the head. */
  protected rangeReader<Column extends LogColumn>(column: Column) {
    const walk = prepare(this.db, (plan: PlanId, seq: number, row: number, after: number, upto: number) =>
      this.query
        .withRecursive('back(seq, row)', (query) =>
          query
            .selectNoFrom((eb) => [
              eb.cast<number>(eb.val(seq), 'bigint').as('seq'),
              eb.cast<number>(eb.val(row), 'bigint').as('row'),
            ])
            .unionAll(
              query
                .selectFrom('back as b')
                .innerJoin('log as l', 'l.row', 'b.row')
                .select([sql<number>`b.seq - 1`.as('seq'), 'l.before as row'])
                .where(sql`b.seq - 1`, '>', after),
            ),
        )
        .selectFrom('back as b')
        .innerJoin('log as l', (on) => on.onRef('l.row', '=', 'b.row').onRef('l.seq', '=', 'b.seq'))
        .select(sql.ref<Tables['log'][Column]>(column).as('value'))
        .where('l.plan', '=', plan)
        .where('b.seq', '>', after)
        .where('b.seq', '<=', upto)
        .orderBy('b.seq'),
    )
    return async (plan: PlanId, after: number, upto: number) => {
      const from = (await this.nextIndexed(plan, upto)).rows[0] ?? (await this.readHead(plan))
      return (await walk(plan, from.seq, from.row, after, upto)).rows.map(({ value }) => value)
    }
  }
}
