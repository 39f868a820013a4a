/** A committee with one of everything that a request can name. A route with a new kind of id adds it here. */
import { inviteFirstChair } from '../../../server/features/people/invitations.ts'
import { loadBaseline } from '../../../server/plugins/year/progress/loadProgress.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { writeExchange } from '#shared/wire/exchange.ts'
import { SUBPROTOCOL, SYNC, syncFrame } from '#shared/wire/messages.ts'
import type { Route } from '#shared/wire/route.ts'
import { DeviceRow } from '#shared/wire/routes/devices.ts'
import { fileApi } from '#shared/wire/routes/files.ts'
import { importApi } from '#shared/wire/routes/imports.ts'
import { JoinRequestRow } from '#shared/wire/routes/joinRequests.ts'
import { TemplateRow } from '#shared/wire/routes/templates.ts'
import { textApi } from '#shared/wire/routes/text.ts'
import { TokenRow } from '#shared/wire/routes/tokens.ts'
import { adopt } from '../../harness/adoption.ts'
import { PDF } from '../../harness/images.ts'
import { PHOTO } from '../../harness/scheme.ts'
import { templateContent } from '../../harness/templates.ts'
import { ANCHOR, firstOf, type TestApp, newId, Visitor } from '../../harness/testApp.ts'
import { draftScheme, federate, foundAffiliate, submit } from '../../plugins/federation/unit/federation.ts'

export type Tenant = {
  chair: Visitor
  /** One in each state that some route needs. */
  plans: [draft: PlanId, adopted: PlanId, ...PlanId[]]
  /** By the name of the parameter or field. */
  ids: Record<string, string | undefined>
}

export const MARKER = '机密'

/** Valid values that belong to nobody, by field name. */
export const FIELDS: Record<string, unknown> = {
  first: firstOf('正文'),
  content: templateContent('正文'),
  format: 'md',
  operations: [{ type: 'budget', words: '5000元' }],
  wait: 0,
  query: MARKER,
  body: { kind: 'comment', anchor: ANCHOR, text: '意见' },
}

export const RAW_BODIES = new Map<Route, Uint8Array<ArrayBuffer>>([
  [fileApi.upload, PDF],
  [importApi.file, Buffer.from('正文')],
  [
    textApi.exchange,
    writeExchange({
      protocol: SUBPROTOCOL,
      epoch: '',
      seq: 0,
      frames: [syncFrame(SYNC.step1, Uint8Array.of(0))],
    }),
  ],
])

/** Adds a committee and signs `browser` in as its chair. */
export async function addCommittee(app: TestApp, name: string, browser = new Visitor(app)): Promise<Visitor> {
  const { store, clock } = app
  const token = await inviteFirstChair(store, await store.committees.create(name, clock), clock)
  await browser.send('POST', '/join', { token, name: '王敏' })
  return browser
}

/** `marker` is in everything that must stay inside the committee. */
export async function createTenant(app: TestApp, marker: string): Promise<Tenant> {
  const chair = await addCommittee(app, newId())
  await chair.send('POST', '/roster', { names: [marker] })
  const member = await app.join(chair, 'member', marker)
  const { user, committee } = await member.me()
  const [device] = (await chair.send('GET', `/members/${user.id}/devices`)).as(DeviceRow.array())
  const text = `${marker}工会2026年工作计划\n一、工作目标\n1、全年新建${marker}小组6个。\n`
  const [draft, adopted] = [await chair.plan(text), await chair.plan(text)]
  await member.comment(draft, marker)
  await chair.send('POST', `/plans/${draft}/versions`, { kind: 'named', name: marker })
  const file = prepareFile(Buffer.concat([PDF, Buffer.from(marker)]))
  for (const plan of [draft, adopted]) await app.store.files.add(plan, file)
  const trashed = await chair.plan(text)
  const item = await member.comment(trashed, marker)
  await chair.send('DELETE', `/plans/${trashed}`)
  const { round } = await adopt(chair, adopted)
  const template = await chair.send('POST', '/templates', { name: marker, content: templateContent(text) })
  const token = await chair.send('POST', `/plans/${draft}/tokens`, { name: `${marker}助手`, role: 'reader' })
  const { invite } = await app.invite(chair, 'reader')
  const consulted = await chair.plan(text)
  await chair.event(consulted, { kind: 'stage', stage: 'consultation' })
  await new Visitor(app).send('POST', '/join-requests', { name: marker, plan: draft })
  const [request] = (await chair.send('GET', '/join-requests')).as(JoinRequestRow.array())
  return {
    chair,
    plans: [draft, adopted, trashed, consulted],
    ids: {
      committee: committee.id,
      user: user.id,
      device: device?.id,
      invite: invite.id,
      request: request?.id,
      tokenId: token.as(TokenRow).id,
      round,
      item,
      template: template.as(TemplateRow).id,
      hash: file.hash,
    },
  }
}

/** Makes the tenant a federation that has received a submission. */
export async function addAffiliate({ chair, ids }: Tenant): Promise<void> {
  const affiliate = await foundAffiliate(chair, MARKER)
  const plan = await draftScheme(affiliate)
  await adopt(affiliate, plan)
  Object.assign(ids, {
    link: (await federate(chair)).id,
    affiliate: (await affiliate.me()).committee.id,
    submission: await submit(affiliate, plan),
    image: PHOTO.hash,
    row: (await loadBaseline(chair.app.store, plan))?.criteria[0]?.key,
  })
}
