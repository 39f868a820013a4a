import type { PlanId } from '#shared/plan/ids.ts'
import { PlanRow } from '#shared/wire/api.ts'
import { inviteApi } from '#shared/wire/routes/invites.ts'
import { post } from '../../harness/adoption.ts'
import { Visitor } from '../../harness/testApp.ts'

export const until = (date: string) =>
  ({ kind: 'consultation-opened', deadline: { date, closesAt: Date.parse(`${date}T24:00+08:00`) } }) as const

/** The secret of the running consultation's link. */
export async function linkOf(chair: Visitor, plan: PlanId): Promise<string> {
  const answer = await chair.send('POST', `/plans/${plan}/consultation-link`)
  return new URL(answer.as(inviteApi.consultation.response).link).hash.slice(1)
}

/** Starts a consultation and returns its link's secret. */
export async function consult(chair: Visitor, plan: PlanId): Promise<string> {
  await post(chair, plan, until('2026-01-10'))
  return linkOf(chair, plan)
}

export async function guestOf(chair: Visitor, plan: PlanId, name = '孙来宾'): Promise<Visitor> {
  const guest = new Visitor(chair.app)
  await guest.send('POST', '/join', { token: await consult(chair, plan), name })
  return guest
}

export const plansOf = async (visitor: Visitor): Promise<PlanId[]> =>
  (await visitor.send('GET', '/plans')).as(PlanRow.array()).map(({ id }) => id)
