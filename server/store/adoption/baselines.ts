import type { EventId, PlanId } from '#shared/plan/ids.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { Repository } from '../repository.ts'

/** The baseline of each adopted version, and that of each year's latest closing. */
export class Baselines extends Repository {
  async save(baseline: Baseline): Promise<void> {
    const row = { baseline: JSON.stringify(baseline) }
    await this.query
      .insertInto('baselines')
      .values({ plan: baseline.current, ...row })
      .onConflict((conflict) => conflict.column('plan').doUpdateSet(row))
      .execute()
  }

  async find(version: PlanId): Promise<Baseline | null> {
    const row = await this.query
      .selectFrom('baselines')
      .select('baseline')
      .where('plan', '=', version)
      .executeTakeFirst()
    return row === undefined ? null : Baseline.parse(JSON.parse(row.baseline))
  }

  /** The adopted versions that have no baseline. A summary needs none. */
  async missing(): Promise<PlanId[]> {
    const rows = await this.query
      .selectFrom('plans')
      .leftJoin('baselines', 'baselines.plan', 'plans.id')
      .select('plans.id')
      .where('plans.stage', 'in', ['adopted', 'in-force', 'closed'])
      .where('plans.summary', 'is', null)
      .where('plans.deleted_at', 'is', null)
      .where('baselines.plan', 'is', null)
      .execute()
    return rows.map(({ id }) => id)
  }

  async saveClosed(event: EventId, baseline: Baseline): Promise<void> {
    const row = { event, baseline: JSON.stringify(baseline) }
    await this.query
      .insertInto('closed_years')
      .values({ plan: baseline.root, ...row })
      .onConflict((conflict) => conflict.column('plan').doUpdateSet(row))
      .execute()
  }

  /** Unparsed, because it may have an old form. Null if this closing stored none. */
  async findClosed(plan: PlanId, event: EventId): Promise<unknown> {
    const row = await this.query
      .selectFrom('closed_years')
      .select('baseline')
      .where('plan', '=', plan)
      .where('event', '=', event)
      .executeTakeFirst()
    return JSON.parse(row?.baseline ?? 'null')
  }
}
