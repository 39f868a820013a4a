/** What is not a measure: dropped words, and the lines of a budget. */
import { expect, test } from 'vitest'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { costWith, entryWith, linesIn, planOf, written } from '../../../../harness/operations.ts'
import { measuresIn, progressOf, versionOf } from '../../../../harness/progress.ts'

function expectMeasures(text: ReadText, titles: readonly string[]): void {
  const { rows } = progressOf(buildBaseline(versionOf(text)), [])
  expect(rows.filter(({ kind }) => kind === 'measure').map(({ title }) => title)).toEqual(titles)
}

function measureWith(text: ReadText, words: string): EntryRef {
  const measure = measuresIn(text).find(({ title }) => title.includes(words))
  if (measure === undefined) throw new Error(`no measure has ${words}`)
  return measure
}

const WORK =
  '## 一、主要措施\n1、完善厂务公开制度。\n2、办好职工书屋。\n## 二、其他工作\n一是做好困难职工建档工作。二是开展合理化建议活动。'

test('a dropped measure keeps its words and is not tracked, also under another number', () => {
  const text = planOf(WORK)
  expect(text.plan.dropped).toBeUndefined()
  const after = written(
    text,
    ...['书屋', '建档'].map((words) => ({ type: 'drop' as const, entry: measureWith(text, words) })),
  )
  expect(after.blocks).toEqual(text.blocks)
  expectMeasures(after, ['完善厂务公开制度', '开展合理化建议活动'])
  const shorter = written(after, { type: 'delete', entry: measureWith(after, '厂务') })
  expect(linesIn(shorter)[1]).toBe('1、办好职工书屋。')
  expectMeasures(shorter, ['开展合理化建议活动'])
})

test.each([
  ['goal', '1、全年组织春游不少于2次。'],
  ['item', '1、关心职工，在3月组织春游活动。'],
])('the words of a dropped %s do not come back as a measure', (kind, line) => {
  const text = planOf(`## 一、主要措施\n${line}\n2、办好职工书屋。`)
  const after = written(text, { type: 'drop', entry: entryWith(text, '春游') })
  expect(after.plan.dropped).toMatchObject([{ kind }])
  expectMeasures(after, ['办好职工书屋'])
})

test.each(['经费预算：\n1、', '经费预算：1、'])(
  'the costs below %j are no measures, counted or not',
  (label) => {
    const text = planOf(
      `## 一、主要措施\n1、开展读书活动，经费500元。\n## 二、篮球比赛\n比赛共十二场，欢迎各分会组队报名参加。\n${label}购买篮球：250元\n2、打印报名传单：10张×2元=20元`,
    )
    const titles = measuresIn(text).map(({ title }) => title)
    expect(titles).toContain('开展读书活动')
    expect(titles.join()).not.toMatch(/购买|传单/u)
    expectMeasures(written(text, { type: 'drop', entry: costWith(text, '传单') }), titles)
  },
)
