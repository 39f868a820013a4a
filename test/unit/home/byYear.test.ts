import { expect, test } from 'vitest'
import { byYear } from '../../../client/features/plans/byYear.ts'

const plan = (from: string | null, text: string | null = null, title: string | null = null) => ({
  title,
  period: { from, to: from, text },
})

test('plans stand under their year, newest first, those without a plain year together at the end', () => {
  const plans = [
    plan(null, '201x年', '201x年工作计划'),
    plan('2026-09'),
    // Of one that only this device has listed so far.
    plan(null, null, '2027年工作计划'),
    plan(null),
    plan('2026-01'),
  ]
  expect(byYear(plans, '未写明时间').map(([year, rows]) => [year, rows.length])).toEqual([
    ['2027', 1],
    ['2026', 2],
    ['未写明时间', 2],
  ])
})
