import { expect, test } from 'vitest'
import { currentFigures } from '#shared/year/summary/currentFigures.ts'
import { checkFigure, figuresIn } from '#shared/year/summary/figures.ts'
import { baselineOf, YEAR_PLAN } from '../../harness/progress.ts'
import { draft, type Entry } from '../../harness/summary.ts'
import outlined from '../../fixtures/summary/a793e3dLinks.json' with { type: 'json' }
import released from '../../fixtures/summary/releasedLinks.json' with { type: 'json' }

const baseline = baselineOf(YEAR_PLAN)
const YEAR: Entry[] = [
  ['健步走', { note: '80人参加', spent: 1800 }],
  ['体检', { status: 'postponed', until: '2027-03-01', note: '因医院改建' }],
  ['兴趣小组', { value: 7 }],
  ['满意率', { value: 86 }],
  ['零事故', { value: 1 }],
]
const { links, blocks } = draft(YEAR, { baseline })

function changes(stored: typeof links, entries: Entry[], plan = baseline): string[] {
  const figures = currentFigures(draft(entries, { baseline: plan }).progress, 'year-end')
  return stored.flatMap((link) => {
    const change = checkFigure(link, figures)
    return change ? `${link.text}→${change.update?.text ?? '?'}` : []
  })
}

test('the check finds exactly the figures that later reports changed', () => {
  expect(changes(links, YEAR)).toEqual([])
  expect(changes(links, [...YEAR, ['兴趣小组', { value: 1 }]])).toEqual(['7个→8个'])
  expect(changes(links, YEAR.with(0, ['健步走', { note: '全程5公里，85人参加', spent: 1800 }]))).toEqual([
    '80人→85人',
  ])
  expect(changes(links, [...YEAR, ['体检', {}]])).toEqual(['2027年→?', '3月→?', '1日→?', '1项→2项'])
})

test('the links that a released version drafted for the same reports are still checked', () => {
  expect(changes(released, YEAR)).toEqual([])
  expect(changes(released, [...YEAR, ['兴趣小组', { value: 1 }], ['体检', {}]])).toEqual([
    '已完成1项→已完成2项',
    '1项→0项',
    '7个→8个',
    '延期至2027年3月→?',
  ])
})

test('so are those of a793e3d, whose counts of units had words of their own', () => {
  const units = baselineOf(`${YEAR_PLAN}四、分会目标\n1、每个分会每年开展两次家访。\n`)
  const year: Entry[] = [...YEAR, ['运动会', { participants: 90 }], ['家访', { value: 7, outOf: 9 }]]
  expect(changes(outlined, year, units)).toEqual([])
  expect(changes(outlined, [...year, ['家访', { value: 8, outOf: 9 }], ['体检', {}]], units))
    .toMatchInlineSnapshot(`
    [
      "7个→8个",
      "推迟到2027年3月→?",
      "2个→1个",
      "2项→3项",
      "9个中的7个→9个中的8个",
    ]
  `)
})

test('a figure may be reworded but not renumbered, and an update keeps words typed after it', () => {
  const href = links.find(({ text }) => text === '7个')?.href ?? ''
  expect(checkFigure({ href, text: '七个' }, figuresIn(blocks))).toBeNull()
  expect(checkFigure({ href, text: '17个' }, figuresIn(blocks))?.update?.text).toBe('7个')
  const later = figuresIn(draft([...YEAR, ['兴趣小组', { value: 1 }]], { baseline }).blocks)
  expect(checkFigure({ href, text: '7个之多' }, later)?.update?.text).toBe('8个之多')
  expect(checkFigure({ href, text: '8个' }, later)).toBeNull()
})
