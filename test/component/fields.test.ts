import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { hasFocus } from '../pages/controls.ts'
import { mount } from './harness/mount.ts'

const PLAN =
  '2027年工作计划\n一、工作目标\n1、发展新会员（目标：30人）。\n二、月程安排\n三月份：\n慰问女职工（时间：3月8日）\n三、经费\n从工会经费列支。'

test('插入 adds a goal at the cursor by keyboard, refuses what it cannot read, and is one undo step', async () => {
  const plan = await mount(PLAN)
  const { editor, correction: form, toolbar } = plan
  await editor.clickEnd('发展新会员')
  await toolbar.tool('插入').click()
  await plan.page.getByRole('menuitem', { name: '目标' }).click()
  await expect.poll(() => hasFocus(form.input('what'))).toBe(true)
  await plan.press('Enter')
  await form.text('请先写明做什么').waitFor()
  for (const words of ['改善休息室', '2台冰箱', '有空时', '王芳 李红']) {
    await plan.type(words)
    await plan.press('Tab')
  }
  await plan.press('Enter')
  await form.text('没看懂').waitFor()
  await expect.poll(() => hasFocus(form.input('deadline'))).toBe(true)
  await form.input('deadline').fill('9')
  await plan.press('Enter')
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await expect
    .poll(async () => (await editor.lines())[3])
    .toBe('改善休息室（目标：2台冰箱；完成时限：9月；负责人：王芳、李红）')
  await plan.blockFields.button('填写经费：未写').waitFor()
  expect(await violations(plan.page)).toEqual([])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.content()).not.toContain('改善休息室')
})

test('/ opens a new item’s fields, and a click elsewhere keeps what was typed in them', async () => {
  const plan = await mount(PLAN)
  const { editor, correction: form } = plan
  await editor.clickEnd('从工会经费列支')
  await plan.type('', '/ydgz')
  await plan.press('Enter')
  await form.setMonth('2月', true)
  await form.input('what').fill('写春联')
  await plan.page.mouse.click(10, 500)
  await expect.poll(() => editor.content()).toContain('写春联¶慰问女职工')
})

test('moving an item takes out its date in the old month', async () => {
  const { editor, months, monthPicker } = await mount(PLAN)
  await months.open()
  await months.item('慰问女职工').root.locator('.months-move').click()
  await monthPicker.pick('5月')
  await monthPicker.button(/^改到/u).click()
  await months.month('2027年5月').text('慰问女职工').waitFor()
  await expect.poll(() => editor.content()).toContain('¶慰问女职工¶')
})

test('a form keeps a colleague’s field, and asks before it replaces her sentence', async () => {
  const plan = await mount(PLAN)
  const colleague = await plan.openAs('member')
  await plan.editor.readings('30人').click()
  await plan.correction.input('what').fill('发展青年会员')
  await colleague.editor.readings('30人').first().click()
  await colleague.correction.input('what').fill('发展女会员')
  await colleague.correction.input('owners').fill('李红')
  await colleague.correction.save()
  await plan.editor.block('李红').waitFor()
  await plan.correction.save()
  await plan.correction.text('这句话刚被改为“发展女会员”').waitFor()
  await plan.correction.save()
  await expect.poll(() => colleague.editor.content()).toContain('发展青年会员（目标：30人；负责人：李红）。')
})

test('in 建议模式, a field and a new item become suggestions', async () => {
  const plan = await mount(PLAN)
  const { editor, correction: form, suggesting, comments } = plan
  await suggesting.start()
  await editor.clickEnd('发展新会员')
  await plan.blockFields.button('填写经费：未写').click()
  await form.input('amount').fill('500')
  await expect.poll(() => form.misread.count()).toBe(0)
  await form.save()
  await suggesting.click('插入')
  await plan.page.getByRole('menuitem', { name: '月度工作' }).click()
  await form.input('what').fill('读书会')
  await form.setMonth('4月', true)
  await form.save()
  await suggesting.submit(2)
  await expect.poll(() => editor.content()).not.toContain('500元')
  await comments.click('全部采纳')
  await editor.block('发展新会员（目标：30人；经费：500元）。').waitFor()
  await expect
    .poll(async () => (await editor.monthlyItems()).find(({ text }) => text.includes('读书会'))?.months)
    .toBe('4')
})
