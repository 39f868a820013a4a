/** A field makes an item of a measure, and the year keeps one row for it. */
import { expect, test } from 'vitest'
import { baselineOf, progressOf } from '../../../../harness/progress.ts'

const PLAN = `2026年工会工作计划
一、主要措施
（一）抓好民主管理
1、完善厂务公开制度。每项决定都要让职工心里有数。
2、教育青年职工以主人翁精神投身车间生产工作。
3、继续办好职工书屋，由李明负责。
4、开展职工生日慰问活动。
（二）抓实两件事
一是要认真做好困难职工建档工作。二是开展合理化建议活动。
（三）办好职工食堂
食堂是职工最关心的地方，饭菜要可口，价格要公道。
二、月程安排
三月份：
1、职工生日慰问
2、举办健步走
`

const rowsOf = (text: string) => progressOf(baselineOf(text), []).rows

const SENTENCES = [
  '完善厂务公开制度',
  '教育青年职工以主人翁精神投身车间生产工作',
  '要认真做好困难职工建档工作',
  '开展合理化建议活动',
  '食堂是职工最关心的地方，饭菜要可口，价格要公道',
]

test.each(['（负责人：王芳）', '（本项负责人：王芳）', '（时间：5月；负责人：王芳）'])(
  'a measure with the tail %s is one row',
  (tail) => {
    const before = rowsOf(PLAN)
    const measures = before.filter(({ kind, owners }) => kind === 'measure' && owners.length === 0)
    expect(measures).toHaveLength(SENTENCES.length)
    for (const [index, words] of SENTENCES.entries()) {
      const rows = rowsOf(PLAN.replace(words, words + tail))
      const owned = rows.filter(({ owners }) => owners.some(({ name }) => name === '王芳'))
      expect(rows).toHaveLength(before.length)
      // Dated prose may have its heading before it.
      expect(owned.map(({ title }) => title)).toEqual([
        expect.toBeOneOf([measures[index]?.title, expect.stringContaining(words)]),
      ])
    }
  },
)

test.each([
  ['（一）读书会\n喜欢读书的职工自愿报名，每人推荐一本好书#。', '读书会'],
  ['（一）读书会\n喜欢读书的职工自愿报名，书目由大家商量#。', '读书会'],
  ['（一）主要方法\n1、以学育人#。组织班组学习安全规程，开展岗位练兵。\n2、办好食堂。', '以学育人'],
])('%j keeps its name when it gets an owner', (section, title) => {
  const rowsWith = (tail: string) => rowsOf(`2026年工作计划\n一、主要措施\n${section.replace('#', tail)}`)
  const [before, after] = [rowsWith(''), rowsWith('（本项负责人：王芳）')]
  expect(after.map((row) => row.title)).toEqual(before.map((row) => row.title))
  expect(after[0]).toMatchObject({ title, owners: [{ name: '王芳' }] })
})
