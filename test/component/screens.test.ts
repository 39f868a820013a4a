import { describe, expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { choose, isReachable } from '../pages/controls.ts'
import { languageOf, minHeight } from '../pages/screen.ts'
import { backend, mount, mountPath, NARROW, PHONE } from './harness/mount.ts'

const BOTH = { inBothSchemes: true }

describe.each([
  { screen: 'desktop', size: {} },
  { screen: 'phone', size: NARROW },
])('[variant %$] $screen: no WCAG 2.2 AA violation, light or dark, in', ({ size }) => {
  test('the home page and the import dialog', async () => {
    await backend().createPlan(SCHOOL_YEAR)
    const { home, importDialog } = await mountPath('/', size)
    await home.current.text('征求意见').waitFor()
    await expectAccessible(home, BOTH)
    await importDialog.open()
    await importDialog.textbox.fill(SCHOOL_YEAR)
    await importDialog.text(/识别到/u).waitFor()
    await expectAccessible(importDialog, BOTH)
  })

  test('a plan, online and offline', async () => {
    const plan = await mount(SCHOOL_YEAR, size)
    await expectAccessible(plan, BOTH)
    await plan.tab.setOffline(true)
    await plan.sync.says(/离线/u)
    await expectAccessible(plan.header, BOTH)
  })

  test('the share dialog and the comment form', async () => {
    const plan = await mount('一、工作目标', size)
    const { comments, share } = plan
    await share.open()
    await share.createLink()
    await expectAccessible(share, BOTH)
    await share.close()
    await comments.open()
    await comments.startOnSection()
    await comments.draft.waitFor()
    await expectAccessible(comments, BOTH)
  })

  test('the confirmation for removing a member', async () => {
    await backend().user('delegate')
    const { committee, confirmation } = await mountPath('/committee', size)
    await committee.startAction('王代表', '移除')
    await expectAccessible(confirmation, BOTH)
  })
})

test('on a tablet, the outline and the panels are accessible drawers that Escape closes', async () => {
  const plan = await mount(SCHOOL_YEAR, { width: 1000, height: 800 })
  const { outline, panel } = plan
  await expect
    .poll(async () => [await outline.root.isVisible(), await panel.root.isVisible()])
    .toEqual([false, false])
  await plan.click('大纲')
  await outline.button('二、工作目标').waitFor()
  await plan.press('Escape')
  await outline.root.waitFor({ state: 'hidden' })
  await plan.table.openPanel()
  await plan.table.grid.waitFor()
  await plan.check.open()
  await plan.check.text('没有写期限').first().waitFor()
  await expectAccessible(plan, BOTH)
  await plan.press('Escape')
  await panel.root.waitFor({ state: 'hidden' })
})

test('[soak] on a small phone, an empty plan is accessible, and the dialogs of 更多 keep their close button in view', async () => {
  const plan = await mount('工会工作计划', { ...PHONE, width: 360, height: 480 })
  await expectAccessible(plan, BOTH)
  for (const name of ['分享', '导入']) {
    await plan.shell.act(name)
    await expect.poll(() => isReachable(plan.dialog.closeButton)).toBe(true)
    await plan.dialog.close()
  }
})

test('[soak] at 320 px, outline rows are touch-sized, and a comment and the home page are accessible', async () => {
  const plan = await mount('一、工作目标\n二、主要措施', { ...PHONE, width: 320, height: 640 })
  const { comments } = plan
  await plan.panel.open('大纲')
  await plan.outline.button('工作目标').waitFor()
  await expect.poll(() => minHeight(plan.outline.button(''))).toBeGreaterThanOrEqual(44)
  await comments.open()
  await comments.startOnSection()
  await expect.poll(() => plan.text(/Ctrl/u).isVisible()).toBe(false)
  await comments.post('意见')
  await comments.thread().replyToggle.waitFor()
  await expectAccessible(plan)

  await plan.remount('/')
  await plan.home.planTitles.waitFor()
  await expectAccessible(plan.home)
})

test('Simplified text keeps its own lang attribute in the Traditional interface', async () => {
  const plan = await mount('青杨路小学工会2026年工作计划\n一、指导思想\n坚持以教职工为本。', {
    language: 'zh-Hant',
  })
  const { comments, home } = plan
  await expect.poll(() => languageOf(plan.saveStatus)).toBe('zh-Hant')
  await comments.open()
  await comments.startOnSection()
  await choose(comments.root.getByRole('combobox'), '一、指导思想')
  for (const text of [
    plan.editor.root,
    plan.header.text('青杨路小学'),
    plan.text('指导思想').first(),
    comments.root.getByRole('combobox').locator('span'),
  ])
    await expect.poll(() => languageOf(text)).toBe('zh-Hans')
  await plan.remount('/')
  await expect.poll(() => languageOf(home.planTitles)).toBe('zh-Hans')
})
