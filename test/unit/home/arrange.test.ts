import { expect, test } from 'vitest'
import { currentPlan, withVersions } from '../../../client/features/plans/arrange.ts'
import { PlanId } from '#shared/plan/ids.ts'
import type { Stage } from '#shared/record/roles.ts'

const idOf = (name: string): PlanId => PlanId.parse(name.padEnd(22, '_'))
const row = (title: string, stage: Stage, amends?: string) => ({
  id: idOf(title),
  title,
  stage,
  amends: amends === undefined ? undefined : idOf(amends),
})
const SAMPLE = { ...row('sample', 'draft'), title: '云河小学工会2027年工作计划（示例）' }

test('adopted amendments hold the versions that they replaced; a drafted one replaces nothing', () => {
  const plans = [
    row('d', 'draft', 'c'),
    row('c', 'adopted', 'b'),
    row('b', 'adopted', 'a'),
    row('a', 'in-force'),
  ]
  expect(
    withVersions(plans).map(({ plan, earlier }) => [plan, ...earlier].map(({ title }) => title)),
  ).toEqual([['d'], ['c', 'b', 'a']])
})

test.each([
  ['a vote before a later draft', [row('a', 'draft'), row('b', 'consultation'), row('c', 'ballot')], 'c'],
  ['the plan in force before an older draft', [row('a', 'in-force'), row('b', 'draft')], 'a'],
  ['an open plan before a closed one', [row('a', 'closed'), row('b', 'draft')], 'b'],
  ['never a replaced version', [row('a', 'in-force'), row('b', 'adopted', 'a')], 'b'],
  ['never the sample', [SAMPLE], undefined],
])('Home leads with %s', (_, plans, title) => {
  expect(currentPlan(plans)?.title).toBe(title)
})
