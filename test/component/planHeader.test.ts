import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { boxOf, isReachable } from '../pages/controls.ts'
import { mount, PHONE } from './harness/mount.ts'

const PLAN = '青杨路小学工会委员会2027年工作计划\n一、工作目标'

const colourOf = (avatar: Locator): Promise<string> =>
  avatar.evaluate((own) => getComputedStyle(own).backgroundColor)

test('[soak] one’s own avatar has the colour that the others see', async () => {
  const chair = await mount(PLAN)
  const member = await chair.openAs('member')
  expect(await colourOf(member.header.button('李老师').locator('span'))).toBe(
    await colourOf(chair.avatar('李老师')),
  )
})

test('[soak] on a phone, the offline status takes no room from the title or the text', async () => {
  const plan = await mount(PLAN, PHONE)
  const title = plan.header.root.getByRole('heading')
  await plan.sync.says('已保存')
  const [{ width }, { height }] = [await boxOf(title), await boxOf(plan.header.root)]
  await plan.tab.setOffline(true)
  await plan.editor.clickEnd('工作目标')
  await plan.type('和任务')
  await plan.sync.says(/离线·待同步/u)
  expect((await boxOf(title)).width).toBeGreaterThanOrEqual(width)
  expect((await boxOf(plan.header.root)).height).toBe(height)
  expect(await isReachable(plan.saveStatus)).toBe(true)
})
