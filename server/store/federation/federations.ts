import type { CommitteeId } from '#shared/plan/ids.ts'
import type { Category } from '#shared/record/category.ts'
import { Repository } from '../repository.ts'

type Deadline = { year: number; category: Category; date: string }

type Named = { id: CommitteeId; name: string }

/** Which committees are federations, and which report to them. */
export class Federations extends Repository {
  /** Idempotent. */
  async add(committee: CommitteeId): Promise<void> {
    await this.query
      .insertInto('federations')
      .values({ committee })
      .onConflict((conflict) => conflict.doNothing())
      .execute()
  }

  async has(committee: CommitteeId): Promise<boolean> {
    const rows = await this.query
      .selectFrom('federations')
      .selectAll()
      .where('committee', '=', committee)
      .execute()
    return rows.length > 0
  }

  async parentOf(committee: CommitteeId): Promise<Named | null> {
    const row = await this.query
      .selectFrom('affiliations as a')
      .innerJoin('committees as c', 'c.id', 'a.federation')
      .select(['c.id', 'c.name'])
      .where('a.committee', '=', committee)
      .executeTakeFirst()
    return row ?? null
  }

  /** In order of joining. */
  affiliates(federation: CommitteeId): Promise<Named[]> {
    return this.query
      .selectFrom('affiliations as a')
      .innerJoin('committees as c', 'c.id', 'a.committee')
      .select(['c.id', 'c.name'])
      .where('a.federation', '=', federation)
      .orderBy('a.joined_at')
      .orderBy('c.name')
      .execute()
  }

  /** Soonest first. */
  deadlines(federation: CommitteeId): Promise<Deadline[]> {
    return this.query
      .selectFrom('federation_deadlines')
      .select(['year', 'category', 'date'])
      .where('federation', '=', federation)
      .orderBy('date')
      .orderBy('category')
      .execute()
  }

  /** A null date removes the deadline. */
  async setDeadline(
    federation: CommitteeId,
    { year, category, date }: Omit<Deadline, 'date'> & { date: string | null },
  ): Promise<void> {
    await this.query
      .deleteFrom('federation_deadlines')
      .where('federation', '=', federation)
      .where('year', '=', year)
      .where('category', '=', category)
      .execute()
    if (date !== null)
      await this.query
        .insertInto('federation_deadlines')
        .values({ federation, year, category, date })
        .execute()
  }

  async join(committee: CommitteeId, federation: CommitteeId, at: number): Promise<void> {
    await this.query.insertInto('affiliations').values({ committee, federation, joined_at: at }).execute()
  }

  /** Also deletes the committee's submissions, so that its next federation does not inherit them. */
  async leave(committee: CommitteeId): Promise<void> {
    await this.query.deleteFrom('affiliations').where('committee', '=', committee).execute()
  }
}
