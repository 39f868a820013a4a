import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { boxOf, hasFocus } from '../pages/controls.ts'
import { mount, NARROW } from './harness/mount.ts'

const PLAN =
  '2027年工作计划\n一、工作目标\n1、发展新会员（目标：30人）。\n二、月程安排\n三月份：\n慰问女职工（时间：3月8日）\n三、经费\n从工会经费列支。'

test('插入 adds a goal at the cursor by keyboard, keeps what it cannot read as words, and is one undo step', async () => {
  const plan = await mount(PLAN)
  const { editor, correction: form, toolbar } = plan
  await editor.clickEnd('发展新会员')
  await toolbar.tool('插入').click()
  await plan.page.getByRole('menuitem', { name: '目标' }).click()
  await expect.poll(() => hasFocus(form.input('what'))).toBe(true)
  await plan.press('Enter')
  await form.text('请先写明做什么').waitFor()
  for (const words of ['改善休息室', '2台冰箱', '有空时', '劳动和社会保障科']) {
    await plan.type(words)
    await plan.press('Tab')
  }
  await form.text('照原话保存').waitFor()
  await form.setMonth('9月', true)
  await plan.press('Enter')
  await expect.poll(() => editor.hasFocus()).toBe(true)
  await expect
    .poll(async () => (await editor.lines())[3])
    .toBe('改善休息室（目标：2台冰箱；完成时限：有空时（9月）；负责人：劳动和社会保障科）')
  await expect
    .poll(() => plan.chips.of('改善休息室'))
    .toEqual([expect.stringMatching(/^2台.*有空时（9月） \| 劳动和社会保障科/u)])
  expect(await violations(plan.page)).toEqual([])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.content()).not.toContain('改善休息室')
})

test('[soak] / opens a new item’s fields, and a click elsewhere keeps what was typed in them', async () => {
  const plan = await mount(PLAN)
  const { editor, correction: form } = plan
  await editor.clickEnd('从工会经费列支')
  await plan.type('', '/ydgz')
  await plan.press('Enter')
  await form.focusedInput.waitFor()
  await plan.type('写春联')
  await form.setMonth('2月', true)
  await plan.page.mouse.click(10, 500)
  await expect.poll(() => editor.content()).toContain('写春联¶慰问女职工')
})

test('[soak] moving an item replaces its date in the old month', async () => {
  const { editor, table } = await mount(PLAN)
  await table.openPanel()
  await table.row('慰问女职工').checkbox.click()
  await table.setSelected('month', '5月')
  await table.group('5月').text('慰问女职工').waitFor()
  await expect.poll(() => editor.content()).toContain('¶慰问女职工（时间：5月）¶')
})

test('a form keeps a colleague’s field, and asks before it replaces her sentence', async () => {
  const plan = await mount(PLAN)
  const colleague = await plan.openAs('member')
  await plan.openFields('30人')
  await plan.correction.input('what').fill('发展青年会员')
  await colleague.openFields('30人')
  await colleague.correction.input('what').fill('发展女会员')
  await colleague.correction.input('owners').fill('李红')
  await colleague.correction.save()
  await plan.editor.block('李红').waitFor()
  await plan.correction.save()
  await plan.correction.alert().getByText('发展女会员').waitFor()
  await plan.correction.save()
  await expect.poll(() => colleague.editor.content()).toContain('发展青年会员（目标：30人；负责人：李红）。')
})

