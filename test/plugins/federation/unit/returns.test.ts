import { expect, test } from 'vitest'
import { overviewTables } from '../../../../server/plugins/federation/overviewTables.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import type { SubjectEventBody } from '#shared/record/subjects.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { adopt, post } from '../../../harness/adoption.ts'
import { reported } from '../../../harness/progress.ts'
import { zipEntry } from '../../../harness/exporting.ts'
import { foundAffiliate, submit } from './federation.ts'
import { submitted } from './submitted.ts'

test('a returned document waits for its committee’s writers until it is submitted again', async () => {
  const { app, district, school, plan, path, overview } = await submitted()
  const [member, delegate] = [
    await app.join(school, 'member', '李明'),
    await app.join(school, 'delegate', '陈静'),
  ]
  const row = async () => (await overview()).committees[0]?.submissions[0]
  const status = async (id = plan, who = member) => (await who.send('GET', `/plans/${id}/submission`)).body
  const inbox = async (who = member) => (await who.send('GET', '/inbox')).body
  const first = await row()
  expect((await district.send('PUT', `${path}/return`, { comment: ' ' })).status).toBe(400)
  await district.send('PUT', `${path}/return`, { comment: '误退' })
  await district.send('DELETE', `${path}/return`)
  expect(await row()).toEqual(first)

  await district.send('PUT', `${path}/return`, { comment: '请补充经费' })
  expect((await row())?.returned?.comment).toBe('请补充经费')
  expect(await inbox()).toMatchObject([
    { plan, task: { kind: 'returned', federation: '区总工会', text: '请补充经费' } },
  ])
  expect(await status()).toMatchObject({ returned: { latest: plan, isAmended: false } })
  expect([await inbox(delegate), await status(plan, delegate)]).toMatchObject([[], { returned: null }])

  const { id } = (await school.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan
  expect(await inbox()).toMatchObject([{ plan: id }])
  app.clock += 1000
  await adopt(school, id)
  expect(await status(id)).toMatchObject({ returned: { latest: id, isAmended: true } })
  await school.send('PUT', `/plans/${id}/submission`, { year: 2026 })
  expect(await row()).toMatchObject({ returned: null, submittedAt: app.clock })
  expect(await inbox()).toEqual([])
})

test('a deadline reaches the federation’s own committees, and a scheme does not meet the plan’s', async () => {
  const { district, school, plan, overview } = await submitted()
  const branch = await foundAffiliate(school, '分校工会')
  const set = async (category: string, date: string | null, who = district) =>
    (await who.send('PUT', '/federation/deadlines', { year: 2026, category, date })).status
  await set('plan', '2026-01-20')
  await set('scheme', '2026-03-01')
  await set('year-end', '2026-12-20')
  await set('year-end', null)
  expect([await set('plan', '2026-02-30'), await set('plan', '2026-02-01', branch)]).toEqual([400, 403])
  expect((await overview()).deadlines).toHaveLength(2)
  expect((await school.send('GET', '/affiliation/deadlines')).body).toMatchObject({
    deadlines: [
      { category: 'plan', isSubmitted: false },
      { category: 'scheme', isSubmitted: true },
    ],
  })
  expect((await school.send('GET', `/plans/${plan}/submission`)).body).toMatchObject({
    deadline: '2026-03-01',
  })
  expect((await branch.send('GET', '/affiliation/deadlines')).body).toMatchObject({ deadlines: [] })
})

test.each([
  ['2026年教工小家创建方案', 'scheme'],
  ['2026年职工之家建设工作总结', 'scheme-summary'],
  ['2026年工会工作计划暨建家安排', 'plan'],
  ['2026年工会工作总结', 'year-end'],
])('%s is filed as %s', async (title, category) => {
  const { school, overview } = await submitted()
  const plan = await school.plan(`${title}\n一、主要工作\n举办健步走。`)
  await adopt(school, plan)
  await submit(school, plan, 2027)
  expect((await overview('?year=2027')).committees[0]?.submissions).toMatchObject([{ category }])
})

test('a sum of some rows is partial, and a program may still deduct without a reason', async () => {
  const { app, school, plan, detail, overview } = await submitted()
  const [first, ...others] = (await detail()).progress?.scores?.rows.map(({ key }) => key) ?? []
  const enter = (row = '') => post(school, plan, { kind: 'score-entered', row, column: 'self', value: 7 })
  const cells = async () =>
    overviewTables(await overview(), '区总工会', { year: 2026, lang: 'zh-Hans', utcOffset: 0 })[1]?.rows[0]
  await enter(first)
  expect(await cells()).toContain(`7（仅 1/${others.length + 1} 项，非总分）`)
  for (const row of others) await enter(row)
  expect(await cells()).toContain(7 * (others.length + 1))

  const sheet = (id: string, format: string) =>
    app.hono.request(
      `/api/plans/${id}/export/${format}?report=scores`,
      { headers: { cookie: school.cookie } },
      {},
    )
  expect(zipEntry(Buffer.from(await (await sheet(plan, 'docx')).bytes()), 'word/document.xml')).toContain(
    '自评人',
  )
  expect([(await sheet(plan, 'html')).status, (await sheet(await school.plan(), 'docx')).status]).toEqual([
    400, 404,
  ])
})

test('the federation is told of hidden rows, removed criteria and a review that the unit typed', async () => {
  const { district, school, plan, path, detail } = await submitted()
  const { progress } = await detail()
  const [first = '', second = ''] = progress?.scores?.rows.map(({ key }) => key) ?? []
  await post(school, plan, { kind: 'row-hidden', row: progress?.rows[0]?.key ?? '', hidden: true })
  await post(school, plan, { kind: 'criterion-changed', row: second, removed: true })
  await post(school, plan, { kind: 'score-entered', row: first, column: 'review', value: 60 })
  expect(await detail()).toMatchObject({
    totals: { disclosed: 1, reviews: { own: null, copied: 60 } },
    progress: { disclosed: [{ change: '不再跟踪' }], scores: { removed: [{ key: second }] } },
  })
  await district.send('PATCH', `${path}/scores`, { scores: [{ row: first, value: 50, reason: '缺记录' }] })
  expect(await detail()).toMatchObject({
    totals: { reviews: { own: 50, copied: null } },
    progress: { scores: { rows: [{ reviewer: '区总工会', reasons: { review: '缺记录' } }] } },
  })
  const edits: SubjectEventBody[] = [
    { kind: 'criterion-changed', row: first, removed: true },
    { kind: 'score-explained', row: first, reviewReason: '无' },
    { kind: 'review-explained', reasons: [{ row: first, reason: '无' }] },
  ]
  for (const body of edits) expect((await school.event(plan, body)).status).toBe(403)
})

test('the federation sees how many units complied, also while their number is missing', async () => {
  const { school, plan, detail } = await submitted()
  const firstGoal = async () => (await detail()).progress?.goals[0]
  const goal = (await firstGoal())?.key ?? ''
  await post(school, plan, { kind: 'goal-counted', row: goal, counting: 'units' })
  await post(school, plan, reported({ goal, value: 37 }))
  expect(await firstGoal()).toMatchObject({ outOf: null, verdict: 'unjudged' })
  await post(school, plan, reported({ goal, value: 33, outOf: 37 }))
  expect(await firstGoal()).toMatchObject({ actual: 33, outOf: 37, verdict: 'short' })
})

test('the Word link needs no cookie, gives a file that verifies, and ends with the submission', async () => {
  const { app, district, school, plan, path, detail } = await submitted()
  const link = (await district.send('POST', `${path}/download-link`)).as(federationApi.wordLink.response)
  const bytes = new Uint8Array(await (await app.hono.request(link.path)).arrayBuffer())
  expect(verifyDocx(bytes, TextDecoder, (await detail()).adoption.code)).toMatchObject({
    answer: 'same',
    codeChecked: true,
  })
  await school.send('DELETE', `/plans/${plan}/submission`)
  expect((await app.hono.request(link.path)).status).toBe(404)
})
