import { expect, test } from 'vitest'
import { mountTable } from '../../../component/harness/table.ts'

test('a measure that will be tracked gets its owner in the table, before the vote', async () => {
  const { table, editor } = await mountTable(
    '2027年工会工作计划\n一、主要工作\n（一）关心职工生活\n1、做好困难职工慰问工作。\n2、组织开展读书活动。\n二、月度安排\n三月份：\n1、春游',
  )
  const measures = table.group('未写时间和负责人')
  await expect.poll(() => measures.titles()).toEqual(['做好困难职工慰问工作', '组织开展读书活动'])
  await table.row('慰问').set('title', '走访困难职工')
  await expect.poll(() => measures.titles()).toEqual(['走访困难职工', '组织开展读书活动'])
  await table.row('读书活动').set('owners', '李明')
  await expect.poll(() => editor.content()).toContain('组织开展读书活动（本项负责人：李明）。')
  await measures.checkbox.click()
  await table.setSelected('owner', '李明')
  await measures.root.waitFor({ state: 'detached' })
  await table.groupBy('owner')
  await expect.poll(() => table.group('李明').titles()).toEqual(['走访困难职工', '组织开展读书活动'])
})

test('measures stop counting singly or ticked with other rows, as one undo step that keeps every word', async () => {
  const plan = await mountTable(
    '2027年工会工作计划\n一、主要工作\n（一）关心职工生活\n1、做好困难职工慰问工作。\n2、组织开展读书活动。\n3、办好职工书屋。\n二、月度安排\n三月份：\n1、春游',
  )
  const { table, editor } = plan
  const before = await editor.lines()
  const measures = table.group('未写时间和负责人')
  await table.row('职工书屋').choose('保留原文，不再计入')
  await expect.poll(() => measures.titles()).toHaveLength(2)
  await measures.checkbox.click()
  await table.row('春游').checkbox.click()
  await plan.press('Delete')
  await table.deleteQuestion.button('保留原文，不再计入').click()
  await expect.poll(() => table.rows.count()).toBe(0)
  expect(await editor.lines()).toEqual(before)
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => table.rows.count()).toBe(3)
  await measures.checkbox.click()
  await table.bar.button('保留原文，不再计入').click()
  await measures.root.waitFor({ state: 'detached' })
  expect(await editor.lines()).toEqual(before)
})