test('in 建议模式, a field and a new item become suggestions', async () => {
  const plan = await mount(PLAN)
  const { editor, correction: form, suggesting, comments } = plan
  await suggesting.start()
  await editor.clickEnd('发展新会员')
  await plan.openFieldsAtCursor()
  await form.input('amount').fill('500')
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

const inMarch = (item: string): string =>
  `2027年工作计划\n一、月程安排\n三月份：\n1、${item}\n2、春游，由李红负责\n二、其他\n另行通知。`

test('each field shows its reading while it is typed, and the form shows the sentence', async () => {
  const plan = await mount(inMarch('走访'))
  const { editor, correction: form, table } = plan
  await editor.clickEnd('走访')
  await plan.openFieldsAtCursor()
  await form.input('amount').fill('100元×40人')
  await form.text('= 4,000元').waitFor()
  await form.input('amount').fill('300元/人')
  await form.text('不计入合计').waitFor()
  await form.field('合计（选填）').fill('6000')
  await form.text('= 6,000元').waitFor()
  await form.input('amount').fill('据实列支')
  await form.text('照原话保存').waitFor()
  await expect.poll(() => form.field('合计（选填）').count()).toBe(0)
  await form.input('months').fill('2028年1月')
  await form.text('= 2028年1月').waitFor()
  await form.input('months').fill('3月')
  await form.input('recurrence').fill('每月三次')
  await form.text('共3次').waitFor()
  await form.button('改为全年').click()
  await form.text('共36次').waitFor()
  await expect.poll(() => form.sentence.innerText()).toBe('走访（频次：每月三次；经费：据实列支）')
  expect(await violations(form.root)).toEqual([])
  await form.save()
  await plan.chips.chip('走访', '据实列支').waitFor()
  await table.openPanel()
  await table.row('走访').text('据实列支').waitFor()
})

test('[soak] the form says why a sum is in doubt, until the budget is stated', async () => {
  const plan = await mount(`${PLAN}\n四、其他\n5月举办义卖，预计收入900元。`)
  const { editor, correction: form } = plan
  await editor.clickEnd('举办义卖')
  await expect.poll(() => plan.chips.dashed()).toEqual(['900元？'])
  await plan.openFieldsAtCursor()
  const question = form.text(/“900元”是这项工作的全部经费吗/u)
  await question.waitFor()
  await form.input('amount').fill('200')
  await question.waitFor({ state: 'detached' })
  await form.save()
  await expect.poll(() => editor.content()).toContain('5月举办义卖，预计收入900元（经费：200元）。')
})

test('[soak] the author picks the day of a numeric date that the plan does not settle', async () => {
  const plan = await mount('Work plan 2027\nGoals\n1. Recruit 25 volunteers.', { language: 'en' })
  const { editor, correction: form } = plan
  await plan.openFields('25')
  await form.input('deadline').fill('01/07/2027')
  await form.button(/January/u).waitFor()
  await form.button(/July/u).click()
  await form.button('Save').click()
  await editor.block('Recruit 25 volunteers (Due: 1 July).').waitFor()
})

test('[soak] a click on a paragraph, or on an underline, saves the open form', async () => {
  const plan = await mount(`${inMarch('讲座')}\n9月举办运动会，经费3000元。`, { width: 1366, height: 1200 })
  const { editor, correction: form } = plan
  await plan.openFields('3000元')
  await form.input('amount').fill('4200元')
  await editor.block('月程安排').click({ position: { x: 5, y: 5 } })
  await plan.openFields('4200元')
  await form.input('amount').fill('4300')
  await editor.readings('李红').click()
  await editor.block('9月举办运动会，经费4300元。').waitFor()
  await form.root.waitFor({ state: 'hidden' })
})

test('[soak] a value that cannot leave its sentence is cleared by a field, and the form shows it as empty', async () => {
  const plan = await mount(inMarch('举办讲座，经费控制在3000元以内并张榜公布'))
  const { editor, correction: form } = plan
  await plan.openFields('3000元')
  await form.input('owners').fill('王芳')
  await form.input('amount').fill('')
  await form.save()
  await editor.block('举办讲座，经费控制在3000元以内并张榜公布（负责人：王芳；经费：—）').waitFor()
  await editor.clickEnd('举办讲座')
  await plan.openFieldsAtCursor()
  await expect.poll(() => form.input('amount').inputValue()).toBe('')
})

test('[soak] a bare figure is the whole sum, and 保留原句 leaves the sentence as it is', async () => {
  const plan = await mount('2027年工作计划\n一、措施\n建成母婴室2间，经费3万元。')
  const { editor, correction: form } = plan
  await plan.openFields('2间')
  await form.input('amount').fill('12,500')
  await expect.poll(() => form.sentence.innerText()).toBe('建成母婴室2间，经费12,500元。')
  await form.root.getByRole('checkbox', { name: '保留原句' }).check()
  expect(await violations(form.root)).toEqual([])
  await form.save()
  await editor.block('建成母婴室2间，经费3万元（经费：12,500元）。').waitFor()
})

test('[soak] the line menu opens the goal at the cursor, whose owner is no other goal’s', async () => {
  const plan = await mount('2027年工作计划\n一、措施\n建成职工书屋2个。建成户外驿站3个。')
  const { editor, correction: form } = plan
  await editor.clickEnd('建成职工书屋')
  await plan.openFieldsAtCursor()
  await form.input('owners').fill('王芳')
  await form.save()
  await editor.block('建成职工书屋2个。建成户外驿站3个（本项负责人：王芳）。').waitFor()
})

test('comments keep their words when a save rewords a sentence, or moves an item', async () => {
  const plan = await mount(
    '2027年工作计划\n一、措施\n建成职工书屋2个。建成户外驿站3个。\n二、月程安排\n三月份：\n1、走访困难职工\n五月份：\n1、体检',
  )
  const { editor, comments, correction: form } = plan
  await comments.add('户外驿站', '选址定了吗')
  await comments.thread('选址').root.waitFor()
  await comments.add('困难职工', '名单由谁提供')
  await comments.thread('名单').root.waitFor()

  await editor.clickEnd('建成职工书屋')
  await plan.openFieldsAtCursor()
  await form.input('figure').fill('4')
  await form.input('owners').fill('王芳')
  await form.save()
  await expect.poll(() => editor.content()).toContain('建成户外驿站4个（本项负责人：王芳）。')
  await editor.clickEnd('走访')
  await plan.openFieldsAtCursor()
  await form.setMonth('7月', true)
  await form.setMonth('3月', false)
  await form.input('amount').fill('500')
  await form.save()
  await expect.poll(() => editor.content()).toContain('体检¶走访困难职工（经费：500元）')
  await expect.poll(() => comments.marks.allInnerTexts()).toEqual(['户外驿站', '困难职工'])
})

test('[soak] a form stays by its block when a colleague adds a paragraph above', async () => {
  const plan = await mount(PLAN)
  const colleague = await plan.openAs('member')
  await plan.editor.clickEnd('发展新会员')
  await plan.openFieldsAtCursor()
  await plan.correction.focusedInput.waitFor()
  const { x } = await boxOf(plan.correction.root)
  await colleague.editor.clickEnd('工作目标')
  await colleague.type('', '总体要求')
  await plan.editor.block('总体要求').waitFor()
  await plan.correction.input('amount').fill('500')
  await plan.correction.sentence.waitFor()
  await expect.poll(async () => Math.abs((await boxOf(plan.correction.root)).x - x)).toBeLessThan(20)
})

test('[soak] on a phone, a field in another cell is written there', async () => {
  const { editor, table, correction: form } = await mount('2027年工作计划\n一、月程安排\n见下表。', NARROW)
  await editor.clickEnd('见下表')
  await editor.paste({ text: '月份\t工作内容\t负责人\n3月\t组织春游\t王芳\n4月\t职工体检\t李红' })
  await table.openTab()
  await table.row('组织春游').openFields()
  await form.input('owners').fill('陈静')
  await form.input('amount').fill('500')
  await form.button('保存').click()
  await expect.poll(() => editor.content()).toMatch(/组织春游（经费：500元）\s*陈静/u)
})
