import type { EventId, PlanId } from '#shared/plan/ids.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { Repository } from '../repository.ts'

/** The baseline of each plan's latest closing. */
export class ClosedYears extends Repository {
  async save(event: EventId, baseline: Baseline): Promise<void> {
    const row = { event, baseline: JSON.stringify(baseline) }
    await this.query
      .insertInto('closed_years')
      .values({ plan: baseline.root, ...row })
      .onConflict((conflict) => conflict.column('plan').doUpdateSet(row))
      .execute()
  }

  async find(plan: PlanId, event: EventId): Promise<Baseline | null> {
    const row = await this.query
      .selectFrom('closed_years')
      .select('baseline')
      .where('plan', '=', plan)
      .where('event', '=', event)
      .executeTakeFirst()
    return row === undefined ? null : Baseline.parse(JSON.parse(row.baseline))
  }
}
