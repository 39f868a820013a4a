import { expect, test } from 'vitest'
import { mount, PHONE } from './harness/mount.ts'

test('two people add the same item offline, and 都保留 keeps both', async () => {
  const [first, second] = [
    '组织女职工参加三八节踏青活动，预算3000元。',
    '组织女职工参加三八妇女节踏青活动，预算5000元。',
  ]
  const chair = await mount(
    '2027年工作计划\n一、月度安排\n三月份：\n1.走访困难职工。\n四月份：\n1.举办运动会。',
  )
  const member = await chair.openAs('member', PHONE)
  await member.tab.setOffline(true)
  for (const [plan, item] of [
    [member, second],
    [chair, first],
  ] as const) {
    await plan.editor.selectAfter('走访困难职工。')
    await plan.press('Enter')
    await plan.page.keyboard.insertText(item)
  }
  await chair.ready()
  await member.tab.setOffline(false)
  const dialog = member.conflicts
  await dialog.summary('需要确认').click()
  const card = dialog.card('两人都新增了相近的内容')
  await expect.poll(() => card.inserted.allTextContents()).toEqual(['妇女', '5000元'])
  await card.button('都保留').click()
  await expect
    .poll(async () => (await chair.editor.lines()).slice(-4))
    .toEqual(['走访困难职工。', first, second, '举办运动会。'])
  await expect.poll(() => chair.conflicts.markers.count()).toBe(0)
})
