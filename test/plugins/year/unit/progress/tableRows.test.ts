/** A year that was adopted with `tracksTable` counts what its annex lists. With `omitsMeasures` it lists nothing else. */
import { expect, test } from 'vitest'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { awaitsReport } from '#shared/plugins/year/progress/rows.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { FRONT } from '#shared/text/roots.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { loadProgress } from '../../../../../server/plugins/year/progress/loadProgress.ts'
import { adopt, post } from '../../../../harness/adoption.ts'
import { bundleOf } from '../../../../harness/bundle.ts'
import { importDoc } from '../../../../harness/exporting.ts'
import { eventId, progressOf, reported, versionOf } from '../../../../harness/progress.ts'
import { committee } from '../../../../unit/adoption/committee.ts'

const TEXT = `2026年工会工作计划
一、工作目标
1、新建兴趣小组6个。
二、主要措施
1、加强理论学习。
2、做好困难职工帮扶工作。
3、关心退休职工生活。
三、月程安排
三月份：
1、每月召开委员例会
五月份：
1、每月召开委员例会
2、组织职工体检（负责人：王芳）`
const doc = importDoc(TEXT)
doc.getMap(FRONT).set('fields', 'annex')
const plain = { ...versionOf(''), frozen: frozenPlanOf(doc) }
const byTable = { ...plain, tracksTable: true }
const onlyTable = { ...byTable, omitsMeasures: true }

test('it has the annex’s rows, and other work counts while it has a report', () => {
  const baseline = buildBaseline(byTable)
  const { rows, counts } = progressOf(baseline, [])
  expect(
    rows
      .filter(awaitsReport)
      .map(({ block }) => String(block))
      .toSorted(),
  ).toEqual(plain.frozen.annex?.rows.map(({ block }) => String(block)).toSorted())
  expect(counts.total).toBe(4)
  const optional = rows.filter(({ isOptional }) => isOptional)
  expect(optional).toHaveLength(3)
  const report = reported({ work: optional[0]?.key, status: 'done' })
  expect(progressOf(baseline, [report]).counts).toMatchObject({ total: 5, done: 1 })
  expect(progressOf(baseline, [report, { kind: 'report-withdrawn', report: eventId(0) }]).counts).toEqual(
    counts,
  )
})

test('another year counts its measures and no goal, whatever its amendment asks for', () => {
  for (const baseline of [buildBaseline(plain), buildBaseline(plain, byTable)]) {
    const { rows, counts } = progressOf(baseline, [])
    expect([counts.total, rows.filter(awaitsReport).length]).toEqual([5, 6])
  }
  expect(progressOf(buildBaseline(byTable, plain), []).counts.total).toBe(4)
})

test('a year that omits measures has only the annex’s rows, and the keys of any other year', () => {
  const [baseline, other] = [buildBaseline(onlyTable), buildBaseline(byTable)]
  const { rows, counts } = progressOf(baseline, [])
  expect(rows.map(({ block }) => String(block)).toSorted()).toEqual(
    plain.frozen.annex?.rows.map(({ block }) => String(block)).toSorted(),
  )
  expect(counts).toEqual(progressOf(other, []).counts)
  expect(baseline).toEqual({ ...other, measures: other.measures.map((one) => ({ ...one, proposed: false })) })
})

const measuresOf = (...versions: Parameters<typeof buildBaseline>) =>
  progressOf(buildBaseline(...versions), []).rows.filter(({ kind }) => kind === 'measure')

test('the first version decides whether a year omits measures', () => {
  expect(measuresOf(onlyTable, plain)).toHaveLength(0)
  expect(measuresOf(byTable, onlyTable)).toHaveLength(3)
  expect(measuresOf(plain, onlyTable)).toHaveLength(3)
})

test('the server’s round omits measures, also after an amendment, and a program can still report on one', async () => {
  const { chair, app } = await committee()
  const plan = await chair.plan(TEXT)
  await adopt(chair, plan)
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  await adopt(chair, amendment)
  const progress = await loadProgress(app.store, amendment)
  expect(progress?.rows.map(({ kind }) => kind)).toEqual(['standing', 'standing', 'monthly', 'goal'])
  const work = progress?.baseline.measures.find(({ title }) => title.includes('理论学习'))?.key
  await post(chair, plan, reported({ work, status: 'done' }))
  expect((await loadProgress(app.store, plan))?.counts).toMatchObject({ total: 5, done: 1 })
  expect((await bundleOf(app, plan)).round).toMatchObject({ omitsMeasures: true })
})
