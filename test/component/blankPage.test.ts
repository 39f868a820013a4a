/** When typed lines are read. test/unit/editor/typedLines.test.ts has what they become. */
import { expect, test } from 'vitest'
import { mount } from './harness/mount.ts'
import { storedText } from './harness/setup.ts'

const PLAN = '2027年计划\n一、指导思想\n服务职工。'

test('[T11] a line is also read when the cursor or the focus leaves it, but not during a composition', async () => {
  const plan = await mount(PLAN)
  const { editor } = plan
  await editor.clickEnd('服务职工')
  await plan.type('', '二、每月')
  await editor.compose('anpai')
  await expect.poll(() => editor.listing()).toContain('p 二、每月anpai')
  await plan.page.keyboard.insertText('安排')
  await editor.clickEnd('服务职工')
  await editor.find('h2', '每月安排').waitFor()

  await editor.clickEnd('每月安排')
  await plan.type('', '3月：植树')
  await plan.table.openTab()
  await expect.poll(() => storedText(plan.id)).toMatch(/<monthlyitem[^>]*months="3"[^>]*>植树/u)
})

test('[T11] a section that is typed in 建议模式 has its month and items once it is accepted', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  const { suggesting, comments, editor } = plan
  await suggesting.start()
  await editor.selectAfter('服务职工。')
  await plan.type('', '二、每月安排', '3月', '- 植树', '- 棋赛')
  await suggesting.added.filter({ hasText: '棋赛' }).waitFor()
  expect(await storedText(plan.id)).not.toContain('植树')
  await suggesting.submit(1)
  await comments.thread('植树').decide('采纳')
  await expect
    .poll(() => editor.listing())
    .toContain('h2 二、 每月安排\nmonth 3月\nmonthlyItem - 植树\nmonthlyItem - 棋赛')
})
