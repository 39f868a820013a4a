/** A year that was adopted with `tracksTable` counts what its annex lists. */
import { expect, test } from 'vitest'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { awaitsReport } from '#shared/plugins/year/progress/rows.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { FRONT } from '#shared/text/roots.ts'
import { importDoc } from '../../../../harness/exporting.ts'
import { eventId, progressOf, reported, versionOf } from '../../../../harness/progress.ts'

const doc = importDoc(`2026年工会工作计划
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
2、组织职工体检（负责人：王芳）`)
doc.getMap(FRONT).set('fields', 'annex')
const plain = { ...versionOf(''), frozen: frozenPlanOf(doc) }
const byTable = { ...plain, tracksTable: true }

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
