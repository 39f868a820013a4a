import { expect, test } from 'vitest'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { backend, mount, PHONE } from './harness/mount.ts'
import { intercept, mountPlan } from './harness/setup.ts'

const SOURCE = '工会工作计划\n一、工作目标\n1、全年新建兴趣小组6个。'

test('[H8] the dialog starts with the least role that can suggest, and says what each role discloses', async () => {
  const { tokens } = await mount(SOURCE, PHONE)
  await tokens.open()
  expect(await tokens.radio('提意见和建议').isChecked()).toBe(true)
  await tokens.shows('读不到内部意见')
  await tokens.radio('直接修改').check()
  await tokens.shows('包括内部意见')
  await expectAccessible(tokens)

  await tokens.submitName((await (await backend().user('chair')).me()).user.name)
  await tokens.shows('已有人用这个姓名')
  await tokens.submitName('W'.repeat(50))
  await tokens.item('WWW').shows('直接修改')
  await expectAccessible(tokens)
  expect(await tokens.overflow()).toBe(0)
})

test('an adopted plan offers a token that only reads, and a list that failed can be fetched again', async () => {
  const id = await backend().createPlan(SOURCE)
  await adopt(await backend().user('chair'), id)
  const { tokens, page } = await mountPlan(id)
  let isDown = true
  await intercept(page, '**/tokens', (route) => (isDown ? route.abort() : route.fallback()))
  await tokens.open()
  expect(await tokens.radio('只读').isChecked()).toBe(true)
  await tokens.radio('提意见和建议').check()
  await tokens.shows('在目前的阶段')
  await tokens.alert().waitFor()
  isDown = false
  await tokens.click('重试')
  await tokens.shows('这份计划还没有令牌')
})
