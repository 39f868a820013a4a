import { expect, test } from 'vitest'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const PLAN = `2027年工会工作计划
一、月度安排
三月份：
1、植树
2、棋赛
四月份：
1、春游
二、经费预算
1、报刊：600元`

test.each([
  ['植树', 'Alt+ArrowUp'],
  ['春游', 'Alt+ArrowDown'],
])('%s is at an end of the schedule, so %s leaves it there', (task, key) => {
  const page = new HeadlessEditor(PLAN)
  const before = page.listing()
  page.selectAfter(task)
  page.press(key)
  expect(page.listing()).toEqual(before)
})

test('a task moves through the months, and stops above the signature', () => {
  const page = new HeadlessEditor(PLAN.replace(/二、[^]*/u, '东湖小学工会\n2027年1月8日'))
  page.selectAfter('植树')
  page.press(...Array.from({ length: 6 }, () => 'Alt+ArrowDown'))
  expect(page.lines().slice(-5)).toEqual(['棋赛', '春游', '植树', '东湖小学工会', '2027年1月8日'])
})
