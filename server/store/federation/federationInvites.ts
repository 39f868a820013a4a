import { type CommitteeId, InviteId } from '#shared/plan/ids.ts'
import type { LinkEndReason } from '#shared/plan/validation/refusals.ts'
import type { InviteRow } from '#shared/wire/api.ts'
import { linkEndReason } from '../people/invites.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'

/** Links with which committees join a federation. */
export class FederationInvites extends Repository {
  async create(
    federation: CommitteeId,
    expires: number,
    maxUses: number,
  ): Promise<{ id: InviteId; token: string }> {
    const [id, token] = [InviteId.parse(randomId()), randomId()]
    await this.query
      .insertInto('federation_invites')
      .values({ id, hash: hashSecret(token), federation, expires, uses: 0, max_uses: maxUses })
      .execute()
    return { id, token }
  }

  /** Those that can still be used. */
  list(
    federation: CommitteeId,
    at: number,
  ): Promise<Pick<InviteRow, 'id' | 'expires' | 'uses' | 'maxUses'>[]> {
    return this.query
      .selectFrom('federation_invites')
      .select(['id', 'expires', 'uses', 'max_uses as maxUses'])
      .where('federation', '=', federation)
      .where('revoked_at', 'is', null)
      .where('expires', '>', at)
      .whereRef('uses', '<', 'max_uses')
      .orderBy('expires', 'desc')
      .execute()
  }

  async find(
    token: string,
    at: number,
  ): Promise<{ id: InviteId; federation: CommitteeId } | LinkEndReason | null> {
    const row = await this.query
      .selectFrom('federation_invites')
      .selectAll()
      .where('hash', '=', hashSecret(token))
      .executeTakeFirst()
    return row === undefined ? null : (linkEndReason(row, at) ?? { id: row.id, federation: row.federation })
  }

  /** False if no use is left. Atomic, because committees that join at once hold different locks. */
  async countUse(id: InviteId): Promise<boolean> {
    const { numUpdatedRows } = await this.query
      .updateTable('federation_invites')
      .set((eb) => ({ uses: eb('uses', '+', 1) }))
      .where('id', '=', id)
      .whereRef('uses', '<', 'max_uses')
      .executeTakeFirstOrThrow()
    return numUpdatedRows === 1n
  }

  /** False if the federation has no such link. */
  async revoke(federation: CommitteeId, id: InviteId, at: number): Promise<boolean> {
    const { numUpdatedRows } = await this.query
      .updateTable('federation_invites')
      .set({ revoked_at: at })
      .where('id', '=', id)
      .where('federation', '=', federation)
      .executeTakeFirstOrThrow()
    return numUpdatedRows === 1n
  }
}
