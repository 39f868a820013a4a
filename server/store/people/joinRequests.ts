import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { MAX_WAITING_REQUESTS } from '#shared/plan/validation/limits.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'
import type { Tables } from '../tables.ts'

export type JoinRequest = Tables['join_requests']

/** Requests to be let in (RULES H11). */
export class JoinRequests extends Repository {
  async add(
    token: string,
    request: Omit<JoinRequest, 'id' | 'hash' | 'decided_by' | 'member'>,
  ): Promise<void> {
    const expired = this.query
      .selectFrom('join_requests')
      .select('id')
      .where('committee', '=', request.committee)
      .where('expires', '<=', request.created_at)
    // The latest may only seem expired, under a clock that is ahead (RULES O6).
    await this.query
      .deleteFrom('join_requests')
      .where('id', 'in', expired)
      .where('id', 'not in', expired.orderBy('expires', 'desc').limit(MAX_WAITING_REQUESTS))
      .execute()
    await this.query
      .insertInto('join_requests')
      .values({ ...request, id: randomId(), hash: hashSecret(token) })
      .execute()
  }

  /** Oldest first. */
  waiting(committee: CommitteeId, at: number): Promise<JoinRequest[]> {
    return this.unexpired(at)
      .where('committee', '=', committee)
      .where('decided_by', 'is', null)
      .orderBy('created_at')
      .orderBy('name')
      .execute()
  }

  async find(token: string, at: number): Promise<JoinRequest | null> {
    return (await this.unexpired(at).where('hash', '=', hashSecret(token)).executeTakeFirst()) ?? null
  }

  /** A null `member` declines it. */
  async decide(id: string, decision: Pick<JoinRequest, 'decided_by' | 'member' | 'expires'>): Promise<void> {
    await this.query.updateTable('join_requests').set(decision).where('id', '=', id).execute()
  }

  async remove(token: string): Promise<void> {
    await this.query.deleteFrom('join_requests').where('hash', '=', hashSecret(token)).execute()
  }

  async removeOfCommittee(committee: CommitteeId): Promise<void> {
    await this.query.deleteFrom('join_requests').where('committee', '=', committee).execute()
  }

  /** Removes the decided and the expired requests under this name. */
  async removeSettled(committee: CommitteeId, name: string, at: number): Promise<void> {
    await this.query
      .deleteFrom('join_requests')
      .where('committee', '=', committee)
      .where('name', '=', name)
      .where((eb) => eb('decided_by', 'is not', null).or('expires', '<=', at))
      .execute()
  }

  /** Turns the unused approvals for or by this user into refusals. */
  async cancelApprovals(user: UserId): Promise<void> {
    await this.query
      .updateTable('join_requests')
      .set({ member: null })
      .where((eb) => eb.or({ member: user, decided_by: user }))
      .execute()
  }

  /** The same for those that the user gave. */
  async cancelApprovalsBy(user: UserId): Promise<void> {
    await this.query
      .updateTable('join_requests')
      .set({ member: null })
      .where('decided_by', '=', user)
      .execute()
  }

  private unexpired(at: number) {
    return this.query.selectFrom('join_requests').selectAll().where('expires', '>', at)
  }
}
