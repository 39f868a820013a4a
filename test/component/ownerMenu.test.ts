import { expect, test } from 'vitest'
import { violationsInBoth } from '../harness/axe.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { backend, mount, type MountedPlan, PHONE } from './harness/mount.ts'

const PLAN = '2027年工会工作计划\n一、月度安排\n四月份：\n1、拔河比赛\n2、棋赛'

const menuOf = ({ page }: MountedPlan) => page.getByRole('listbox', { name: '选择负责人' })
const invite = async (name: string): Promise<unknown> =>
  backend().app.join(await backend().user('chair'), 'member', name)

test('@ lists the members, finds one by pinyin and makes her the owner, but not in an email address', async () => {
  await invite('欧阳丽')
  const plan = await mount(PLAN)
  const menu = menuOf(plan)
  await plan.editor.selectAfter('棋赛')
  await plan.type(' @')
  await menu.getByRole('option', { name: '欧阳丽' }).waitFor()
  expect(await violationsInBoth(menu)).toEqual([])
  await plan.press('Escape')
  await menu.waitFor({ state: 'hidden' })
  await plan.press('Backspace')
  await plan.type('chess@')
  expect(await menu.count()).toBe(0)

  await plan.editor.selectAfter('拔河比赛')
  await plan.tab.setOffline(true)
  await plan.type('＠oyl')
  await expect.poll(() => menu.getByRole('option').allInnerTexts()).toEqual(['欧阳丽'])
  await plan.press('Enter')
  await expect.poll(() => plan.editor.textAtCursor()).toContain('拔河比赛 欧阳丽')
  await plan.table.openTab()
  await expect.poll(() => plan.table.row('拔河比赛').cell('owners').innerText()).toBe('欧阳丽')
  expect(await plan.table.root.locator('.task-offer').count()).toBe(0)
})

test('on a phone, a tap picks a member while the keyboard is still composing', async () => {
  await invite('司马燕')
  const plan = await mount(PLAN, PHONE)
  const keys = new Keyboard(plan, 'android')
  await plan.editor.selectAfter('拔河比赛')
  await keys.type('@')
  await keys.compose('smy')
  await expect.poll(() => menuOf(plan).getByRole('option').allInnerTexts()).toEqual(['司马燕'])
  await menuOf(plan).getByRole('option').tap()
  await expect.poll(() => plan.editor.xml()).toContain('>拔河比赛 司马燕<')
  expect(await plan.editor.hasFocus()).toBe(true)
})

test('in 建议模式, the pick is one suggestion with a label', async () => {
  await invite('上官云')
  const plan = await mount(PLAN)
  await plan.suggesting.start()
  await plan.editor.selectAfter('拔河比赛')
  await plan.type(' @')
  await menuOf(plan).getByRole('option', { name: '上官云' }).click()
  await expect.poll(() => plan.editor.xml()).toContain('拔河比赛（负责人：上官云）')
  await plan.suggesting.submit(1)
})
