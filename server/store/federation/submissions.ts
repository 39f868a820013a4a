import type { Selectable } from 'kysely'
import { z } from 'zod'
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { Repository } from '../repository.ts'
import { randomId } from '../secrets.ts'
import type { Tables } from '../tables.ts'

export type Submission = Selectable<Tables['submissions']>

export const returnOf = ({ returned_at: at, return_comment: comment }: Submission) =>
  at === null ? null : { at, comment: comment ?? '' }

export const includedWorkOf = (submission: Submission | null): Set<string> =>
  new Set(submission === null ? [] : z.array(z.string()).parse(JSON.parse(submission.included_work)))

/** Adopted documents that committees have handed in (报送) to their federation. */
export class Submissions extends Repository {
  /** Submitting again changes only the year, unless the document was returned. */
  async add(submission: Pick<Submission, 'plan' | 'committee' | 'year' | 'at'>): Promise<void> {
    await this.query
      .insertInto('submissions')
      .values({ id: randomId(), ...submission })
      .onConflict((conflict) => conflict.column('plan').doUpdateSet({ year: submission.year }))
      .execute()
    await this.query
      .updateTable('submissions')
      .set({ at: submission.at, returned_at: null, return_comment: null })
      .where('plan', '=', submission.plan)
      .where('returned_at', 'is not', null)
      .execute()
  }

  async includeWork(plan: PlanId, consents: readonly string[]): Promise<void> {
    await this.query
      .updateTable('submissions')
      .set({ included_work: JSON.stringify(consents) })
      .where('plan', '=', plan)
      .execute()
  }

  /** Null takes the return back. */
  async setReturned(id: string, returned: { at: number; comment: string } | null): Promise<void> {
    await this.query
      .updateTable('submissions')
      .set({ returned_at: returned?.at ?? null, return_comment: returned?.comment ?? null })
      .where('id', '=', id)
      .execute()
  }

  ofCommittee(committee: CommitteeId): Promise<Submission[]> {
    return this.query.selectFrom('submissions').selectAll().where('committee', '=', committee).execute()
  }

  async remove(plan: PlanId): Promise<void> {
    await this.query.deleteFrom('submissions').where('plan', '=', plan).execute()
  }

  async ofPlan(plan: PlanId): Promise<Submission | null> {
    return (
      (await this.query.selectFrom('submissions').selectAll().where('plan', '=', plan).executeTakeFirst()) ??
      null
    )
  }

  async find(federation: CommitteeId, id: string): Promise<Submission | null> {
    return (await this.receivedBy(federation).where('s.id', '=', id).executeTakeFirst()) ?? null
  }

  /** Oldest first. */
  list(federation: CommitteeId): Promise<Submission[]> {
    return this.receivedBy(federation).orderBy('s.at').orderBy('s.id').execute()
  }

  private receivedBy(federation: CommitteeId) {
    return this.query
      .selectFrom('submissions as s')
      .innerJoin('affiliations as a', 'a.committee', 's.committee')
      .selectAll('s')
      .where('a.federation', '=', federation)
  }
}
