import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, openBallot } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf, hasFocus } from '../pages/controls.ts'
import { backend, mount, mountPath } from './harness/mount.ts'
import { asChair } from './harness/setup.ts'

const TITLE = `云溪小学工会${new Date().getFullYear() + 1}年工作计划`
const PLAN = `${TITLE}\n一、工作目标\n1、新建兴趣小组6个。\n二、月程安排\n十月份：\n教工书画展`
const LAPTOP = { width: 1366, height: 768 }

test('24 controls surround a draft, the header and next step stay on every tab, and a panel opens when asked', async () => {
  const plan = await mount(PLAN, LAPTOP)
  const { shell, panel } = plan
  await expect
    .poll(() => shell.stageBar.root.getByRole('button').allInnerTexts())
    .toEqual(['提交表决', '会议模式', '征求意见'])
  await expect.poll(() => shell.controlNames()).toHaveLength(24)
  await plan.totals.button('修改计划期间').waitFor()
  await expect.poll(() => panel.root.isVisible()).toBe(false)
  await plan.table.openPanel()
  await plan.table.row('教工书画展').root.waitFor()
  await shell.closePanel()
  await expect.poll(() => hasFocus(shell.rail.button('任务表'))).toBe(true)
  await expect.poll(() => panel.root.isVisible()).toBe(false)

  await plan.year.open()
  await plan.year.entries.filter({ hasText: '教工书画展' }).first().waitFor()
  // A draft has no 执行 tab, but the address works.
  await expect.poll(() => shell.tab('执行').count()).toBe(0)
  await plan.remount(`/plan/${plan.id}/progress`)
  await plan.shows('这份计划还没有通过')
  await shell.header.text(TITLE).waitFor()
  await expect.poll(() => plan.adoption.primaryActions.allInnerTexts()).toEqual(['征求意见'])
  await expectAccessible(plan, { inBothSchemes: true })
  // This step needs the text.
  await shell.startStep('提交表决')
  await plan.adoption.form.adoptButton.waitFor()
  expect(new URL(plan.page.url()).pathname).toBe(`/plan/${plan.id}`)
})

test('the addresses of 登记会议结果 and of the former goals and months panels still work', async () => {
  for (const name of ['赵老师', '钱老师'])
    await backend().app.join(await backend().user('chair'), 'member', name)
  const plan = await mount(PLAN)
  await plan.remount(`/plan/${plan.id}?step=record`)
  await plan.adoption.form.shows('表决名单（3 人）')
  await expect.poll(() => plan.adoption.form.radio('已开会，登记结果').isChecked()).toBe(true)
  await plan.remount(`/plan/${plan.id}?panel=table`)
  await plan.table.row('教工书画展').root.waitFor()
})

test('[soak] an empty plan leads with import, and then with consultation', async () => {
  const plan = await mount('')
  await plan.shell.startStep('导入已有的计划')
  await plan.importDialog.textbox.fill(PLAN)
  await plan.importDialog.text(/识别到/u).waitFor()
  await plan.importDialog.submit()
  await expect.poll(() => plan.shell.nextStep.innerText()).toBe('征求意见')
})

test('an address starts a step once, and only for someone who may take it', async () => {
  const id = await backend().createPlan(PLAN)
  await openBallot(await backend().user('chair'), id, [await backend().user('member')])
  const plan = await mountPath(`/plan/${id}?step=vote`, { role: 'member' })
  await plan.adoption.form.button('同意', { exact: true }).waitFor()
  expect(new URL(plan.page.url()).search).toBe('')
  await plan.remount(`/plan/${id}?step=withdraw`)
  await plan.shell.nextStep.waitFor()
  await expect.poll(() => plan.dialog.root.count()).toBe(0)
  await plan.remount(`/plan/${id}?panel=check`)
  await plan.panel.root.getByRole('heading', { name: '检查' }).waitFor()
})

test('[soak] an adopted amendment has its title at the top, and the first version’s progress leads to it', async () => {
  const chair = await backend().user('chair')
  const first = await backend().createPlan(PLAN)
  await adopt(chair, first)
  const amendment = PlanId.parse(
    PlanCreated.parse(await asChair('POST', `/plans/${first}/amendment`)).plan.id,
  )
  await adopt(chair, amendment)
  const plan = await mountPath(`/plan/${first}`, LAPTOP)
  await plan.shows('已被修订稿取代')
  await plan.progress.open()
  await expect.poll(() => plan.shell.tab('正文').getAttribute('href')).toBe(`/plan/${amendment}`)
  await plan.progress.backToPlan()
  await plan.readOnlyText.waitFor()
  await expect.poll(async () => (await boxOf(plan.editor.block('云溪小学'))).y).toBeLessThan(240)
})
