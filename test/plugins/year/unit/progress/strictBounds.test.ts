/** A bound that excludes its figure is scored so only in a year that was adopted with it. */
import { expect, test } from 'vitest'
import { type AdoptedVersion, buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { formatGoal } from '#shared/plugins/year/progress/format.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import { progressOf, reported, versionOf } from '../../../../harness/progress.ts'
import { missingBaseline } from '../../../../harness/upgrade/years.ts'

const adopted = (goal: string): AdoptedVersion => ({
  ...versionOf(`2026年工作计划\n一、工作目标\n1、${goal}。`),
  reading: READING,
})

function resultOf(report: Partial<ReportContent>, ...versions: Parameters<typeof buildBaseline>) {
  const baseline = missingBaseline(...versions)
  const [goal] = progressOf(baseline, [reported({ goal: baseline.goals[0]?.key, ...report })]).goals
  if (goal === undefined) throw new Error('the plan has no goal')
  return goal
}

test.each([
  ['投诉少于20件', ['met', 'not-met', 'not-met']],
  ['投诉不超过20件', ['met', 'met', 'not-met']],
  ['发展会员超过20人', ['short', 'short', 'met']],
  ['发展会员20人以上', ['short', 'met', 'met']],
])('%s with 19, 20 and 21 is %j', (goal, verdicts) =>
  expect([19, 20, 21].map((value) => resultOf({ value }, adopted(goal)).verdict)).toEqual(verdicts),
)

test('the result names the bound, and no shortfall of 0', () =>
  expect(formatGoal(resultOf({ value: 20 }, adopted('发展会员超过20人')), 'zh-Hans')).toBe(
    '目标超过20人，实际20人',
  ))

test('a share of units must exceed a strict percentage', () => {
  const baseline = buildBaseline(adopted('建会率超过90%'))
  const goal = baseline.goals[0]?.key ?? ''
  const verdictOf = (value: number) =>
    progressOf(baseline, [
      { kind: 'goal-counted', row: goal, counting: 'units' },
      reported({ goal, value, outOf: 10 }),
    ]).goals[0]?.verdict
  expect([9, 10].map(verdictOf)).toEqual(['short', 'met'])
})

test('[O5] a year that 0.8 adopted keeps its score, also after an amendment', () => {
  const today = adopted('投诉少于20件')
  const { plan } = today.frozen
  const goals = plan.goals.map(({ strict: _strict, ...goal }) => goal)
  const earlier = { ...today, reading: 10, frozen: { ...today.frozen, plan: { ...plan, goals } } }
  expect(resultOf({ value: 20 }, earlier).verdict).toBe('met')
  expect(resultOf({ value: 20 }, earlier, today).verdict).toBe('met')
  expect(resultOf({ value: 20 }, today, today).verdict).toBe('not-met')
})
