import { expect, test } from 'vitest'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { appendEvent } from '../../../../../server/features/plans/events.ts'
import { loadProgress } from '../../../../../server/plugins/year/progress/loadProgress.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import type { ProgressEvent } from '#shared/record/progress/events.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, correct, post } from '../../../../harness/adoption.ts'
import { eventId, reported, workKeys, YEAR_PLAN } from '../../../../harness/progress.ts'
import { committee } from '../../../../unit/adoption/committee.ts'

async function adoptedPlan(text = YEAR_PLAN) {
  const setup = await committee()
  const { chair, app } = setup
  const { store } = app
  const plan = await chair.plan(text)
  const round = await adopt(chair, plan)
  const baseline = (await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline)
  const me = await chair.me()
  const caller = { committee: me.committee.id, user: me.user.id, role: me.role }
  return {
    ...setup,
    draft: setup.plan,
    plan,
    round,
    baseline,
    work: workKeys(baseline, '健步走')[0],
    progress: (id = plan) => loadProgress(store, id),
    stages: (...ids: PlanId[]) => Promise.all(ids.map(async (id) => (await store.plans.find(id))?.stage)),
    amend: async () => (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id,
    byServer: (body: ProgressEvent) =>
      store.transaction(() =>
        appendEvent(
          { store, relay: null, plugins: app.deps.plugins, caller, plan, at: app.clock },
          { body, byServer: true },
        ),
      ),
  }
}

test('a report sent twice counts once, and puts the plan in force', async () => {
  const { member, plan, baseline, work, progress, stages } = await adoptedPlan()
  const body = reported({ work, status: 'done', goal: baseline.goals[0]?.key, value: 2, spent: 1800 })
  const answers = await Promise.all([1, 1].map((index) => member.event(plan, body, eventId(index))))
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200, 201]))
  expect(await progress()).toMatchObject({
    counts: { done: 1, total: 7 },
    budget: { planned: 5000, spent: 1800 },
  })
  expect((await progress())?.goals[0]).toMatchObject({ actual: 2, verdict: 'short', sources: [eventId(1)] })
  expect(await stages(plan)).toEqual(['in-force'])
})

test('[G1] invalid reports are refused, and only the author or the chair corrects', async () => {
  const { chair, member, delegate, plan, draft, work, progress, expectRefusal } = await adoptedPlan()
  const done = reported({ work, status: 'done', spent: 10 })
  await expectRefusal('not-allowed', () => post(delegate, plan, done))
  await expectRefusal('not-allowed', () => post(chair, draft, done))
  await expectRefusal('not-allowed', () => post(chair, plan, { kind: 'year-closed' }))
  await expectRefusal('not-found', () => post(member, plan, reported({ work: 'other', status: 'done' })))
  await expectRefusal('not-found', () => post(member, plan, reported({ goal: 'other', value: 1 })))
  await expectRefusal('malformed', () =>
    post(member, plan, reported({ work, status: 'postponed', note: ' ' })),
  )
  const [chairs, members] = [await post(chair, plan, done), await post(member, plan, done)]
  await expectRefusal('not-allowed', () =>
    post(member, plan, { kind: 'report-withdrawn', report: chairs.id }),
  )
  await post(chair, plan, {
    kind: 'report-corrected',
    report: members.id,
    content: { date: '2026-03-09', work, spent: 5 },
  })
  expect(await progress()).toMatchObject({ counts: { done: 1 }, budget: { spent: 15 } })
})

test('[G3] an amendment shares the progress and the stage, and a closed year refuses changes', async () => {
  const { chair, plan, work, progress, stages, amend, byServer, expectRefusal } = await adoptedPlan()
  const done = reported({ work, status: 'done' })
  const { id: report } = await post(chair, plan, done)
  const second = await amend()
  await adopt(chair, second)
  expect(await progress(second)).toMatchObject({
    baseline: { root: plan, current: second },
    counts: { done: 1 },
  })
  expect(await stages(plan, second)).toEqual(['in-force', 'in-force'])
  expect((await chair.send('GET', '/progress')).body).toEqual([plan])
  await expectRefusal('not-allowed', () => post(chair, second, done))

  const third = await amend()
  await byServer({ kind: 'year-closed' })
  expect(await stages(plan, second, third)).toEqual(['closed', 'closed', 'draft'])
  await expectRefusal('year-closed', () => post(chair, plan, done))
  await expectRefusal('year-closed', () => post(chair, plan, { kind: 'report-withdrawn', report }))
  await expectRefusal('year-closed', () => adopt(chair, third))
})

