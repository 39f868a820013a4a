import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { type CommitteeId, InviteId, type PlanId, UserId } from '#shared/plan/ids.ts'
import type { LinkEndReason } from '#shared/plan/validation/refusals.ts'
import { Role } from '#shared/record/roles.ts'
import type { InviteRow } from '#shared/wire/api.ts'
import { Repository } from '../repository.ts'
import { hashSecret, randomId } from '../secrets.ts'
import type { Session } from './sessions.ts'

type NewInvite = Pick<InviteRow, 'role' | 'plan' | 'maxUses'> & { days: number }

/** A consultation's link. Its secret is derived from its id, so that it can be shown again. */
type ConsultationLink = { id: InviteId; token: string; plan: PlanId; expires: number; maxUses: number }

type NewLink = Omit<ConsultationLink, 'plan'> & Pick<InviteRow, 'role' | 'plan'> & { consultation?: 1 }
type Creator = Pick<Session, 'committee' | 'user'>

/** An invitation that is neither expired nor revoked. */
export type Invite = Pick<InviteRow, 'id' | 'role' | 'plan' | 'allPlans' | 'maxUses'> & {
  committee: CommitteeId
  consultation: boolean
  /** It admits nobody else at once. Its holders can ask the chair. */
  isFull: boolean
}

type LinkTerms = { revoked_at: number | null; expires: number; uses: number; max_uses: number }

export function linkEndReason(link: LinkTerms, at: number): LinkEndReason | null {
  if (link.revoked_at !== null) return 'revoked'
  if (link.expires <= at) return 'expired'
  return link.uses >= link.max_uses ? 'full' : null
}

/** Invitation links, each with a role, an expiry and a use limit (RULES H1, H2). */
export class Invites extends Repository {
  async create(
    by: Pick<Session, 'committee' | 'user' | 'name'>,
    { role, plan, days, maxUses }: NewInvite,
    at: number,
  ): Promise<{ invite: InviteRow; token: string }> {
    const token = randomId()
    const terms = { id: InviteId.parse(randomId()), role, plan, expires: at + days * DAY_MS }
    await this.insert(by, { ...terms, token, maxUses }, at)
    return {
      invite: { ...terms, allPlans: false, createdBy: by.name, createdAt: at, uses: 0, maxUses },
      token,
    }
  }

  createForConsultation(by: Creator, link: ConsultationLink, at: number): Promise<void> {
    return this.insert(by, { ...link, role: 'delegate', consultation: 1 }, at)
  }

  /** The running consultation's link, unless it was revoked or used up. */
  async ofConsultation(plan: PlanId): Promise<InviteId | null> {
    const row = await this.query
      .selectFrom('invites')
      .select('id')
      .where((eb) => eb.and({ plan, consultation: 1 }))
      .where('revoked_at', 'is', null)
      .whereRef('uses', '<', 'max_uses')
      .executeTakeFirst()
    return row?.id ?? null
  }

  /** Moves the expiry of a plan's consultation links, or ends them for good. */
  async updateForConsultation(
    plan: PlanId,
    terms: { expires: number } | { revoked_at: number },
  ): Promise<void> {
    await this.query
      .updateTable('invites')
      .set(terms)
      .where((eb) => eb.and({ plan, consultation: 1 }))
      .where('revoked_at', 'is', null)
      .execute()
  }

  /** An author for the operator's invitations. Like an API token's user, it is not a member. */
  async createAuthor(name: string, at: number): Promise<{ user: UserId; name: string }> {
    const user = UserId.parse(randomId())
    await this.query.insertInto('users').values({ id: user, name, created_at: at }).execute()
    return { user, name }
  }

  /** Invitations that were not revoked, newest first. */
  async list(committee: CommitteeId): Promise<InviteRow[]> {
    return (await this.listWithRevoked(committee)).filter(({ revokedAt }) => revokedAt === undefined)
  }

  async listWithRevoked(committee: CommitteeId): Promise<(InviteRow & { revokedAt?: number })[]> {
    const rows = await this.query
      .selectFrom('invites as i')
      .innerJoin('users as u', 'u.id', 'i.created_by')
      .select(['i.id', 'role', 'plan', 'u.name as createdBy', 'i.created_at as createdAt'])
      .select(['expires', 'uses', 'max_uses as maxUses', 'all_plans', 'consultation', 'revoked_at'])
      .where('committee', '=', committee)
      .orderBy('i.created_at', 'desc')
      .orderBy('i.id')
      .execute()
    return rows.map(({ all_plans, consultation, revoked_at, ...row }) => ({
      ...row,
      allPlans: all_plans === 1,
      ...(consultation === 1 && { consultation: true as const }),
      ...(revoked_at !== null && { revokedAt: revoked_at }),
    }))
  }

  /** The invitation with this secret, the reason why it has ended, or null if it is unknown. */
  async find(token: string, at: number): Promise<Invite | LinkEndReason | null> {
    const row = await this.query
      .selectFrom('invites')
      .selectAll()
      .where('hash', '=', hashSecret(token))
      .executeTakeFirst()
    if (row === undefined) return null
    const reason = linkEndReason(row, at)
    if (reason !== null && reason !== 'full') return reason
    return {
      id: row.id,
      committee: row.committee,
      role: Role.parse(row.role),
      plan: row.plan,
      allPlans: row.all_plans === 1,
      maxUses: row.max_uses,
      consultation: row.consultation === 1,
      isFull: reason === 'full',
    }
  }

  async countUse(id: InviteId): Promise<void> {
    await this.query
      .updateTable('invites')
      .set((eb) => ({ uses: eb('uses', '+', 1) }))
      .where('id', '=', id)
      .execute()
  }

  /** Takes the free places of the invitations made until `madeBy`, so that their holders must ask the chair. */
  async fill(committee: CommitteeId, madeBy: number): Promise<void> {
    await this.query
      .updateTable('invites')
      .set((eb) => ({ max_uses: eb.ref('uses') }))
      .where('committee', '=', committee)
      .where('created_at', '<=', madeBy)
      .execute()
  }

  /** Returns false if the committee has no such invitation or it is already revoked. */
  async revoke(committee: CommitteeId, id: InviteId, at: number): Promise<boolean> {
    const { numUpdatedRows } = await this.query
      .updateTable('invites')
      .set({ revoked_at: at })
      .where('id', '=', id)
      .where('committee', '=', committee)
      .where('revoked_at', 'is', null)
      .executeTakeFirstOrThrow()
    return numUpdatedRows === 1n
  }

  private async insert(by: Creator, { token, maxUses, ...terms }: NewLink, at: number): Promise<void> {
    const origin = { committee: by.committee, created_by: by.user, created_at: at }
    await this.query
      .insertInto('invites')
      .values({ ...terms, ...origin, hash: hashSecret(token), max_uses: maxUses, all_plans: 0 })
      .execute()
  }
}
