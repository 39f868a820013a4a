import { hash } from 'node:crypto'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { InviteId, type PlanId } from '#shared/plan/ids.ts'
import { MAX_INVITE_USES } from '#shared/plan/validation/limits.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { randomId } from '../../store/secrets.ts'
import type { Store } from '../../store/store.ts'
import { sign } from '../adoption/signing.ts'
import { actAs, type Services } from './authorize.ts'

/** 132 bits in base64url. */
const TOKEN_LENGTH = 22
/** For a consultation that was opened without a deadline. */
const OPEN_ENDED_MS = 90 * DAY_MS

/** Ed25519 signatures are deterministic, and only this installation can make them. */
const tokenOf = async (store: Store, invite: InviteId): Promise<string> =>
  hash('sha256', await sign(store, `gongni consultation link ${invite}`), 'base64url').slice(0, TOKEN_LENGTH)

const expiryOf = ({ consultation }: PlanState, at: number): number =>
  consultation.deadline?.closesAt ?? at + OPEN_ENDED_MS

/** The plan is in the address, so that members still reach it after the link has ended. */
export const consultationUrl = (origin: string, plan: PlanId, token: string): string =>
  `${origin}/join?plan=${plan}#${token}`

export async function existingConsultationToken(store: Store, plan: PlanId): Promise<string | null> {
  const invite = await store.invites.ofConsultation(plan)
  return invite === null ? null : tokenOf(store, invite)
}

/** The secret of the running consultation's link. It is made on first use, and again after a revocation. */
export function consultationToken(services: Services, by: Session, plan: PlanId): Promise<string> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    const state = await readRecordState(store, plan)
    if (state.stage !== 'consultation') throw new ApiError('closed')
    const existing = await existingConsultationToken(store, plan)
    if (existing !== null) return existing
    const id = InviteId.parse(randomId())
    const link = {
      id,
      token: await tokenOf(store, id),
      plan,
      expires: expiryOf(state, at),
      maxUses: MAX_INVITE_USES,
    }
    await store.invites.createForConsultation(caller, link, at)
    await store.journal.audit(caller, at, {
      kind: 'invited',
      invite: id,
      role: 'delegate',
      expires: link.expires,
    })
    return link.token
  })
}

/** Keeps the link in step with an event that moved the deadline or ended the consultation (RULES H10). */
export async function followConsultation(
  store: Store,
  plan: PlanId,
  { before, after, at }: { before: PlanState; after: PlanState; at: number },
): Promise<void> {
  if (before.stage !== 'consultation') return
  if (after.stage !== 'consultation') await store.invites.updateForConsultation(plan, { revoked_at: at })
  else if (after.consultation.deadline !== before.consultation.deadline)
    await store.invites.updateForConsultation(plan, { expires: expiryOf(after, at) })
}
