import { expect, test, vi } from 'vitest'
import { foldableLabels } from '../../../client/editor/readings/foldedLabels.ts'
import { readingMarksIn } from '../../../client/editor/readings/readingMarks.ts'
import { DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { fixOf } from '../../harness/correcting.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const FRONT = { title: null, organisation: null, period: null, kind: null, numbering: DEFAULT_NUMBERING }

function show(kind: 'goal' | 'monthlyItem', text: string, fix: string | null = null): string[] {
  const plan = readPlan(FRONT, [{ id: BlockId.parse('a'), kind, text, months: [3], fix }])
  const marks = readingMarksIn(text, kind === 'goal' ? plan.goals : plan.monthly, '3')
  return marks.map(({ start, end }) => text.slice(start, end))
}

test.each([
  ['goal', '年底前新建书屋两间，由陈静负责。', ['两间', '年底前', '陈静']],
  ['goal', '举办讲座4场，编印简报4期。', ['4场', '4期']],
  ['goal', '上半年舉辦講座4場。', ['4場', '上半年']],
  ['monthlyItem', '下旬慰问职工，经费3万元（待定）', ['下旬', '待定', '3万元']],
  ['monthlyItem', '每周五检查食堂', ['每周五']],
] as const)('a %s is marked on its own words: %s', (kind, text, marked) => {
  expect(show(kind, text)).toEqual(marked)
})

test.each([
  ['301室插花 2000', '2000'],
  ['Every month - news, £15 a month', '£15 a month'],
])('the price of the task %s is marked', (text, price) => {
  const { monthly } = readPlan(FRONT, [
    { id: BlockId.parse('a'), kind: 'monthlyItem', text, months: [3], row: 'task' },
  ])
  const marks = readingMarksIn(text, monthly, '3').map(({ start, end }) => text.slice(start, end))
  expect(marks.at(-1)).toBe(price)
})

test('a corrected value is not marked on the words that it overrides', () => {
  expect(show('goal', '由王芳负责举办讲座4场。', fixOf({ owners: ['李红'] }))).toEqual(['4场'])
})

test.each([
  ['春游（负责人：王芳；经费：300元）。', ['（负责人：王芳；经费：300元）']],
  ['Fair (Lead: Tom; Budget: £500)', [' (Lead: Tom; Budget: £500)']],
  ['春游（雨天顺延；负责人：王芳）', []],
  ['春游，负责人：王芳', []],
  ['（负责人：王芳）', []],
])('only brackets that hold nothing but fields fold: %s', (text, folded) => {
  expect(foldableLabels(text).map(({ start, end }) => text.slice(start, end))).toEqual(folded)
})
