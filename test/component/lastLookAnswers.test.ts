/** What the last look settles with one press: two totals, and names that were only offered. */
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { mount, PHONE } from './harness/mount.ts'
import { storedPlan } from './harness/table.ts'

test('[V5] a budget that is pasted after the switch was set stops the vote until it has one total', async () => {
  const plan = await mount(
    'Plan 2027\n## Schedule\nJune: Summer fete (Budget: £450)\nJuly: Quiz (Budget: £120)\n## Budget\nInsurance: £6,130',
    { language: 'en' },
  )
  const { editor, totals, adoption } = plan
  await totals.combine('added')
  await editor.selectAfter('£6,130')
  await plan.press('Enter')
  await editor.paste({ text: 'Summer fete: £450\nQuiz: £120\nTotal: £6,700' })
  await expect.poll(() => totals.figures()).toContain('Planned £7,270')
  await adoption.openForm()
  const { form } = adoption
  await form.shows('The plan has two different totals')
  await form.setMethod(/Already held/u)
  await form.setCounts({ Eligible: 5, Quorum: 3 })
  await form.setUnanimous()
  expect(await form.adoptButton.isDisabled()).toBe(true)
  await form.item('two totals').click('The tasks come on top: £7,270')
  await expect.poll(() => editor.lines()).toContain('Total: £7,270')
  await form.click('Undo')
  await form.item('two totals').click('The tasks are in it: £6,700')
  await form.text('two different totals').waitFor({ state: 'detached' })
  expect(await form.adoptButton.isDisabled()).toBe(false)
  await expect.poll(async () => (await storedPlan(plan)).budget?.costsIncludeEntries).toBe(true)
})

test('[R17] offered owners are accepted or declined before the vote, one by one or all at once', async () => {
  const plan = await mount(
    '2027年工作计划\n一、月度安排\n三月份：\n1、植树（负责人：周敏）\n2、读书会，请周敏准备书目\n3、慰问周敏\n4、棋赛，找周敏借棋',
    PHONE,
  )
  const { form } = plan.adoption
  const owners = () =>
    expect.poll(async () => (await storedPlan(plan)).monthly.map((one) => one.owners.join()))
  await plan.adoption.openRecordForm()
  await form.setCounts({ 应到: 5 })
  await form.setUnanimous()
  await form.shows('还有 3 项没回答由谁负责')
  expect(await violations(plan.page)).toEqual([])
  await form.item('“慰问周敏”由周敏负责吗').click('不是')
  await form.item('有 2 项提到了人名').button('都是', { exact: true }).click()
  await owners().toEqual(['周敏', '周敏', '', '周敏'])
  await form.text('没回答由谁负责').waitFor({ state: 'detached' })
  await form.click('撤销')
  await form.item('有 2 项提到了人名').click('都不是')
  await form.text('由周敏负责吗').first().waitFor({ state: 'detached' })
  await owners().toEqual(['周敏', '', '', ''])
})
