/** The costs and the total of 任务表. */
import { expect, test } from 'vitest'
import { violationsInBoth } from '../harness/axe.ts'
import { mount } from './harness/mount.ts'
import { mountTable } from './harness/table.ts'

const BOTH = `2027年工会工作计划
一、月度安排
三月份：
1、春游（负责人：王芳；经费：3000元）
二、经费预算
1、节日慰问品：12000元
2、活动室器材：3000元
全年总预算20000元。`

test('[R14] costs are rows in every grouping, and stay apart from the entries until the author says', async () => {
  const { table } = await mountTable(BOTH)
  await expect
    .poll(() => table.total.textContent())
    .toBe('目标和工作3,000元，其他经费15,000元 / 总预算20,000元 ')
  for (const grouping of ['owner', 'section', 'month'] as const) {
    await table.groupBy(grouping)
    await expect.poll(() => table.group('其他经费').titles()).toEqual(['节日慰问品', '活动室器材'])
  }
  expect(await table.group('其他经费').sum.textContent()).toBe('15,000元')
  await table.button('去正文确定').waitFor()
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.group('其他经费').checkbox.click()
  await expect.poll(() => table.ticked()).toEqual(['节日慰问品', '活动室器材'])
})

test('[R14] an undecided sum leaves no remainder, and the head does not say that there is no budget', async () => {
  const { table } = await mountTable('2027年工作计划\n一、经费\n全年总预算20000元。\n另有上级补助5000元。')
  await table.hasCount('1笔未计入')
  expect(await table.total.textContent()).toBe('还没有计入的经费 / 总预算20,000元 ')
})

test('[R14] the answer gives the total for everybody, and can be changed', async () => {
  const plan = await mountTable(BOTH)
  const { table } = plan
  const colleague = await plan.openAs('member')
  await colleague.table.openTab()
  await plan.totals.combineFromTable('included')
  await expect
    .poll(() => colleague.table.total.textContent())
    .toBe('已安排 15,000元 / 总预算20,000元 还剩5,000元')
  await table.showText()
  await plan.totals.combine('added')
  await table.openTab()
  await expect.poll(() => table.total.textContent()).toBe('已安排 18,000元 / 总预算20,000元 还剩2,000元')
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => table.total.textContent()).toContain('还剩5,000元')
})

test('a cost is edited in its cells and added with ＋, and words without a sum are refused', async () => {
  const plan = await mountTable(BOTH.replace('；经费：3000元', ''))
  const { table } = plan
  await table.row('器材').edit('budget')
  await table.input.fill('看情况')
  await plan.press('Enter')
  await table.editor.text('请写一个确定的金额').waitFor()
  await table.input.fill('9000')
  await plan.press('Enter')
  await expect.poll(() => table.total.textContent()).toBe('已安排 21,000元 / 总预算20,000元 超出1,000元')
  await table.row('器材').set('title', '乒乓球台')
  await table.startRow('添加到其他经费')
  await plan.type('打印纸')
  await plan.press('Enter')
  await plan.type('20元×5箱')
  await table.editor.text('= 100元').waitFor()
  expect(await violationsInBoth(table.grid)).toEqual([])
  await plan.press('Enter')
  await table.row('打印纸').root.waitFor()
  await plan.press('Escape')
  await expect.poll(() => table.focused()).toContain('add')
  expect(await table.group('其他经费').titles()).toEqual(['节日慰问品', '乒乓球台', '打印纸'])
  expect((await plan.editor.lines()).join()).toContain('乒乓球台：9000元')
})

test('Enter after a new cost opens the next, and the costs are added to the tasks without a question', async () => {
  const plan = await mountTable(BOTH.replace(/1、节日.*\n.*\n/u, ''))
  const { table } = plan
  await table.startRow('添加到其他经费')
  for (const [title, sum] of Object.entries({ 报刊: '600', 器材: '16500' })) {
    await plan.type(title)
    await plan.press('Tab')
    await plan.type(sum)
    await plan.press('Enter')
  }
  await expect.poll(() => table.total.textContent()).toBe('已安排 20,100元 / 总预算20,000元 超出100元')
  await plan.press('Escape')
  expect((await plan.editor.lines()).join()).toMatch(
    /各项任务经费.{5}：3000元,报刊：600元,器材：16500元,超出预算的经费：100元/u,
  )
  await plan.press('ControlOrMeta+z')
  await expect
    .poll(async () => (await plan.editor.lines()).join())
    .toContain('报刊：600元,尚未安排的经费：16400元')
})

test('[soak] a sum that was only partly read is typed from its chip', async () => {
  const plan = await mount('2027年工作计划\n一、经费预算\n饮水：80元/5桶/周')
  const { table } = plan
  await plan.chips.answer('饮水', '另填金额…')
  const input = table.popover.root.getByRole('textbox')
  await input.press('Enter')
  await table.popover.root.getByText('请写一个确定的金额').waitFor()
  await input.fill('80×12')
  await plan.press('Enter')
  await expect.poll(() => plan.totals.figures()).toEqual(['已安排 960元'])
  expect((await plan.editor.lines()).join()).toContain('饮水：80元/5桶/周（经费：960元）')
})

test('a wrong result is corrected in the row of its cost', async () => {
  const plan = await mountTable('2027年工作计划\n一、经费预算\n车票：20张×40元=900元')
  const { table } = plan
  await table.row('车票').answer('改为800元')
  await expect.poll(async () => (await plan.editor.lines()).join()).toContain('20张×40元=800元')
  await expect.poll(() => table.row('车票').answers()).toEqual([])
})

