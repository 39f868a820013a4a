import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { hasFocus } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { startConsultation } from './harness/setup.ts'

const PLAN = '工会2027年工作计划\n一、民主管理\n坚持每季度公开一次账目。\n二、生活保障\n定期检查食堂卫生。'

test('each unsent comment stays with its passage, also through a restart', async () => {
  const plan = await mount(PLAN)
  const { beside, comments } = plan
  await comments.start('每季度')
  await comments.field('建议修改文字').check()
  await comments.field('改为').fill('每学期')
  await comments.start('食堂卫生')
  await expect.poll(() => comments.draftQuote.allInnerTexts()).toEqual(['每季度', '食堂卫生'])
  await plan.page.keyboard.insertText('请家长参加')

  await plan.remount()
  await expect.poll(() => comments.draftMarks.allInnerTexts()).toEqual(['每季度', '食堂卫生'])
  for (const quote of ['每季度', '食堂卫生']) {
    await comments.start(quote)
    await beside.chosen.shows(quote)
  }
  expect(await comments.form.root.count()).toBe(2)
  await beside.chosen.click('发表')
  await comments.thread('请家长参加').root.waitFor()
  expect(await comments.thread('请家长参加').changes.count()).toBe(0)

  await comments.open()
  await expect.poll(() => comments.listing()).toEqual(['一、民主管理', '✎', '二、生活保障', '请家长参加'])
  await comments.click('发表')
  await expect.poll(() => comments.thread('每季度').changes.allInnerTexts()).toEqual(['季度', '学期'])
})

test('on a phone, a tap on the words of an unsent comment opens it, and a second one edits them', async () => {
  const plan = await mount(PLAN, PHONE)
  const { beside, comments, editor } = plan
  for (const quote of ['账目', '食堂卫生']) {
    await comments.start(quote)
    await comments.draft.fill(`关于${quote}`)
    await editor.block('民主管理').tap()
    await beside.root.waitFor({ state: 'detached' })
  }
  for (const quote of ['账目', '食堂卫生']) {
    await comments.draftMarks.filter({ hasText: quote }).tap()
    await expect.poll(() => comments.draft.inputValue()).toBe(`关于${quote}`)
  }
  await comments.draftMarks.last().tap()
  await beside.root.waitFor({ state: 'detached' })
  expect(await hasFocus(editor.root)).toBe(true)
})

/** Changes the window's width, and waits for the cards' new layout. */
async function resize({ page }: MountedPlan, width: number): Promise<void> {
  await page.setViewportSize({ width, height: 900 })
  await page.locator(width < 940 ? '.comment-sheet' : '.comment-margin').waitFor()
}

/** Types into an empty box that has the focus, and changes the layout before each word. */
async function typeAcrossLayouts(plan: MountedPlan, box: Locator): Promise<void> {
  await expect.poll(() => hasFocus(box)).toBe(true)
  await resize(plan, 820)
  await plan.page.keyboard.insertText('我看不行。')
  await plan.press('ArrowLeft', 'Shift+ArrowLeft', 'Shift+ArrowLeft')
  await resize(plan, 1180)
  await plan.page.keyboard.insertText('可以')
  await expect.poll(() => box.inputValue()).toBe('我看可以。')
}

test('a reply, a reason and a new wording keep the focus and the cursor when a tablet is turned', async () => {
  const plan = await mount(PLAN, { width: 1180 })
  const { beside, comments } = plan
  await startConsultation(plan.id)
  await commentOn(plan.id, '账目', '写具体些')
  await beside.card('写具体些').click()
  await beside.chosen.replyToggle.click()
  await typeAcrossLayouts(plan, beside.chosen.replyBox)
  await beside.chosen.replyBox.fill('')
  await beside.chosen.decide('不采纳')
  await typeAcrossLayouts(plan, beside.chosen.reasonBox)
  await comments.start('食堂卫生')
  await comments.field('建议修改文字').check()
  await comments.field('改为').fill('')
  await typeAcrossLayouts(plan, comments.field('改为'))
})

test('[soak] a reply goes on in a sheet when the margin no longer fits beside a panel', async () => {
  const plan = await mount(PLAN, { width: 1800 })
  const { beside, page } = plan
  await commentOn(plan.id, '账目', '写具体些')
  await plan.shell.openPanel(/检查/u)
  await beside.card('写具体些').click()
  await beside.chosen.replyToggle.click()
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.locator('.comment-sheet').waitFor()
  await page.keyboard.insertText('可以')
  await expect.poll(() => beside.chosen.replyBox.inputValue()).toBe('可以')
})

test('on a Mac, Option and a letter stay in a reply, and Control with them steps on', async () => {
  const plan = await mount(PLAN)
  const { beside } = plan
  await plan.stub('navigator', 'platform', 'MacIntel')
  await commentOn(plan.id, '账目', '写具体些')
  await commentOn(plan.id, '食堂卫生', '请家长参加')
  await beside.card('写具体些').click()
  await beside.chosen.replyToggle.click()
  const keys = await plan.page.context().newCDPSession(plan.page)
  for (const [code, key] of Object.entries({ KeyJ: '∆', KeyK: '˚', KeyQ: 'œ' })) {
    await keys.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', modifiers: 1, code, key })
    await keys.send('Input.dispatchKeyEvent', { type: 'char', text: key })
  }
  await keys.detach()
  await expect.poll(() => beside.chosen.replyBox.inputValue()).toBe('∆˚œ')
  await plan.press('Control+Alt+j')
  await beside.chosen.shows('请家长参加')
})
