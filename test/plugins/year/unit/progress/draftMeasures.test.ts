import { expect, test } from 'vitest'
import type { Block } from '#shared/plan/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { verdictKey } from '#shared/plan/verdicts.ts'
import { measureFinder } from '#shared/plugins/year/progress/draftMeasures.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { baselineOf, progressOf } from '../../../../harness/progress.ts'
import { testId } from '../../../../harness/ids.ts'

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

function draftOf(text: string, change: (block: Block) => Block = (block) => block) {
  let count = 0
  const { front, blocks } = blocksOfText(documentOf(text), () => BlockId.parse(`b${count++}`))
  const read = (own: readonly Block[]) => ({ blocks: own, ...makeReader()(front, own) })
  const reword = (from: string, to: string) =>
    read(blocks.map((block) => (block.text === from ? { ...block, text: to } : block)))
  return { ...read(blocks.map(change)), reword }
}
const rowsOf = (text: string) => progressOf(baselineOf(text), []).rows
const wordsOf = (draft: ReturnType<typeof draftOf>): string[] =>
  measureFinder()(draft).map(
    ({ block, start, end }) => draft.blocks.find(({ id }) => id === block)?.text.slice(start, end) ?? '',
  )

test('a draft lists the measures that would be rows without an owner, each with its sentence', () => {
  const tracked = rowsOf(PLAN).filter(({ kind, owners }) => kind === 'measure' && owners.length === 0)
  const listed = measureFinder()(draftOf(PLAN))
  expect(listed.map(({ block, title }) => [block, title])).toEqual(
    tracked.map(({ block, title }) => [block, title]),
  )
  expect(wordsOf(draftOf(PLAN))).toEqual([
    expect.stringMatching(/完善厂务公开制度$/u),
    expect.stringMatching(/投身车间生产工作$/u),
    '要认真做好困难职工建档工作',
    '开展合理化建议活动',
    '食堂是职工最关心的地方，饭菜要可口，价格要公道',
  ])
})

test.each(['（负责人：王芳）', '（本项负责人：王芳）', '（时间：5月；负责人：王芳）'])(
  'a measure with the tail %s is one row',
  (tail) => {
    const before = rowsOf(PLAN)
    const listed = measureFinder()(draftOf(PLAN))
    for (const [index, words] of wordsOf(draftOf(PLAN)).entries()) {
      const text = PLAN.replace(words, words + tail)
      const rows = rowsOf(text)
      const owned = rows.filter(({ owners }) => owners.some(({ name }) => name === '王芳'))
      expect(rows).toHaveLength(before.length)
      // Dated prose may have its heading before it.
      expect(owned.map(({ title }) => title)).toEqual([
        expect.toBeOneOf([listed[index]?.title, expect.stringContaining(words)]),
      ])
      expect(measureFinder()(draftOf(text))).toHaveLength(listed.length - 1)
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

test('the list is the same array after an item changes, unless the item repeats a measure', () => {
  const [find, draft] = [measureFinder(), draftOf(PLAN)]
  const listed = find(draft)
  expect(find(draft.reword('举办健步走', '举办健步走（负责人：王芳）'))).toBe(listed)
  expect(find(draft.reword('举办健步走', '合理化建议'))).toEqual(listed.toSpliced(3, 1))
})

test('a span leaves out struck words', () => {
  const draft = draftOf(PLAN.replace('一是要认真', '一是要暂时认真'), (block) =>
    block.text.startsWith('一是') ? { ...block, marks: [{ name: 'strike', from: 3, to: 5 }] } : block,
  )
  expect(measureFinder()(draft)[2]).toMatchObject({ start: 2, end: 15, title: '认真做好困难职工建档工作' })
})

test('an item that a member rejected does not come back as a measure', () => {
  const { front, blocks } = blocksOfText(
    documentOf('2027年工作计划\n一、主要措施\n1、5月举办职工棋赛。\n2、开展合理化建议活动。'),
    testId,
  )
  const { monthly } = makeReader()(front, blocks).plan
  const verdicts = Object.fromEntries(monthly.map((item) => [verdictKey(item), 'wrong' as const]))
  const draft = { blocks, ...makeReader()({ ...front, verdicts }, blocks) }
  expect([monthly.length, draft.plan.monthly.length]).toEqual([1, 0])
  expect(measureFinder()(draft).map(({ title }) => title)).toEqual(['开展合理化建议活动'])
})
