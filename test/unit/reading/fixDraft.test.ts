import { describe, expect, it, vi } from 'vitest'
import { printFix } from '#shared/plan/fix.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { fixWords } from '../../../client/features/fix/messages.ts'
import { readUncorrected } from '../../../client/features/fix/automatic.ts'
import {
  applyFormEdits,
  type GoalDraft,
  goalDraft,
  goalFields,
  isFigure,
  itemDraft,
  itemFields,
} from '../../../client/features/fix/fixDraft.ts'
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
const DEFAULTS = fixWords['zh-Hans']
const WAS = { comparator: '=', value: 20, unit: '名', metric: goal.metric }

/** The correction produced by these form changes on an uncorrected goal. */
function corrected(change: Partial<GoalDraft>, current: Goal = goal as Goal, automatic: Goal = current) {
  const initial = goalDraft(current)
  return applyFormEdits(
    {},
    {
      initial: goalFields(initial),
      edited: goalFields({ ...initial, ...change }),
      automatic: goalFields(goalDraft(automatic)),
    },
    [automatic],
  )
}

describe('[R4] corrections made in the form', () => {
  it('are empty when nothing changed', () => {
    expect(corrected({})).toEqual({})
    const initial = itemFields(itemDraft(trip), DEFAULTS)
    expect(applyFormEdits({}, { initial, edited: initial, automatic: initial }, [trip])).toEqual({})
  })
  it('hold only what differs from the text', () => {
    expect(corrected({ owners: '王某、 李某，' })).toEqual({ owners: ['王某', '李某'] })
    expect(corrected({ comparator: '>=', value: '１,200' })).toEqual({
      figures: [{ comparator: '>=', value: 1200, slot: SLOT, was: WAS }],
    })
    expect(corrected({ when: '9', part: 'mid' })).toEqual({
      deadline: { month: 9, part: 'mid' },
      was: { deadline: ['6 late'] },
    })
    expect(corrected({ when: 'year-end', part: 'mid' })).toEqual({
      deadline: { month: null, part: 'year-end' },
      was: { deadline: ['6 late'] },
    })
  })
  it('can clear a field explicitly', () => {
    expect(corrected({ when: '' })).toEqual({ deadline: null, was: { deadline: ['6 late'] } })
    expect(itemFields({ ...itemDraft(trip), months: [] }, DEFAULTS)).toMatchObject({ months: [], part: null })
  })
  it('reset the value and unit when the comparator is zero', () => {
    expect(corrected({ comparator: 'zero' })).toEqual({
      figures: [{ comparator: 'zero', value: 0, unit: null, slot: SLOT, was: WAS }],
    })
  })
  it('cover recurrence and amount, with default wording and unit', () => {
    const initial = itemDraft(trip)
    const fields = (change: Partial<typeof initial>) => itemFields({ ...initial, ...change }, DEFAULTS)
    const fix = (change: Partial<typeof initial>) =>
      applyFormEdits({}, { initial: fields({}), edited: fields(change), automatic: fields({}) }, [trip])
    expect(fix({ every: '2weeks', often: '双周五下午' })).toEqual({
      recurrence: { every: '2weeks', text: '双周五下午' },
    })
    expect(fix({ every: 'quarter', often: ' ' })).toEqual({
      recurrence: { every: 'quarter', text: '每季度' },
    })
    expect(fix({ amount: '3万' })).toEqual({
      amount: { comparator: '=', value: 30_000, unit: '元' },
    })
    expect(fix({ amount: '500', unit: '港元' })).toEqual({
      amount: { comparator: '=', value: 500, unit: '港元' },
    })
    expect(fix({ bound: '<=', amount: '500' })).toEqual({
      amount: { comparator: '<=', value: 500, unit: '元' },
    })
    expect(fix({ bound: 'range', amount: '2000', amountMax: '3500' })).toEqual({
      amount: { value: 2000, valueMax: 3500, unit: '元' },
    })
    expect(fix({ unit: '港元' })).toEqual({})
  })
  it('are removed when the form matches the text again', () => {
    const fixed = { ...goal, owners: ['王某'], fixed: ['owners'] }
    const initial = goalFields(goalDraft(fixed))
    const automatic = goalFields(goalDraft(goal))
    expect(
      applyFormEdits({ owners: ['王某'], pending: true }, { initial, edited: automatic, automatic }, [goal]),
    ).toEqual({
      pending: true,
    })
  })
  it('keep a colleague’s concurrent correction', () => {
    const initial = goalFields(goalDraft(goal))
    const edited = { ...initial, owners: ['王某'] }
    expect(applyFormEdits({ deadline: null }, { initial, edited, automatic: initial }, [goal])).toEqual({
      deadline: null,
      owners: ['王某'],
    })
  })
  it('reject a value that is not a number', () => {
    expect(['20', '', '3万', '二十', '很多'].map(isFigure)).toEqual([true, true, true, true, false])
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
