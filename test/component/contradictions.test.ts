/** Sentences that state another value than their entry has, and values that draw no question. */
import { expect, test } from 'vitest'
import { expectAccessible, violations } from '../harness/axe.ts'
import { mount } from './harness/mount.ts'
import { mountTable } from './harness/table.ts'

const PLAN = `2027年工会工作计划
一、月程安排
三月份：
1、春游，车费2000元（经费：2050元）
2、李红带队植树
3、体检（负责人：李红）`
const SUMS = '经费是“2050元”，正文却写着“2000元”'

test('[R16] 检查 names what a sentence still states, until both are declared right for everybody', async () => {
  const plan = await mountTable(PLAN)
  const colleague = await plan.openAs('member')
  await colleague.check.open()
  await plan.check.open()
  const row = plan.table.row('植树')
  const message = '负责人是“王芳”，正文却写着“李红”'
  await row.set('owners', '王芳')
  await colleague.check.text(message).waitFor()
  expect(await violations(plan.page)).toEqual([])

  await plan.check.button(/^两处都对：李红带队/u).click()
  await colleague.check.text(message).waitFor({ state: 'detached' })
  await row.set('owners', '陈静')
  await colleague.check.text('负责人是“陈静”，正文却写着“李红”').waitFor()
})

test('[R16] the last look shows a contradiction, and takes back an answer', async () => {
  const { adoption } = await mount(PLAN)
  const { form } = adoption
  await adoption.openRecordForm()
  await form.shows(SUMS)
  await expectAccessible(form)
  await form.click('两处都对')
  await form.text(SUMS).waitFor({ state: 'detached' })
  await form.click('撤销')
  await form.shows(SUMS)
})

test('[soak] a complete answer for a time asks for no month', async () => {
  const { table } = await mountTable(PLAN)
  await table.row('植树').set('time', '全年')
  await table.group('全年或定期').row('植树').root.waitFor()
  await table.row('体检').checkbox.click()
  await table.setSelected('month', '未定月份')
  await table.group('未定月份').row('体检').set('time', '待定')
  await table.row('体检').cell('time').getByText('待定').waitFor()
  await expect.poll(() => table.text('哪个月？').count()).toBe(0)
})
