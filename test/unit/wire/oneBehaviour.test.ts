/** A program gets what the screen gets, with or without the fields that once asked for it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import { exportPlan, readDocument } from '../../../server/library/index.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { RawEvent } from '#shared/record/events.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { InviteMade } from '#shared/wire/api.ts'
import { adopt, closeBallot, openBallot, post, vote } from '../../harness/adoption.ts'
import { gongni } from '../../harness/command.ts'
import { ANCHOR, newId, TestApp, Visitor } from '../../harness/testApp.ts'
import { consult, guestOf } from '../people/guests.ts'

const TEXT = `2026年工作计划
一、月程安排
六月份：
1、总结（时间：6月底；负责人：王芳）
2、跳绳比赛，周敏负责，经费1200元
二、经费预算
1、办公费1500元
2、慰问品2500元`

/** A file's text, or that of each part of a zip, without the time of writing and the random stamp. */
function contentOf(bytes: Uint8Array): unknown {
  const text = Buffer.from(bytes).toString()
  if (!text.startsWith('PK')) return text
  const parts = Object.entries(unzipSync(bytes)).filter(([name]) => !/^(docProps|customXml)/u.test(name))
  return parts.map(([name, part]) => [name, contentOf(part)])
}

async function get({ app, cookie }: Visitor, path: string): Promise<unknown> {
  const response = await app.hono.request(path, { headers: { cookie } }, {})
  expect(response.status, path).toBe(200)
  return contentOf(await response.bytes())
}

test('an obsolete field of a download or a list changes nothing', async () => {
  const { chair, plan: consulted } = await new TestApp().committee()
  await guestOf(chair, consulted)
  const plan = await chair.plan(TEXT)
  const ballot = await openBallot(chair, plan, [chair])
  await vote(chair, ballot, 'yes')
  await closeBallot(chair, ballot)
  const root = `/api/plans/${plan}`
  for (const [path, obsolete] of [
    [`${root}/export/csv?`, 'total=false'],
    [`${root}/export/xlsx?`, 'total=false&asWritten=false'],
    [`${root}/export/json?`, 'indent=false'],
    [`${root}/export/xlsx?report=tasks&`, 'annexNumbers=false&annexTitles=true'],
    [`${root}/names?`, 'programs=1'],
    ['/api/members?', 'guests=1'],
  ] as const)
    expect(await get(chair, path + obsolete), obsolete).toEqual(await get(chair, path))

  const papers = async (fields: object): Promise<unknown> => {
    const materials = { today: '2026-01-08', ...fields }
    const link = await chair.send('POST', `/plans/${plan}/downloads`, { materials })
    return get(chair, link.as(DownloadLink).path)
  }
  expect(await papers({ onlineMinutes: false, with: [], annexNumbers: false })).toEqual(await papers({}))
})

test('the server decides what a year tracks, what an answer prints and what an invitation opens', async () => {
  const { chair, delegate, plan } = await new TestApp().committee()
  const { app } = chair
  const threads = [await delegate.comment(plan, '太少')]
  const answer = await post(chair, plan, {
    kind: 'comments-answered',
    threads,
    decision: 'accepted',
    text: '',
  })
  expect(answer.body).toMatchObject({ omitsReplies: true })
  const { round } = await adopt(chair, plan, { tracksTable: false, omitsMeasures: false })
  const events = (await chair.send('GET', `/plans/${plan}/events`)).as(RawEvent.array())
  expect(events.find(({ id }) => id === round)?.body).toMatchObject({
    tracksTable: true,
    omitsMeasures: true,
  })

  const terms = { role: 'reader', days: 7, plan: null, allPlans: true }
  const { token } = (await chair.send('POST', '/invites', terms)).as(InviteMade)
  const reader = new Visitor(app)
  expect((await reader.send('POST', '/join', { token, name: '孙悦', claimAsGuest: false })).status).toBe(201)
  expect((await reader.send('GET', `/plans/${await chair.plan()}`)).status).toBe(404)
})

test('[J11] a member token’s comment is internal outside a consultation, unless it says otherwise', async () => {
  const { chair, delegate, plan } = await new TestApp().committee()
  const { app } = chair
  const { id, token } = await createApiToken(app.store, (await chair.me()).committee.id, 'member', app.clock)
  await app.store.apiTokens.bind(id, plan)
  const reachesDelegate = async (fields: object): Promise<boolean> => {
    const body = { kind: 'comment', anchor: ANCHOR, text: newId(), ...fields }
    const headers = { origin: '', cookie: '', authorization: `Bearer ${token}` }
    expect(
      (await chair.send('POST', `/plans/${plan}/events`, { id: newId(), body }, { headers })).status,
    ).toBe(201)
    return JSON.stringify((await delegate.send('GET', `/plans/${plan}/events`)).body).includes(body.text)
  }
  expect(await reachesDelegate({})).toBe(false)
  expect(await reachesDelegate({ guests: false })).toBe(false)
  expect(await reachesDelegate({ internal: false })).toBe(true)
  expect(await reachesDelegate({ guests: true })).toBe(true)
  await consult(chair, plan)
  expect(await reachesDelegate({})).toBe(true)
})

test('a program’s plan has the screen’s annex, and the same files by every way', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const [file, out] = [join(app.folder, 'plan.txt'), join(app.folder, 'out')]
  writeFileSync(file, TEXT)
  const create = async (...args: string[]): Promise<PlanId> => {
    const plan = PlanId.parse(JSON.parse((await gongni(...args, '--data', app.folder)).out).plan)
    expect(await app.store.texts.read(plan, undefined, frontOf)).toMatchObject(NEW_ANNEX)
    return plan
  }
  await create('token', '--plan', 'new', '--role', 'member')
  const plan = await create('import', file)
  const document = await readDocument(Buffer.from(TEXT))
  for (const format of ['csv', 'xlsx', 'md'] as const) {
    const served = await get(chair, `/api/plans/${plan}/export/${format}`)
    expect(JSON.stringify(served)).toContain('办公费')
    await gongni('export', file, '--to', format, '-o', out)
    expect(contentOf(readFileSync(out)), format).toEqual(served)
    expect(contentOf((await exportPlan(document, format)).bytes), format).toEqual(served)
  }
})
