import { expect, test } from 'vitest'
import { openBallot, post } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { MockRobot } from '../../../harness/mockRobot.ts'
import { ReminderRows, RobotSection } from '../../../pages/reminders.ts'
import { backend, mountPath, NARROW } from '../../../component/harness/mount.ts'

const PLAN = '工会2026年工作计划\n一、工作目标\n1、新建兴趣小组6个。'

test('the chair connects a robot, finds its error from the home page, tests it again and removes it', async () => {
  const robot = await new MockRobot().start()
  const { store, deps } = backend().app
  deps.robotOrigins = [robot.origin]
  // The address of earlier releases.
  const app = await mountPath('/committee#robot', NARROW)
  const section = new RobotSection(app.page)
  await section.click('添加群机器人')
  await section.sendTest({ ...robot.settings('feishu'), secret: 'wrong' })
  await section.dialog.shows(/请核对加签密钥.*（错误码 19021）/)
  await expectAccessible(section.dialog)
  await section.sendTest(robot.settings('feishu'))
  await section.shows('测试消息已发出')
  expect(robot.texts).toEqual([expect.stringContaining('这是一条测试消息')])

  const stored = await store.robots.find((await (await backend().user('chair')).me()).committee.id)
  if (stored) await store.robots.recordAttempt(stored, { failure: { reason: 'gone', code: 19_001 } })
  await app.remount('/')
  await new ReminderRows(app.page).hyperlink('群机器人没能发出提醒').click()
  await section.shows('机器人已停用或被删除')
  await expectAccessible(section, { inBothSchemes: true })
  await section.click('发送测试')
  await section.shows('测试消息已发出')
  await expect.poll(() => section.alert().count()).toBe(0)
  await section.remove()
  await section.shows('个人微信群没有机器人')
})

test('等我处理 offers each message until it is copied or dismissed', async () => {
  const chair = await backend().user('chair')
  await post(chair, await chair.plan(PLAN), { kind: 'stage', stage: 'consultation' })
  await openBallot(chair, await chair.plan(PLAN), [chair])
  const app = await mountPath('/', NARROW)
  const rows = new ReminderRows(app.page)
  await expect
    .poll(() => rows.messages.allInnerTexts())
    .toEqual([expect.stringContaining('正在征求意见'), expect.stringContaining('正在表决')])
  await expectAccessible(rows, { inBothSchemes: true })
  await rows.button('复制消息').first().click()
  await rows.shows('已复制')
  await app.remount('/')
  await expect.poll(() => rows.messages.allInnerTexts()).toEqual([expect.stringContaining('正在表决')])
  await rows.click('不再显示这条消息')
  await expect.poll(() => rows.messages.count()).toBe(0)
})
