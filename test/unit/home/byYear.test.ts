import { expect, test } from 'vitest'
import { byYear } from '../../../client/features/plans/byYear.ts'

const plan = (from: string | null, text: string | null = null, title: string | null = null) => ({
  title,
  period: { from, to: from, text },
})

test('groups plans by year, newest first, with unknown years last', () => {
  const plans = [
    plan(null, '201x年', '201x年工作计划'),
    plan('2026-09'),
    // A plan that has not synced yet, so it has only a title.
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
