import { expect, test } from 'vitest'
import { hasFocus } from '../pages/controls.ts'
import { mount, PHONE } from './harness/mount.ts'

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
