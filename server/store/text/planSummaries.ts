import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { Period } from '#shared/plan/plan.ts'
import { Repository } from '../repository.ts'

/** Raise it when the reader finds other titles or periods, so that stored summaries are made again. */
const VERSION = 1

/** What lists show of a plan's text. */
const PlanSummary = z.object({ title: z.string().nullable(), period: Period, isEmpty: z.boolean() })
export type PlanSummary = z.infer<typeof PlanSummary>

const Stored = PlanSummary.extend({ version: z.literal(VERSION) })

/** A cache that outlives a restart, because a summary costs reading the whole text. */
export class PlanSummaries extends Repository {
  /** Null unless there is one of this log position or a later one. */
  async find(plan: PlanId, seq: number): Promise<PlanSummary | null> {
    const row = await this.query
      .selectFrom('plan_summaries')
      .select('summary')
      .where('plan', '=', plan)
      .where('seq', '>=', seq)
      .executeTakeFirst()
    return row === undefined ? null : (Stored.safeParse(JSON.parse(row.summary)).data ?? null)
  }

  async save(plan: PlanId, seq: number, value: PlanSummary): Promise<void> {
    const summary = JSON.stringify({ version: VERSION, ...value })
    const upsert = this.query
      .insertInto('plan_summaries')
      .values({ plan, seq, summary })
      .onConflict((conflict) => conflict.column('plan').doUpdateSet({ seq, summary }))
    await this.db.transaction(() => upsert.execute(), { plans: [] })
  }
}
