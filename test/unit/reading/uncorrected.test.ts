import { expect, it, vi } from 'vitest'
import { printFix } from '#shared/plan/decisions/fix.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { readUncorrected } from '../../../client/features/fieldEditor/automatic.ts'
import { testId } from '../../harness/ids.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const { front, blocks } = readSource(
  '2026年工作计划\n一、工作目标\n1、6月底前新发展会员20名。\n二、安排\n四月下旬：\n1、春游\n2、体检（待定）',
  testId,
)
const plan = readPlan(front, blocks)
const [goal] = plan.goals
const [trip, checkup] = plan.monthly
if (goal === undefined || trip === undefined || checkup === undefined)
  throw new Error('the sample is misread')

it('readUncorrected ignores corrections but still applies the month heading', () => {
  const fixed = blocks.map((block) => ({
    ...block,
    fix:
      block.id === goal.block || block.id === checkup.block
        ? printFix({ owners: ['王某'], part: null })
        : null,
  }))
  expect(readPlan(front, fixed).monthly.map(({ part }) => part)).toEqual(['late', null])
  const uncorrected = readUncorrected(front, fixed)
  expect(uncorrected.get(goal.block)?.goal).toEqual(goal)
  expect(uncorrected.get(checkup.block)?.item).toMatchObject({
    months: [4],
    part: 'late',
    pending: true,
    owners: [],
  })
  expect(uncorrected.has(trip.block)).toBe(false)
})