test("[G4] scores stay within their points, and the reviewer's own score is final", async () => {
  const { chair, member, plan, baseline, progress, byServer, expectRefusal } = await adoptedPlan(
    '职工之家建设方案\n一、标准\n1、按期换届（10分）。\n',
  )
  const row = baseline.criteria[0]?.key ?? ''
  const self = { kind: 'score-entered', row, column: 'self', value: 9 } as const
  const review = (value: number): ProgressEvent => ({
    kind: 'scores-reviewed',
    reviewer: '区总工会',
    scores: [{ row, value }],
  })
  await post(member, plan, self)
  await expectRefusal('malformed', () => post(member, plan, { ...self, value: 11 }))
  await expectRefusal('not-allowed', () => post(member, plan, { ...self, column: 'review' }))
  await expectRefusal('not-allowed', () => post(chair, plan, review(10)))
  await byServer(review(7))
  await expectRefusal('not-allowed', () => post(chair, plan, { ...self, column: 'review' }))
  await byServer({ kind: 'year-closed' })
  await byServer(review(8))
  expect((await progress())?.scores?.total).toEqual({ points: 10, self: 9, review: 8 })
})

test('[G1] members change the list by keys that exist, and tick rows in one event', async () => {
  const { member, delegate, plan, baseline, work = '', progress, stages, expectRefusal } = await adoptedPlan()
  const [goal = '', other = ''] = [baseline.goals[0]?.key, workKeys(baseline, '体检')[0]]
  const date = '2026-03-31'
  const refused: [RefusalCode, ProgressEvent][] = [
    ['not-found', { kind: 'row-renamed', row: 'other', title: '健走' }],
    ['not-found', { kind: 'row-merged', row: work, into: goal }],
    ['not-found', { kind: 'goal-counted', row: work, counting: 'sum' }],
    [
      'not-found',
      {
        kind: 'work-ticked',
        done: [
          { work, date },
          { work: goal, date },
        ],
      },
    ],
    ['conflict', { kind: 'row-merged', row: work, into: work }],
    ['malformed', { kind: 'row-retimed', row: work, span: { first: date, last: '2026-03-01' } }],
    ['malformed', reported({ goal, value: 21, outOf: 20 })],
  ]
  for (const [code, body] of refused) await expectRefusal(code, () => post(member, plan, body))
  await expectRefusal('not-allowed', () =>
    post(delegate, plan, { kind: 'row-hidden', row: work, hidden: true }),
  )

  const { id } = await post(member, plan, {
    kind: 'work-ticked',
    done: [
      { work, date },
      { work: other, date },
    ],
  })
  await post(member, plan, { kind: 'row-renamed', row: work, title: '健走' })
  const ticked = await progress()
  expect(ticked?.rows.filter(({ status }) => status === 'done').map(({ title }) => title)).toEqual([
    '健走',
    '组织职工体检',
  ])
  expect(await stages(plan)).toEqual(['in-force'])
  const report = ticked?.reports[0]?.id ?? id
  await post(member, plan, {
    kind: 'report-corrected',
    report,
    content: { date, work, status: 'done', note: '八十人参加' },
  })
  await post(member, plan, { kind: 'report-withdrawn', report: id })
  expect((await progress())?.reports).toMatchObject([{ id: report, note: '八十人参加' }])
})

test('[G1] a void plan takes no reports or changes to its list until it is adopted again', async () => {
  const { chair, member, plan, round, work = '', amend, progress, expectRefusal } = await adoptedPlan()
  await correct(chair, round, { yes: 2, no: 3 })
  const bodies: ProgressEvent[] = [
    reported({ work, status: 'done' }),
    { kind: 'work-ticked', done: [{ work, date: '2026-03-08' }] },
    { kind: 'row-added', title: '更换窗帘', section: null, span: null, unplanned: true },
    { kind: 'row-hidden', row: work, hidden: false },
  ]
  for (const body of bodies) await expectRefusal('plan-void', () => post(member, plan, body))
  await adopt(chair, await amend())
  for (const body of bodies) await post(member, plan, body)
  expect((await progress())?.counts.done).toBe(1)
})
