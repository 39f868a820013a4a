import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { Mutex } from '../../lib/mutex.ts'
import { prepareBulk } from '../prepare.ts'
import { Repository } from '../repository.ts'
import type { Tables } from '../tables.ts'

/** When each person was last connected to a plan. Buffered, so that connecting costs no disk write. */
export class SyncTimes extends Repository {
  private readonly pending = new Map<string, Tables['sync_times']>()
  private readonly flushing = new Mutex()

  private readonly upsert = prepareBulk(this.db, (rows: Tables['sync_times'][]) =>
    this.query
      .insertInto('sync_times')
      .values(rows)
      .onConflict((conflict) =>
        conflict
          .columns(['plan', 'user'])
          .doUpdateSet((eb) => ({ at: eb.ref('excluded.at') }))
          .whereRef('sync_times.at', '<', 'excluded.at'),
      ),
  )

  touch(plan: PlanId, user: UserId, at: number): void {
    this.pending.set(`${plan} ${user}`, { plan, user, at })
  }

  async of(plan: PlanId): Promise<Map<UserId, number>> {
    const pending = [...this.pending.values()].filter((row) => row.plan === plan)
    const stored = await this.query.selectFrom('sync_times').selectAll().where('plan', '=', plan).execute()
    return new Map([...stored, ...pending].map(({ user, at }) => [user, at]))
  }

  /** One at a time: overlapping flushes would each hold a connection while waiting for the same rows. */
  flush(): Promise<void> {
    return this.flushing.run(() => this.writePending())
  }

  private async writePending(): Promise<void> {
    // Sorted, so that two relays lock rows in the same order.
    const batch = [...this.pending].toSorted(([a], [b]) => (a < b ? -1 : 1))
    if (batch.length === 0) return
    await this.db.transaction(() => this.upsert(batch.map(([, row]) => row)), { plans: [] })
    for (const [key, row] of batch) if (this.pending.get(key) === row) this.pending.delete(key)
  }
}
