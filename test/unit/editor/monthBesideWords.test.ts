import { expect, test } from 'vitest'
import type { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { editorOf, rowWith, setCell, typedOf } from '../../harness/taskRows.ts'

const textsOf = (author: HeadlessEditor): string[] => typedOf(author).blocks.map(({ text }) => text)
const inTable = (time: string): string =>
  `# 2027年工作计划\n\n| 时间 | 工作内容 |\n|---|---|\n| 3月 | 春游 |\n| 4月 | 体检 |\n| ${time} | 合唱 |`
const inSchedule = (item: string): string => `2027年工作计划\n一、月度安排\n三月份：\n1、${item}`

test.each([
  [inTable('周六上午9:00'), '5', '周六上午9:00（5月）', [5]],
  [inTable('第3周'), '5月、6月', '第3周（5月、6月）', [5, 6]],
  [inSchedule('合唱（时间：第3周）'), '5月', '合唱（时间：第3周（5月））', [5]],
  [inSchedule('合唱（时间：周六上午9:00）'), '5月', '合唱（时间：周六上午9:00）', [5]],
  [inSchedule('中旬组织合唱'), '5月', '5月中旬组织合唱', [5]],
  ['Plan 2027\n## Schedule\nMarch:\n1. Choir (Date: 8th)', 'May', 'Choir (Date: 8th May)', [5]],
  [
    '合唱方案\n一、活动时间：第3周\n二、活动地点：礼堂',
    '5月',
    '活动时间：第3周（5月）\n二、活动地点：礼堂',
    [5],
  ],
])('a month is added to words that lack one: %j', async (source, due, text, months) => {
  const author = editorOf(source)
  const title = source.includes('Choir') ? 'Choir' : '合唱'
  await setCell(author, title, { due })
  expect(textsOf(author)).toContain(text)
  expect(rowWith(author, title).months).toEqual(months)
})

test.each([
  ['第3周', '5月8日'],
  ['第3周（4月）', '5月'],
  ['待定', '5月'],
  ['中秋节', '5月'],
])('%s is replaced by %s', async (time, due) => {
  const author = editorOf(inSchedule(`合唱（时间：${time}）`))
  await setCell(author, '合唱', { due })
  expect(rowWith(author, '合唱').cells.time).toBe(due)
})
