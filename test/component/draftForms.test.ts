/** Each form comes back with its words. `remount` stands in for a reload. */
import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { adopt } from '../harness/adoption.ts'
import { DraftsNote } from '../pages/drafts.ts'
import { backend, mount, type MountedPlan, mountPath } from './harness/mount.ts'
import { storedText } from './harness/setup.ts'
import { mountTable } from './harness/table.ts'

const PLAN = '2027年工会工作计划\n一、月度安排\n十月份：\n办好教工书画展'

const offered = ({ page }: MountedPlan) => expect.poll(() => new DraftsNote(page).lines())

test('[soak][L12] a link’s address comes back for the same words only', async () => {
  const plan = await mount(PLAN)
  const address = plan.page.getByRole('textbox', { name: '链接地址' })
  const openOnLast = async (characters: number): Promise<void> => {
    await plan.editor.clickEnd('办好教工书画展')
    await plan.pressTimes('Shift+ArrowLeft', characters)
    await plan.link.addButton.click()
  }
  await openOnLast(3)
  await address.fill('union.example.org/show')
  await plan.remount()
  await offered(plan).toEqual(['链接 union.example.org/show'])
  await openOnLast(5)
  expect(await address.inputValue()).toBe('')
  await plan.press('Escape')
  await openOnLast(3)
  await plan.press('Enter')
  await plan.editor.find('a[href="https://union.example.org/show"]', '书画展').waitFor()
  await offered(plan).toEqual([])
})

test('[soak][L12] the title in the last look comes back', async () => {
  const plan = await mount('三月：\n1.办跳绳比赛')
  const { adoption } = plan
  await adoption.openForm()
  await adoption.form.field('计划还没有标题').fill('春季活动计划')
  await plan.remount()
  await offered(plan).toEqual(['计划还没有标题 春季活动计划'])
  await adoption.openForm()
  await adoption.form.click('设为标题')
  await expect.poll(() => storedText(plan.id)).toContain('春季活动计划')
  await offered(plan).toEqual([])
})

test('[L12] a pasted import comes back in its plan, and is read again', async () => {
  const plan = await mount(PLAN)
  await plan.importDialog.open()
  await plan.importDialog.textbox.fill('十一月份：\n冬季长跑')
  await plan.remount()
  await offered(plan).toEqual(['导入计划 十一月份：\n冬季长跑'])
  await plan.importDialog.open()
  await plan.importDialog.submit()
  await expect.poll(() => storedText(plan.id)).toContain('冬季长跑')
  await offered(plan).toEqual([])
})

test('[soak][L12] Home offers the start of a long pasted import, which comes back whole until it is cancelled', async () => {
  const home = await mountPath('/')
  const text = `${PLAN}\n${'关心职工生活。'.repeat(500)}`
  await home.importDialog.open()
  await home.importDialog.textbox.fill(text)
  await home.remount()
  await offered(home).toEqual([`导入计划 ${text.slice(0, 2000)}…`])
  await home.importDialog.open()
  expect(await home.importDialog.textbox.inputValue()).toBe(text)
  await home.importDialog.button('取消').click()
  await offered(home).toEqual([])
})

test.each([
  ['负责人…', '负责人', '赵老师', '春游（负责人：赵老师）'],
  ['改到…', '或写明时间', '4月15日', '4月15日'],
])('[variant %$][L12] the words for several rows come back: %s', async (button, field, words, written) => {
  const plan = await mountTable()
  const input = plan.page.getByRole('dialog').getByLabel(field)
  const open = async (): Promise<void> => {
    await plan.table.row('春游').checkbox.click()
    await plan.table.bar.button(button).click()
  }
  await open()
  await input.fill(words)
  await plan.remount()
  await offered(plan).toEqual([expect.stringContaining(words)])
  await open()
  await input.press('Enter')
  await expect.poll(() => storedText(plan.id)).toContain(written)
  await offered(plan).toEqual([])
})

test('[soak][L12] a meeting’s details come back', async () => {
  const plan = await mount(PLAN)
  const edit = () => plan.materials.meeting.button('修改').click()
  await plan.materials.open()
  await edit()
  await plan.dialog.field('地点').fill('三楼会议室')
  await plan.remount()
  await edit()
  await expect.poll(() => plan.dialog.field('地点').inputValue()).toBe('三楼会议室')
})

test('[soak][L12] the contact of a public notice and an objection come back', async () => {
  const plan = await mount(PLAN)
  const { publishing } = plan
  await adopt(await backend().user('chair'), PlanId.parse(plan.id))
  await publishing.open()
  await publishing.field('联系人和电话').fill('李文 5550123')
  await plan.remount()
  await offered(plan).toEqual(['联系人和电话 李文 5550123'])
  await publishing.open()
  expect(await publishing.field('联系人和电话').inputValue()).toBe('李文 5550123')
  await publishing.publish()
  await offered(plan).toEqual([])

  const member = await mountPath(`/plan/${plan.id}`, { role: 'member' })
  await member.publishing.open()
  await member.publishing.field('我的异议').fill('书画展与期中考试冲突')
  await member.remount()
  await offered(member).toEqual([expect.stringMatching(/^我的异议.* 书画展与期中考试冲突$/u)])
  await member.publishing.open()
  await member.publishing.click('提交异议')
  await member.publishing.shows('书画展与期中考试冲突')
  await offered(member).toEqual([])
})

test('[L12] a meeting’s count comes back, until the form is cancelled', async () => {
  const plan = await mount(PLAN)
  const { adoption } = plan
  const present = adoption.form.root.getByRole('spinbutton', { name: '实到' })
  await adoption.openRecordForm()
  await adoption.form.setCounts({ 应到: 40, 实到: 37 })
  await plan.remount()
  await offered(plan).toEqual([expect.stringContaining('37')])
  await adoption.openRecordForm()
  expect(await present.inputValue()).toBe('37')
  await adoption.form.click('取消')
  await adoption.form.closed()
  await adoption.openRecordForm()
  expect([await present.inputValue(), await new DraftsNote(plan.page).lines()]).toEqual(['', []])
})
