import { PlanId } from '#shared/plan/ids.ts'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import { illustratedScheme, PHOTO } from '../../../harness/scheme.ts'
import { newId, Visitor } from '../../../harness/testApp.ts'

/** Makes the chair's committee a federation and returns an invitation to it. */
export async function federate(chair: Visitor, maxUses = 9): Promise<{ id: string; token: string }> {
  await chair.app.store.federations.add((await chair.me()).committee.id)
  const { id, link } = (await chair.send('POST', '/federation/invites', { maxUses })).as(
    affiliationApi.invite.response,
  )
  return { id, token: new URL(link).hash.slice(1) }
}

export async function foundAffiliate(federation: Visitor, committee: string): Promise<Visitor> {
  const chair = new Visitor(federation.app)
  const { token } = await federate(federation)
  await chair.send('POST', '/affiliation/start', { token, committee, chair: '孙丽' })
  return chair
}

export async function draftScheme(chair: Visitor): Promise<PlanId> {
  const id = PlanId.parse(newId())
  await chair.send('POST', '/plans', { id, first: illustratedScheme() })
  await chair.app.store.files.add(id, PHOTO)
  return id
}

/** Returns the submission's id. */
export async function submit(chair: Visitor, plan: PlanId, year = 2026): Promise<string> {
  const { said } = await chair.send('PUT', `/plans/${plan}/submission`, { year })
  const submission = await chair.app.store.submissions.ofPlan(plan)
  if (submission === null) throw new Error(said)
  return submission.id
}