test('[soak] a sum in an unknown currency is counted only by typing it, also after it was left out', async () => {
  const plan = await mount('Plan 2027\nBudget\nPrizes: £50\nHall: KSh 5,000', { language: 'en' })
  const { table } = plan
  await plan.chips.line('Hall').locator('.chip-asks').click()
  await plan.answers.text('may be in another currency').waitFor()
  await plan.answers.choose('Not counted')
  await plan.answers.openSum('5,000')
  const total = plan.page.getByRole('menuitem', { name: 'Another amount…' })
  await total.waitFor()
  expect(await plan.page.getByRole('menuitemradio').allInnerTexts()).toEqual(['Not counted'])
  await total.click()
  await table.popover.root.getByRole('textbox').fill('30')
  await plan.press('Enter')
  await expect.poll(() => plan.totals.figures()).toEqual(['Planned £80'])
  expect(await plan.editor.lines()).toContain('Hall: KSh 5,000 (Budget: £30)')
  expect(await plan.chips.dashed()).toEqual([])
})

test('[soak] a task’s sum that was only partly read is typed in its row', async () => {
  const plan = await mountTable('Plan 2027\nSchedule\nMay: Audit, £3 200', { language: 'en' })
  const { table } = plan
  await table.decideSum('£3', 'Another amount…')
  await table.popover.root.getByRole('textbox').fill('£3,200')
  await plan.press('Enter')
  await expect.poll(() => table.total.textContent()).toContain('£3,200')
  expect((await plan.editor.lines()).join()).toContain('Audit, £3 200 (Budget: £3,200)')
  await table.button(/to decide/u).waitFor({ state: 'detached' })
})

test('[soak] counting a sum leaves its wrong arithmetic open until that is answered', async () => {
  const { table } = await mountTable('2027年工作计划\n一、其他事项\n车票：20张×40元=900元')
  await table.decideInText('车票', '支出 900元')
  await table.button('合计没错').click()
  await table.button(/处待确认/u).waitFor({ state: 'detached' })
  expect(await table.total.textContent()).toContain('900元')
})

test('the total budget is typed and cleared in the head, and overspending leads the last look', async () => {
  const plan = await mountTable('2027年工作计划\n一、月度安排\n三月份：\n1、春游（经费：53610元）')
  const { table, adoption } = plan
  const state = async (button: string | RegExp, words: string): Promise<void> => {
    await table.button(button).click()
    await table.popover.root.getByRole('textbox').fill(words)
    await plan.press('Enter')
  }
  await state('填写总预算', '6万元')
  await expect.poll(() => table.total.textContent()).toBe('已安排 53,610元 / 总预算60,000元 还剩6,390元')
  await state(/^修改总预算/u, '')
  await expect.poll(() => table.total.textContent()).toBe('已安排 53,610元 ')
  await state('填写总预算', '5万元')
  await expect.poll(() => table.total.textContent()).toContain('超出3,610元')
  await adoption.openRecordForm()
  const first = adoption.form.root.locator('.last-look-row').first()
  await expect.poll(() => first.textContent()).toContain('多出3,610元')
  expect(await first.getAttribute('data-tone')).toBe('warn')
  await first.getByRole('button').click()
  await table.row('春游').root.waitFor()
})

test('[soak] a sum that may be the budget is asked about once, and the head leads to it', async () => {
  const plan = await mountTable(
    '2027年工作计划\n一、总体要求\n女工委全年预算1.5万元。\n二、月度安排\n三月份：\n1、春游（经费：3000元）',
  )
  const { table } = plan
  await table.hasCount('1笔未计入')
  await table.button('确认总预算').click()
  await plan.chips.answer('女工委', '总预算')
  await table.openTab()
  await expect.poll(() => table.total.textContent()).toBe('已安排 3,000元 / 总预算15,000元 还剩12,000元')
})

test('in 建议模式 a cost’s new sum is marked, and the question is left to the writers', async () => {
  const { table, suggesting } = await mountTable(BOTH)
  await suggesting.start()
  await table.text('这要由起草人在计划里确定').waitFor()
  expect(await table.button('去正文确定').count()).toBe(0)
  await table.row('器材').set('budget', '2500')
  await expect
    .poll(() => table.root.locator('[data-changed]').allTextContents())
    .toEqual(['2,500元建议修改，原为3000元'])
})

test('[soak] in 建议模式 a renamed cost and a new one in the same sentence are each marked as what they are', async () => {
  const plan = await mountTable('2027年工作计划\n一、经费预算\n节日慰问品12000元，活动室器材3000元。')
  const { table, suggesting } = plan
  await suggesting.start()
  await table.row('慰问品').set('title', '月饼')
  await table.startRow('添加到其他经费')
  await table.paste({ text: '横幅\t80' })
  await expect
    .poll(() => table.root.locator('[data-changed], [data-deleted]').allTextContents())
    .toEqual(['月饼建议修改，原为节日慰问品', '横幅建议添加', '80元建议添加'])
})

test('a colleague’s new sum for the same cost is shown before it is replaced', async () => {
  const plan = await mountTable(BOTH)
  const { table } = plan
  const colleague = await plan.openAs('member')
  await colleague.table.openTab()
  await table.row('器材').edit('budget')
  await table.input.fill('2500')
  await colleague.table.row('器材').set('budget', '4000')
  await expect.poll(async () => (await plan.editor.lines()).join()).toContain('4000元')
  await plan.press('Enter')
  await table.editor.text('同事刚把它改为“4000元”').waitFor()
  await plan.press('Enter')
  await expect.poll(() => colleague.table.group('其他经费').sum.textContent()).toBe('14,500元')
})

test('[soak] a cost’s cell shows the sentence as it will read', async () => {
  const { table } = await mountTable(BOTH)
  await table.row('器材').edit('title')
  await table.input.fill('球台')
  await table.editor.text('球台：3000元').waitFor()
  expect(await table.editor.text('正文将写成').count()).toBe(1)
})
