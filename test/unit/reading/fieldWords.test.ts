import { describe, expect, it, vi } from 'vitest'
import type { FieldName } from '#shared/plan/fields.ts'
import { type Fix, printFix } from '#shared/plan/fix.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { emptyField, parseField } from '#shared/reading/reader/fields/values.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { readUncorrected } from '../../../client/features/fieldEditor/automatic.ts'
import { withCorrections } from '../../../client/features/fieldEditor/fieldWords.ts'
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

const SLOT: unknown = expect.any(Number)
const WAS = { comparator: '=', value: 20, unit: '名', metric: goal.metric }

/** The corrections after these words were typed in a field, with 读错了 checked. */
function corrected(reading: Goal | MonthlyItem, name: FieldName, typed: string, current: Fix = {}): Fix {
  const kind = 'task' in reading ? 'monthlyItem' : 'goal'
  const values = parseField(kind, name, typed) ?? emptyField(kind, name)
  return withCorrections(current, values, [reading])
}

describe('[R4] corrections made in the form', () => {
  it('hold only what differs from the text', () => {
    expect(corrected(goal, 'target', '20名')).toEqual({})
    expect(corrected(goal, 'owners', '王某、 李某，')).toEqual({ owners: ['王某', '李某'] })
    expect(corrected(goal, 'target', '至少１,200名')).toEqual({
      figures: [{ comparator: '>=', value: 1200, slot: SLOT, was: WAS }],
    })
    expect(corrected(goal, 'due', '9月中旬')).toEqual({
      deadline: { month: 9, part: 'mid' },
      was: { deadline: ['6 late'] },
    })
    expect(corrected(goal, 'due', '年底').deadline).toEqual({ month: null, part: 'year-end' })
  })
  it('can clear a field explicitly', () => {
    expect(corrected(goal, 'due', '')).toEqual({ deadline: null, was: { deadline: ['6 late'] } })
    expect(corrected(trip, 'due', '')).toMatchObject({ months: [], part: null })
  })
  it('reset the value and unit when the target is zero', () => {
    expect(corrected(goal, 'target', '零')).toEqual({
      figures: [{ comparator: 'zero', value: 0, unit: null, slot: SLOT, was: WAS }],
    })
  })
  it.each<[FieldName, string, Fix]>([
    ['frequency', '双周五下午', { recurrence: { every: '2weeks', text: '双周五下午' } }],
    ['budget', '3万元', { amount: { comparator: '=', value: 30_000, unit: '元' } }],
    ['budget', '500港元', { amount: { comparator: '=', value: 500, unit: '港元' } }],
    ['budget', '500元以内', { amount: { comparator: '<=', value: 500, unit: '元' } }],
    ['budget', '2000-3500元', { amount: { value: 2000, valueMax: 3500, unit: '元' } }],
  ])('cover an item’s %s: %s', (name, typed, fix) => {
    expect(corrected(trip, name, typed)).toEqual(fix)
  })
  it('are removed when the field matches the text again', () => {
    expect(corrected(goal, 'owners', '', { owners: ['王某'], pending: true })).toEqual({ pending: true })
  })
  it('keep a colleague’s concurrent correction', () => {
    expect(corrected(goal, 'owners', '王某', { deadline: null })).toEqual({
      deadline: null,
      owners: ['王某'],
    })
  })
})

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
