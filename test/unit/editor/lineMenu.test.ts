/** Which words an answer of the line menu reaches, and the rows that they give afterwards. */
import { expect, test } from 'vitest'
import type { BlockId } from '#shared/plan/ids.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { lineMenu } from '../../harness/merge/clientModules.ts'
import { linesIn, planOf, tableOf, written } from '../../harness/operations.ts'

const { lineOperations, lineSubject, offersCost, sectionSubject, lineAnswerOf } = lineMenu
type Subject = ReturnType<typeof lineSubject>

const typedOf = (text: ReadText) => ({ ...text, labels: [] })

function blockWith({ blocks }: ReadText, words: string): BlockId {
  const block = blocks.find(({ text }) => text.includes(words))
  if (block === undefined) throw new Error(`no line has ${words}`)
  return block.id
}

const lineWith = (text: ReadText, words: string): Subject =>
  lineSubject(typedOf(text), blockWith(text, words))

/** The rows after an answer, which must leave the words as they are. */
function rowsAfter(text: ReadText, subject: Subject | null, answer: Parameters<typeof lineOperations>[2]) {
  if (subject === null) throw new Error('nothing to answer')
  const after = written(text, ...lineOperations(typedOf(text), subject, answer))
  expect(linesIn(after)).toEqual(linesIn(text))
  const { goals, monthly, costs = [] } = after.plan
  return {
    goals: goals.map(({ quote }) => quote),
    tasks: monthly.map(({ quote }) => quote),
    costs: costs.length,
  }
}

test('[R13] a task in a paragraph becomes a goal in its own words', () => {
  const text = planOf('## 一、主要措施\n各小组要爱护器材；5月举办羽毛球赛。')
  expect(rowsAfter(text, lineWith(text, '羽毛球'), 'goal')).toEqual({
    goals: [expect.not.stringContaining('器材')],
    tasks: [],
    costs: 0,
  })
})

test.each([
  ['goal', { goals: [expect.stringContaining('两次')], tasks: [] }],
  ['monthlyItem', { goals: [], tasks: [expect.stringContaining('义诊')] }],
] as const)('a line that gave both a goal and a task keeps only its %s', (answer, rows) => {
  const text = planOf('## 一、主要措施\n1. 每年组织两次义诊活动,时间安排在每年五月份和十一月份的第一个周末。')
  const subject = lineWith(text, '义诊')
  expect(lineAnswerOf(typedOf(text), subject)).toBeNull()
  expect(rowsAfter(text, subject, answer)).toMatchObject(rows)
})

test('a section’s tasks are its lines and list items, without headings, labelled fields or the signature', () => {
  const text = planOf(
    [
      '## 一、其他工作',
      '整理会员档案',
      '负责人：王芳',
      '### （一）场地',
      '• 粉刷活动室',
      '桐湾小学工会',
      '2027年1月4日',
    ].join('\n\n'),
  )
  const section = sectionSubject(typedOf(text), blockWith(text, '其他工作'))
  expect(rowsAfter(text, section, 'monthlyItem').tasks).toEqual(['整理会员档案', '粉刷活动室'])
})

test('a row of a table that gave no rows is named by its longest cell, from any of its cells', () => {
  const text = planOf(`## 一、其他${tableOf('甲|乙', 'A1|更换活动室的窗帘')}`)
  expect(rowsAfter(text, lineWith(text, 'A1'), 'monthlyItem').tasks).toEqual(['更换活动室的窗帘'])
})

test('a line can be only a cost if it is clear which sum that is, and what it comes to', () => {
  const lines = ['租车600元', '门票每人40元', '横幅80元，矿泉水120元', '带好雨具', '报刊 700', '去301室']
  const text = planOf(`## 一、备忘\n${lines.join('\n\n')}`)
  expect(lines.filter((line) => offersCost(typedOf(text), lineWith(text, line)))).toEqual([
    '租车600元',
    '报刊 700',
  ])
})
