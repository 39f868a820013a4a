import { expect, test } from 'vitest'
import { Attachment } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { SubmissionDetail } from '#shared/plugins/federation/schemas.ts'
import { TemplateRow } from '#shared/wire/routes/templates.ts'
import { adopt, closeBallot, openBallot, post, vote } from '../../../harness/adoption.ts'
import { imageFile } from '../../../harness/images.ts'
import { reported } from '../../../harness/progress.ts'
import { firstUpdate } from '../../../harness/relayProcess.ts'
import { PHOTO } from '../../../harness/scheme.ts'
import { templateContent } from '../../../harness/templates.ts'
import { TestApp, newId, Visitor } from '../../../harness/testApp.ts'
import { federate, foundAffiliate, submit } from './federation.ts'
import { submitted } from './submitted.ts'
import { addCommittee } from '../../../unit/committees/tenant.ts'

test('[C4] an existing committee joins only with its chair’s consent, and one federation at a time', async () => {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  expect((await chair.send('POST', '/federation/invites', { maxUses: 1 })).status).toBe(403)
  const district = await addCommittee(app, '区总工会')
  const [link, rival] = [await federate(district), await federate(await addCommittee(app, '市总工会'))]
  const join = async (who: Visitor, body = link) => (await who.send('PUT', '/affiliation', body)).status
  expect([
    await join(member),
    await join(district),
    await join(chair),
    await join(chair),
    await join(chair, rival),
  ]).toEqual([403, 409, 200, 200, 409])
  expect((await member.send('GET', '/affiliation')).body).toMatchObject({ name: '区总工会' })
  expect((await district.send('GET', '/federation/invites')).body).toMatchObject([{ uses: 1 }])
})

test('a full, revoked or expired link, or a duplicate name, creates no committee', async () => {
  const app = new TestApp()
  const district = await app.chair()
  const [single, revoked, old] = [
    await federate(district, 1),
    await federate(district),
    await federate(district),
  ]
  const found = async (link: object, committee: string) =>
    (await new Visitor(app).send('POST', '/affiliation/start', { ...link, committee, chair: '孙丽' })).body
  await district.send('DELETE', `/federation/invites/${revoked.id}`)
  expect(await found(single, '一小')).toMatchObject({ role: 'chair' })
  expect(await found(single, '二小')).toMatchObject({ reason: 'full' })
  expect(await found(revoked, '二小')).toMatchObject({ reason: 'revoked' })
  expect(await found(old, '一小')).toEqual({ refusal: 'name-taken' })
  app.clock += 30 * 24 * 3600 * 1000
  expect(await found(old, '二小')).toMatchObject({ reason: 'expired' })
  expect(await app.store.committees.list()).toHaveLength(2)
})

test('[C3] the overview has figures, but no note, reporter or attachment', async () => {
  const { app, district, school, plan, path, detail, overview } = await submitted()
  const { progress } = await detail()
  expect((await overview()).committees[0]?.submissions[0]?.totals?.work.done).toBe(0)
  const receipt = prepareFile(imageFile('jpg'))
  await app.store.files.add(plan, receipt)
  const files = [Attachment.parse({ ...receipt, name: '机密.jpg' })]
  await post(
    school,
    plan,
    reported({
      date: '2026-01-08',
      work: progress?.work[0]?.key,
      status: 'done',
      goal: progress?.goals[0]?.key,
      value: 6,
      spent: 1800,
      note: '机密',
      files,
    }),
  )
  const second = await foundAffiliate(district, '二小工会')
  await adopt(second, await second.plan())
  const totals = { work: { done: 1, total: 2 }, goals: { done: 1 }, budget: { planned: 2000, spent: 1800 } }
  expect((await overview()).committees).toMatchObject([
    { name: '一小工会', submissions: [{ kind: 'plan', category: 'scheme', totals }] },
    { name: '二小工会', submissions: [] },
  ])
  expect((await overview('?year=2027')).committees[0]?.submissions).toEqual([])
  const sent = JSON.stringify([
    (await district.send('GET', path)).body,
    (await district.send('GET', '/federation/overview')).body,
  ])
  for (const secret of ['机密', '孙丽', (await school.me()).user.id, receipt.hash])
    expect(sent).not.toContain(secret)
  const image = async (hash: string) => (await district.send('HEAD', `${path}/images/${hash}`)).status
  expect([await image(PHOTO.hash), await image(receipt.hash)]).toEqual([200, 404])
  expect((await (await app.join(district, 'delegate', '陈静')).send('GET', path)).status).toBe(403)
})

