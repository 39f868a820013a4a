import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { prepareBulk } from '../prepare.ts'
import { Repository } from '../repository.ts'
import type { Tables } from '../tables.ts'

/** Which plans are shared with whom: one by one, or all of them. */
export class Shares extends Repository {
  private readonly insert = prepareBulk(this.db, (rows: Tables['plan_shares'][]) =>
    this.query
      .insertInto('plan_shares')
      .values(rows)
      .onConflict((conflict) => conflict.doNothing()),
  )

  /** Idempotent. */
  add(plan: PlanId, users: readonly UserId[]): Promise<void> {
    return this.insert(users.map((user) => ({ plan, user })))
  }

  async remove(plan: PlanId, users: readonly UserId[]): Promise<void> {
    for (const user of users)
      await this.query.deleteFrom('plan_shares').where('plan', '=', plan).where('user', '=', user).execute()
  }

  async removeUser(user: UserId): Promise<void> {
    await this.query.deleteFrom('plan_shares').where('user', '=', user).execute()
  }

  async usersOf(plan: PlanId): Promise<UserId[]> {
    const rows = await this.query.selectFrom('plan_shares').select('user').where('plan', '=', plan).execute()
    return rows.map(({ user }) => user)
  }

  async plansOf(user: UserId): Promise<PlanId[]> {
    const rows = await this.query.selectFrom('plan_shares').select('plan').where('user', '=', user).execute()
    return rows.map(({ plan }) => plan)
  }

  async setAllPlans(committee: CommitteeId, user: UserId, allPlans: boolean): Promise<void> {
    await this.query
      .updateTable('members')
      .set({ all_plans: Number(allPlans) })
      .where('committee', '=', committee)
      .where('user', '=', user)
      .execute()
  }

  async usersWithAllPlans(committee: CommitteeId): Promise<UserId[]> {
    const rows = await this.query
      .selectFrom('members')
      .select('user')
      .where('committee', '=', committee)
      .where('all_plans', '=', 1)
      .where('removed_at', 'is', null)
      .execute()
    return rows.map(({ user }) => user)
  }
}
