import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { mount } from './harness/mount.ts'

test('[R14] 检查 shows the total, and leads to a budget that it leaves out', async () => {
  const { check, editor } = await mount(
    '2027年工作计划\n一、月程安排\n三月份：\n1、春游（经费：100元×40人）\n2、体检（经费：300元/人）',
  )
  await check.open()
  await check.text('所列经费合计：4000元，另有1项未计入').waitFor()
  expect(await violations(check.root)).toEqual([])
  await check.quote('体检').click()
  await expect.poll(() => editor.lineWithCursor()).toContain('体检')
})
