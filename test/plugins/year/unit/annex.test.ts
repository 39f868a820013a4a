import { expect, test } from 'vitest'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { FRONT } from '#shared/text/roots.ts'
import { importDoc } from '../../../harness/exporting.ts'
import { versionOf } from '../../../harness/progress.ts'

test('a year has the same rows and budget whether or not its plan has an annex', () => {
  const doc = importDoc(`2026年工作计划
一、主要工作
1、加强理论学习（本项负责人：王芳）。工会委员要善于学习。
2、新建2个职工书屋（负责人：李明；经费：6000元）。
3、做好困难职工帮扶工作。`)
  const baseline = () => buildBaseline({ ...versionOf(''), frozen: frozenPlanOf(doc) })
  const inline = baseline()
  doc.getMap(FRONT).set('fields', 'annex')
  expect(baseline()).toEqual(inline)
  expect(inline.total?.sums[0]?.total.value).toBe(6000)
})