test('a goal that is exceeded counts as met, as it does for the committee', async () => {
  const { district, school, overview } = await submitted()
  const plan = PlanId.parse(newId())
  const text = '2027年工会工作计划\n一、工作目标\n举办1至2期培训班。'
  await school.send('POST', '/plans', { id: plan, first: firstUpdate(text) })
  await adopt(school, plan)
  const path = `/federation/submissions/${await submit(school, plan, 2027)}`
  const { progress } = (await district.send('GET', path)).as(SubmissionDetail)
  await post(school, plan, reported({ date: '2026-01-08', goal: progress?.goals[0]?.key, value: 3 }))
  const { committees } = await overview('?year=2027')
  expect(committees[0]?.submissions[0]?.totals?.goals).toEqual({ done: 1, total: 1 })
})

test('[C3] drafts and texts on the ballot stay hidden, and an amendment shows once adopted', async () => {
  const { school, plan, detail } = await submitted()
  await expect(submit(school, await school.plan())).rejects.toThrow('403')
  const before = await detail()
  const { id } = (await school.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan
  const ballot = await openBallot(school, id, [school], { meeting: '第四次会议' })
  await expect(submit(school, id)).rejects.toThrow('403')
  expect(await detail()).toEqual(before)
  await vote(school, ballot, 'yes')
  await closeBallot(school, ballot)
  expect((await detail()).adoption.meeting).toBe('第四次会议')
  expect((await school.send('GET', `/plans/${id}/submission`)).body).toMatchObject({
    submittedAt: before.submittedAt,
  })
})

test('the reviewer’s scores reach the committee’s record, all or none', async () => {
  const { app, district, school, plan, path, detail } = await submitted()
  const rows = (await detail()).progress?.scores?.rows ?? []
  const score = async (...values: number[]) =>
    (
      await district.send('PATCH', `${path}/scores`, {
        scores: values.map((value, index) => ({ row: rows[index]?.key, value })),
      })
    ).status
  expect([await score(55, 38.5), await score(1, 41)]).toEqual([200, 400])
  expect((await detail()).totals?.scores).toEqual({ points: 100, self: null, review: 93.5 })
  expect(JSON.stringify((await school.send('GET', `/plans/${plan}/events`)).body)).toContain(
    '"reviewer":"区总工会"',
  )
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})

test.each(['withdrawing', 'leaving', 'removal'] as const)(
  '%s ends access, and joining again does not restore it',
  async (how) => {
    const { app, district, school, plan, path, overview } = await submitted()
    if (how === 'removal')
      await district.send('DELETE', `/federation/committees/${(await school.me()).committee.id}`)
    else await school.send('DELETE', how === 'leaving' ? '/affiliation' : `/plans/${plan}/submission`)
    await school.send('PUT', '/affiliation', await federate(district))
    expect((await district.send('GET', path)).status).toBe(404)
    expect((await overview()).committees).toMatchObject([{ submissions: [] }])
    expect(await app.store.verify()).not.toHaveProperty('corruption')
  },
)

test('a damaged text is reported in its committee’s row', async () => {
  const { app, overview } = await submitted()
  app.db.run("UPDATE frozen_texts SET canonical = '{}'")
  expect((await overview()).committees).toMatchObject([{ unreadable: 1 }])
  expect(app.faults).toHaveLength(1)
})

test('summaries are listed by kind, under their plan’s year', async () => {
  const { app, school, plan, overview } = await submitted()
  await submit(school, plan, 2025)
  const drafted = await school.plan('一年来的工作')
  await app.store.plans.setSummary(drafted, 'year-end', plan)
  const imported = await school.plan('2025年上半年工会工作总结\n一、主要工作\n举办了健步走。')
  for (const summary of [imported, drafted]) {
    app.clock += 1
    await adopt(school, summary)
    expect((await school.send('GET', `/plans/${summary}/submission`)).body).toMatchObject({ year: 2025 })
    await submit(school, summary, 2025)
  }
  expect((await overview()).committees[0]?.submissions).toMatchObject([
    { kind: 'plan', category: 'scheme' },
    { kind: 'half-year', category: 'half-year', totals: null },
    { kind: 'year-end', category: 'scheme-summary', totals: null },
  ])
})

test('a shared template reaches the federation’s own committees, read-only', async () => {
  const { app, district, school } = await submitted()
  const branch = await foundAffiliate(school, '分校工会')
  const stranger = await addCommittee(app, '街道工会')
  const saved = await district.send('POST', '/templates', {
    name: '年度计划',
    content: templateContent('正文'),
  })
  const path = `/templates/${saved.as(TemplateRow).id}`
  const reads = () =>
    Promise.all([school, branch, stranger].map(async (who) => (await who.send('GET', path)).status))
  expect(await reads()).toEqual([404, 404, 404])
  await district.send('PATCH', path, { shared: true })
  expect((await school.send('DELETE', path)).status).toBe(403)
  expect((await school.send('PATCH', path, { shared: false })).status).toBe(404)
  expect(await reads()).toEqual([200, 404, 404])
  expect((await school.send('GET', '/templates')).body).toMatchObject([
    { from: '区总工会', mayDelete: false },
  ])
  await district.send('PATCH', path, { shared: false })
  expect(await reads()).toEqual([404, 404, 404])
})
