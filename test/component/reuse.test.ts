import { expect, test } from 'vitest'
import { planYear } from '../../client/lib/planYear.ts'
import { adopt, post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { illustratedScheme, PHOTO } from '../harness/scheme.ts'
import { newId } from '../harness/testApp.ts'
import { ORIGIN } from './harness/backend.ts'
import { backend, mount, mountPath, PHONE } from './harness/mount.ts'
import { asChair, mountPlan } from './harness/setup.ts'

const YEAR = planYear(new Date())
const LAST_YEARS = `${YEAR - 1}年工会工作计划\n一、月程安排\n三月份：\n召开二届二次教代会\n五月份：\n第九届运动会`

test('last year’s file becomes the only draft in one step, and its ordinals are reviewed in the check', async () => {
  const app = await mountPath('/')
  const { reuse, check, importDialog } = app
  await app.click('导入去年的计划')
  await importDialog.chooseFile({ name: '计划.txt', buffer: Buffer.from(LAST_YEARS) })
  await app.dialog.shows(`${YEAR}年工会工作计划`)
  await expectAccessible(app.dialog)
  await importDialog.accept()
  await app.click('请核对“二届二次”是否顺延')
  await check.button('改为“二届三次”').waitFor()
  await expectAccessible(app)
  await check.button('改为“二届三次”').click()
  await expect.poll(() => check.button('已核对').count()).toBe(1)
  await check.button('已核对').click()
  await expect.poll(() => reuse.draftNotes.count()).toBe(0)
  await expect
    .poll(() => app.editor.content())
    .toBe(`${YEAR}年工会工作计划¶月程安排¶召开二届三次教代会¶第九届运动会`)
  await app.remount('/')
  await expect.poll(() => app.home.planTitles.allInnerTexts()).toEqual([expect.stringContaining(`${YEAR}年`)])
})

test('[soak] a later import of an old plan has the same default as the first', async () => {
  await backend().createPlan(`${YEAR}年工作计划`)
  const app = await mountPath('/')
  await app.importDialog.open()
  await app.importDialog.textbox.fill(LAST_YEARS.replace(`${YEAR - 1}`, '2009'))
  await app.dialog.shows(`${YEAR}年工会工作计划`)
  await app.importDialog.accept()
  await app.editor.find('h1', `${YEAR}年工会工作计划`).waitFor()
})

test('[soak] a blank plan can take an old one as its next draft', async () => {
  const { importDialog, editor, reuse } = await mount('')
  await importDialog.open()
  await importDialog.textbox.fill(LAST_YEARS)
  await importDialog.text('起草下一年度计划').click()
  await importDialog.accept()
  await editor.find('h1', `${YEAR}年工会工作计划`).waitFor()
  await expect.poll(() => reuse.draftNotes.count()).toBe(2)
})

test('the summary’s priorities are offered, and only a ticked one enters the next plan', async () => {
  const chair = await backend().user('chair')
  const plan = await chair.plan(LAST_YEARS)
  await adopt(chair, plan)
  const answers = { priorities: '建成母婴室。\n办好职工夜校。' }
  await post(chair, plan, { kind: 'summary-answered', summary: 'year-end', answers })
  const app = await mountPlan(plan)
  await app.reuse.previewNextYear()
  await app.dialog.checkbox('职工夜校').check()
  await expectAccessible(app.dialog)
  await app.reuse.startDraft()
  await app.editor.block('职工夜校').waitFor()
  await expect.poll(() => app.editor.content()).toMatch(/运动会¶重点工作¶办好职工夜校。$/u)
})

test('[soak] an old term’s plan is still offered as a model after its import, for the coming terms', async () => {
  const app = await mountPath('/')
  const text =
    '2008—2009学年度下学期工会工作计划\n一、工作措施\n争取4月前后建成书屋。\n二、月程安排\n三月份：\n委员例会'
  await app.importDialog.importFile('计划.txt', Buffer.from(text))
  await app.shell.nextStep.filter({ hasText: '起草下一期计划' }).click()
  await app.reuse.chooseTitle('2009—2010学年度上学期工会工作计划')
  await app.dialog.shows('各月的安排推后半年')
  await app.reuse.startDraft()
  await app.shows('九月份')
})

test('a template with an image outlives its plan, is used by a colleague on a phone, and is deleted', async () => {
  const id = newId()
  await asChair('POST', '/plans', { id, first: illustratedScheme() })
  const upload = await backend().app.hono.request(
    `/api/plans/${id}/files`,
    {
      method: 'POST',
      headers: { origin: ORIGIN, cookie: (await backend().user('chair')).cookie },
      body: Buffer.from(PHOTO.bytes),
    },
    {},
  )
  expect(upload.ok).toBe(true)
  const tablet = await mountPlan(id, { role: 'member', width: 768 })
  await tablet.reuse.saveAsTemplate('分会通用')
  await asChair('DELETE', `/plans/${id}`)

  const { home, editor, page, dialog } = await mountPath('/', { ...PHONE, height: 664 })
  await home.newPlan('分会通用')
  await editor.block('组织职工体检').waitFor()
  await editor.images().scrollIntoViewIfNeeded()
  await expect.poll(() => editor.imageWidths()).toEqual([240])
  await page.goBack()
  await home.deleteOnlyTemplate()
  await dialog.shows('还没有模板')
  await expectAccessible(dialog)
})
