import { expect, test } from 'vitest'
import { readRecordState } from '../../../../../server/store/record/recordState.ts'
import { loadProgress } from '../../../../../server/plugins/year/progress/loadProgress.ts'
import { draftSummaryDoc } from '../../../../../server/plugins/year/progress/summary.ts'
import { randomId } from '../../../../../server/store/secrets.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, post, UNANIMOUS } from '../../../../harness/adoption.ts'
import { createSummary } from '../../../../harness/createSummary.ts'
import { reported } from '../../../../harness/progress.ts'
import { committee } from '../../../../unit/adoption/committee.ts'

test('[G5] a half-year summary leaves the year open, and has no goals, items or progress', async () => {
  const { chair, member, plan, app, stage } = await committee()
  await adopt(chair, plan)
  const { id, ...row } = await createSummary(member, { kind: 'half-year', plan })
  expect(row).toMatchObject({ summary: 'half-year', summarises: plan })
  await adopt(chair, id)
  expect(await stage()).toBe('adopted')
  expect((await chair.send('GET', `/plans/${id}/plan`)).body).toMatchObject({
    plan: { goals: [], monthly: [] },
  })
  expect((await chair.send('GET', '/progress')).body).toEqual([plan])
  expect(await loadProgress(app.store, id)).toBeNull()
  await expect(post(chair, id, reported({ spent: 1 }))).rejects.toThrow('not-allowed')
})

test('[G5] only adopting the year-end summary closes the year, and the summary can still be amended', async () => {
  const { chair, plan, stage } = await committee()
  await adopt(chair, plan)
  const { id } = await createSummary(chair, { kind: 'year-end', plan })
  await adopt(chair, id, { tally: { ...UNANIMOUS, yes: 0, no: 5 } })
  expect(await stage()).toBe('adopted')
  await adopt(chair, id)
  expect(await stage()).toBe('closed')
  await expect(post(chair, plan, reported({ spent: 1 }))).rejects.toThrow('year-closed')
  const amendment = (await chair.send('POST', `/plans/${id}/amendment`)).as(PlanCreated).plan
  expect(amendment).toMatchObject({ summary: 'year-end', summarises: plan })
  await adopt(chair, amendment.id)
})

test('a summary of an unknown plan or of another committee’s stays unlinked', async () => {
  const { chair, plan, app } = await committee()
  await adopt(chair, plan)
  const other = randomId()
  app.db.run('INSERT INTO committees VALUES (?, ?, 0)', other, '别的工会')
  app.db.run('UPDATE plans SET committee = ? WHERE id = ?', other, plan)
  for (const named of [plan, PlanId.parse(randomId())]) {
    const { id, summarises } = await createSummary(chair, { kind: 'year-end', plan: named })
    expect(summarises).toBeUndefined()
    await adopt(chair, id)
  }
  expect((await app.store.plans.find(plan))?.stage).toBe('adopted')
})

test('the outline’s answers are posted as an event once the plan is adopted, and reach the server’s draft', async () => {
  const { chair, member, plan, app } = await committee()
  const answered = {
    kind: 'summary-answered',
    summary: 'year-end',
    answers: { honours: '区先进职工之家' },
  } as const
  await expect(post(member, plan, answered)).rejects.toThrow('not-allowed')
  await adopt(chair, plan)
  await post(member, plan, answered)
  const doc = await draftSummaryDoc(app.store, plan, 'year-end', '2026-12-20')
  expect(doc && blocksOfDoc(doc).blocks[1]?.text).toContain('获得的荣誉有：区先进职工之家。')
})

test('an outline outlasts a released version’s answers, and its words can be erased', async () => {
  const { chair, plan, app } = await committee()
  await adopt(chair, plan)
  const stored = async () => (await readRecordState(app.store, plan)).summaryAnswers['year-end']
  const event = { kind: 'summary-answered', summary: 'year-end' } as const
  const outline = {
    themes: [{ id: 'care', name: '帮助王芳' }],
    rows: [{ key: 'a', text: '看望王芳', starred: true }],
  }
  await post(chair, plan, { ...event, answers: { outline } })
  await post(chair, plan, { ...event, answers: { priorities: '办好夜校' } })
  expect(await stored()).toEqual({ outline, priorities: '办好夜校' })
  const fields = ['answers.outline.rows.*.text', 'answers.outline.themes.*.name']
  await post(chair, plan, { kind: 'content-erased', item: 'answers year-end', fields, files: [] })
  expect((await stored()).outline).toEqual({ themes: [{ id: 'care' }], rows: [{ key: 'a', starred: true }] })
})
