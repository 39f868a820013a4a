import { expect, test, vi } from 'vitest'
import { marksAndChips } from '../../../client/editor/readings/readingMarks.ts'
import { DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { fixOf } from '../../harness/correcting.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const FRONT = { title: null, organisation: null, period: null, kind: null, numbering: DEFAULT_NUMBERING }

function show(kind: 'goal' | 'monthlyItem', text: string, fix: string | null = null) {
  const plan = readPlan(FRONT, [{ id: BlockId.parse('a'), kind, text, months: [3], fix }])
  const { marks, chips } = marksAndChips(text, kind === 'goal' ? plan.goals : plan.monthly, '3')
  return { marked: marks.map(({ start, end }) => text.slice(start, end)), chips: chips.length }
}

test.each([
  ['goal', '年底前新建书屋两间，由陈静负责。', ['两间', '年底前', '陈静']],
  ['goal', '举办讲座4场，编印简报4期。', ['4场', '4期']],
  ['goal', '上半年舉辦講座4場。', ['4場', '上半年']],
  ['monthlyItem', '下旬慰问职工，经费3万元（待定）', ['下旬', '待定', '3万元']],
  ['monthlyItem', '每周五检查食堂', ['每周五']],
] as const)('a %s is marked on its own words: %s', (kind, text, marked) => {
  expect(show(kind, text)).toEqual({ marked, chips: 0 })
})

test('a correction and an open question get a chip', () => {
  expect(show('goal', '由王芳负责举办讲座4场。', fixOf({ owners: ['李红'] }))).toEqual({
    marked: ['4场'],
    chips: 1,
  })
  expect(show('goal', '筹集慰问金600010000元。')).toEqual({ marked: ['600010000元'], chips: 1 })
})
