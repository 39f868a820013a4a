import { describe, expect, it, vi } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import type { Deadline, Goal } from '#shared/plan/plan.ts'
import { formatDeadline } from '#shared/reading/render/notes.ts'
import { goalLabels } from '../../../client/editor/readings/fieldLabels.ts'
import { targetWords } from '../../../client/editor/readings/targetWords.ts'
import { exactFigure, readingWords } from '../../../client/i18n/readings.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

type Target = [Goal['comparator'], number | null, string | null, (number | null)?]

const formatTarget = (
  language: 'zh-Hans' | 'zh-Hant' | 'en',
  [comparator, value, unit, valueMax = null]: Target,
): string | null => targetWords({ comparator, value, unit, valueMax }, readingWords[language])

describe('formatting a goal’s target', () => {
  it.each<[Target, string | null, string | null]>([
    [['=', 6, '个'], '6个', '6 个'],
    [['>=', 20, '家'], '≥20家', '≥ 20 家'],
    [['<=', 3, '起'], '≤3起', '≤ 3 起'],
    [['range', 5, '名', 10], '5–10名', '5–10 名'],
    [['range', 10_000, '元', 20_000], '1万–2万元', '10,000–20,000 元'],
    [['range', 200, '£', 300], '£200–£300', '£200–£300'],
    [['about', 30_000, '元'], '约3万元', 'about 30,000 元'],
    [['=', 12_500, '元'], '1.25万元', '12,500 元'],
    [['=', 12_345, '元'], '12345元', '12,345 元'],
    [['=', 90, '%'], '90%', '90%'],
    [['all', null, null], '全部', 'all'],
    [['zero', 0, '起'], '零', 'none at all'],
    [['=', null, null], null, null],
  ])('%j is %s', (target, hans, en) => {
    expect(formatTarget('zh-Hans', target)).toBe(hans)
    expect(formatTarget('en', target)).toBe(en)
  })

  it('uses 萬 in Traditional Chinese', () => {
    expect(formatTarget('zh-Hant', ['about', 60_000, '元'])).toBe('約6萬元')
  })
})

const deadline = (month: number | null, part: NonNullable<Deadline>['part']): string =>
  formatDeadline({ month, part }, 'zh-Hans')

describe('formatting a deadline', () => {
  it.each([
    [6, 'late', '6月下旬'],
    [9, null, '9月'],
    [null, 'first-half', '上半年'],
    [null, 'second-half', '下半年'],
    [12, 'year-end', '年底'],
    [null, null, ''],
  ] as const)('month %s, part %s is %s', (month, part, words) => {
    expect(deadline(month, part)).toBe(words)
  })

  it('is empty without a deadline', () => {
    expect(formatDeadline(null, 'zh-Hans')).toBe('')
  })
})

const chipsOf = (goal: Goal): string[] => goalLabels(goal).map(({ words }) => words)

it('chips format the target and deadline', () => {
  const goal: Goal = {
    block: BlockId.parse('a'),
    quote: '',
    start: 0,
    source: 'block',
    doubt: null,
    fixed: [],
    metric: '',
    comparator: 'zero',
    value: 0,
    valueMax: null,
    unit: null,
    deadline: { month: null, part: 'year-end' },
    owners: [],
  }
  expect(chipsOf(goal)).toEqual(['零', '年底'])
  const endOfJune = { deadline: { month: 6, part: 'late' }, words: { due: '6月底' } } as const
  expect(chipsOf({ ...goal, ...endOfJune })).toEqual(['零', '6月底'])
  expect(chipsOf({ ...goal, comparator: '>=', value: 60_000, unit: '元', deadline: null })).toEqual([
    '≥6万元',
  ])
})

it.each([
  [275.5, '£', '£275.50'],
  [1275.25, '£', '£1,275.25'],
  [9000, 'HK$', 'HK$9,000'],
  [2.5, '万元', '2.5万元'],
])('%d %s is shown as %s', (value, unit, shown) => {
  expect(exactFigure(value, unit)).toBe(shown)
})
