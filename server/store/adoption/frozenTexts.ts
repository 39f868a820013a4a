import type { EventId, PlanId } from '#shared/plan/ids.ts'
import { Seal } from '#shared/record/adoption/seal.ts'
import type { FrozenCopy } from '#shared/wire/adoption.ts'
import { Repository } from '../repository.ts'

/** The text of every round, and the seal of the round that adopted it. A seal only gains signatures. */
export class FrozenTexts extends Repository {
  async add(plan: PlanId, copy: FrozenCopy): Promise<void> {
    await this.query
      .insertInto('frozen_texts')
      .values({ plan, ...copy })
      .execute()
  }

  async find(plan: PlanId, round: EventId): Promise<FrozenCopy | null> {
    const row = await this.query
      .selectFrom('frozen_texts')
      .select(['round', 'seq', 'canonical'])
      .where('plan', '=', plan)
      .where('round', '=', round)
      .executeTakeFirst()
    return row ?? null
  }

  async setSeal(seal: Seal): Promise<void> {
    await this.query
      .updateTable('frozen_texts')
      .set({ seal: JSON.stringify(seal) })
      .where('plan', '=', seal.plan)
      .where('round', '=', seal.round)
      .execute()
  }

  /** Null unless the plan was adopted. */
  async sealOf(plan: PlanId): Promise<Seal | null> {
    const row = await this.query
      .selectFrom('frozen_texts')
      .select('seal')
      .where('plan', '=', plan)
      .where('seal', 'is not', null)
      .executeTakeFirst()
    return Seal.nullable().parse(JSON.parse(row?.seal ?? 'null'))
  }
}
