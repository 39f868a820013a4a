import { describe, expect, test } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { check } from '#shared/plan/check/check.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { type FixFields, fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'

const { front, blocks } = readSource(
  '2026年工作计划\n一、工作目标\n1、6月底前由王芳负责慰问12人次。\n二、月程安排\n四月份：\n1、5月中旬召开座谈会（待定）',
  testId,
)
type Kind = 'goal' | 'monthlyItem'
const readingOf = (plan: Plan, kind: Kind) => (kind === 'goal' ? plan.goals : plan.monthly)

/** The plan after a block is corrected and its text is then replaced. */
function after(kind: Kind, fields: FixFields, text: string) {
  const fix = fixOf(fields, readingOf(readPlan(front, blocks), kind))
  const edited = blocks.map((block): Block => (block.kind === kind ? { ...block, fix, text } : block))
  const plan = readPlan(front, edited)
  const lapsed = check(plan, front, edited).flatMap((finding) =>
    finding.kind === 'fix-lapsed' ? [finding.correction.values] : [],
  )
  return { reading: readingOf(plan, kind), goals: plan.goals, monthly: plan.monthly, lapsed }
}

/** The item with this text and these corrections. */
function itemReading(text: string, fix: string | null = null) {
  const edited = blocks.map((block): Block =>
    block.kind === 'monthlyItem' ? { ...block, text, fix } : block,
  )
  const plan = readPlan(front, edited)
  return { item: plan.monthly[0], findings: check(plan, front, edited) }
}

/** How often the item is due after this correction. */
const due = (fields: FixFields) =>
  after('monthlyItem', fields, '5月中旬召开座谈会（待定）').monthly[0]?.expected

test('a goal without a figure still has its deadline and owner', () => {
  const { goals } = after('goal', {}, '6月底前由王芳负责慰问。')
  expect(goals.map(({ value, deadline, owners }) => [value, deadline, owners])).toEqual([
    [null, { month: 6, part: 'late' }, ['王芳']],
  ])
})

describe('[R9] a correction', () => {
  test('survives edits to the surrounding text', () => {
    const { goals, lapsed } = after('goal', { value: 15 }, '年内走访慰问困难职工12人次，不漏一人。')
    expect([goals[0]?.value, goals[0]?.fixed, lapsed]).toEqual([15, ['value'], []])
  })
  test('follows its figure when another is inserted before it', () => {
    const { goals, lapsed } = after('goal', { value: 15 }, '新建小家3个，慰问12人次。')
    expect([goals.map(({ value }) => value), lapsed]).toEqual([[3, 15], []])
  })
  test.each<[string, FixFields, string]>([
    ['comparator of a figure that is gone', { comparator: '>=' }, '6月底前由王芳负责慰问。'],
    ['deadline', { deadline: { month: 9, part: null } }, '8月底前由王芳负责慰问12人次。'],
    ['owner', { owners: ['李红'] }, '6月底前由赵敏负责慰问12人次。'],
  ])('of a %s lapses when that text changes, and the check reports it', (_name, fields, text) => {
    const { goals, lapsed } = after('goal', fields, text)
    expect([goals[0]?.fixed, lapsed]).toEqual([[], [fields]])
  })
  test('of a changed figure lapses, and the check reports the whole figure', () => {
    const { goals, lapsed } = after('goal', { value: 15 }, '6月底前由王芳负责慰问18户。')
    expect([goals[0]?.value, goals[0]?.fixed]).toEqual([18, []])
    expect(lapsed).toEqual([{ comparator: '=', value: 15, unit: '人次' }])
  })
  test.each<[string, FixFields, string]>([
    ['month', { months: [7] }, '6月中旬召开座谈会（待定）'],
    ['part of the month', { part: 'late' }, '5月上旬召开座谈会（待定）'],
  ])('of an item’s %s lapses when the text names another', (_name, fields, text) => {
    const { monthly, lapsed } = after('monthlyItem', fields, text)
    expect([monthly[0]?.fixed, lapsed]).toEqual([[], [fields]])
  })
  test.each<[string, FixFields, string, string]>([
    ['a recurrence', { recurrence: { every: 'quarter', text: '每季度' } }, '每周五检查食堂', '每月检查食堂'],
    ['an amount', { amount: { value: 30_000, unit: '元' } }, '慰问，约2万元左右', '慰问，约5万元'],
  ])(
    'of %s applies, survives other edits, and lapses when its text changes',
    (_name, fields, around, gone) => {
      const first = around.replace('五', '').replace('约', '')
      const { item } = itemReading(first)
      const fix = fixOf(fields, item === undefined ? [] : [item])
      expect(itemReading(first, fix).item).toMatchObject({ ...fields, fixed: Object.keys(fields) })
      expect(itemReading(around, fix).item).toMatchObject(fields)
      const lapsed = itemReading(gone, fix)
      expect(lapsed.item).toMatchObject({ fixed: [] })
      expect(lapsed.findings).toContainEqual(expect.objectContaining({ kind: 'fix-lapsed' }))
    },
  )
  test('of an amount is a range with two ends and a single amount with one', () => {
    const words = '慰问，经费约2000—3000元'
    const range = { value: 2000, valueMax: 3500, unit: '元' }
    const single = { value: 2500, unit: '元' }
    expect(itemReading(words, fixOf({ amount: range })).item?.amount).toEqual({
      comparator: 'range',
      ...range,
    })
    const one = { comparator: '=', valueMax: null, ...single }
    expect(itemReading(words, fixOf({ amount: single })).item?.amount).toEqual(one)
  })
  test('of an amount keeps the text’s comparator unless it sets one', () => {
    const bounds = [{ comparator: '<=' }, { comparator: '=' }, {}] as const
    expect(
      bounds.map((bound) => {
        const fix = fixOf({ amount: { ...bound, value: 3000, unit: '元' } })
        return itemReading('慰问，经费约3000元', fix).item?.amount?.comparator
      }),
    ).toEqual(['<=', '=', 'about'])
  })
  test('of a recurrence changes how often the item is due', () => {
    expect(due({ recurrence: { every: 'week', text: '每周' } })).toBe(4)
    expect(due({ recurrence: null })).toBe(null)
    expect(due({ months: [], recurrence: { every: 'quarter', text: '每季度' } })).toBe(4)
  })
  test('of one field lapses without affecting the others', () => {
    const { monthly, lapsed } = after('monthlyItem', { months: [7], part: 'late' }, '6月中旬召开座谈会')
    expect(monthly[0]).toMatchObject({ months: [6], part: 'late', fixed: ['part'] })
    expect(lapsed).toEqual([{ months: [7] }])
  })
  test('that the text now agrees with is not reported', () => {
    expect(after('monthlyItem', { pending: false }, '5月中旬召开座谈会').lapsed).toEqual([])
    expect(after('goal', { value: 15 }, '6月底前由王芳负责慰问15人次。').lapsed).toEqual([])
  })
  test('without a recorded original reading never lapses', () => {
    const old = blocks.map((block) =>
      block.kind === 'goal' ? { ...block, fix: fixOf({ value: 15 }) } : block,
    )
    const words = old.map((block) => (block.kind === 'goal' ? { ...block, text: '慰问18人次' } : block))
    expect(readPlan(front, words).goals[0]?.value).toBe(15)
  })
  test('of an amount keeps a rate, unless it gives another figure as the total', () => {
    const amounts = [300, 9000].map(
      (value) => itemReading('慰问（经费：300元/人）', fixOf({ amount: { value, unit: '元' } })).item?.amount,
    )
    expect(amounts.map((amount) => [amount?.value, amount?.per])).toEqual([
      [300, '人'],
      [9000, undefined],
    ])
  })
  test.each(['{', '{"figures":7}', '{"figures":[{"value":15,"was":7}]}'])(
    'that is stored as %s corrects nothing',
    (json) => {
      const fix = JSON.stringify({ fixFigure0: json })
      expect(
        readPlan(
          front,
          blocks.map((block) => ({ ...block, fix })),
        ),
      ).toEqual(readPlan(front, blocks))
    },
  )
})
