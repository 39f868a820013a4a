import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf, choose, chosen, hasFocus, isReachable } from '../pages/controls.ts'
import { commentOn } from './harness/commentOn.ts'
import { mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { startConsultation } from './harness/setup.ts'

/** Waits until a month's button is level with its heading, and can be pressed. */
async function expectBeside({ comments, editor }: MountedPlan, month: string): Promise<void> {
  const [button, heading] = [
    comments.sectionButton(month),
    editor.monthHeadings(new RegExp(`^${month}`, 'u')),
  ]
  await heading.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await expect
    .poll(async () => {
      const [own, { y, bottom }] = [await boxOf(button), await boxOf(heading)]
      const middle = own.y + own.height / 2
      return y < middle && middle < bottom && (await isReachable(button))
    })
    .toBe(true)
}

test('[J7] a month has a comment button with its count, and keeps its comments when its first item is deleted', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { comments, editor } = plan
  await commentOn(plan.id, '会员例会', '改在周五')
  await expect.poll(() => comments.sectionButton('五月份').innerText()).toBe('1')
  await comments.open()
  await comments.sectionButton('四月下旬').focus()
  await plan.press('Tab', 'Tab')
  await expectBeside(plan, '五月份')
  await plan.press('Enter')
  await expect.poll(() => chosen(comments.draftPart)).toBe('五月份')
  await expect.poll(() => hasFocus(comments.draft)).toBe(true)
  await comments.post('安排太满')
  await plan.button('查看对“五月份”的意见，2 条未解决').waitFor()

  await editor.clickEnd('表彰先进')
  await plan.press('Alt+Enter')
  await plan.blockMenu.item('删除这一段').click()
  await editor.block('表彰先进').waitFor({ state: 'hidden' })
  await expectBeside(plan, '五月份')
  await expect.poll(() => comments.sectionButton('五月份').innerText()).toBe('2')
  await expect.poll(() => comments.listing()).toEqual(['五月份', '安排太满', '改在周五'])
  await comments.thread('安排太满').shows('五月份')

  await editor.clickEnd('新会员入会')
  await plan.press('ControlOrMeta+Alt+m')
  await expect.poll(() => chosen(comments.draftPart)).toBe('九月份')
  await choose(comments.draftPart, '一月份')
  await comments.post('加上春节慰问')
  await expect
    .poll(() => comments.listing())
    .toEqual(['一月份', '加上春节慰问', '五月份', '安排太满', '改在周五'])
})

test('[J7] the card of a month whose heading is retyped names the new month', async () => {
  const plan = await mount('工会工作计划\n一、月度安排\n三月份：\n1、读书会。\n六月份：\n1、体检。')
  const { comments, editor } = plan
  await comments.open()
  await comments.startOnSection('六月份')
  await comments.post('安排太少')
  await comments.thread('安排太少').shows('六月份')
  await editor.pointInHeading('六月份', 1)
  await plan.press('Backspace')
  await plan.type('八')
  await editor.clickEnd('读书会')
  await expect.poll(() => comments.listing()).toEqual(['八月份', '安排太少'])
  await comments.thread('安排太少').shows('八月份')
})

test('[soak] a delegate comments on a month from a phone', async () => {
  const chair = await mount(SCHOOL_YEAR)
  await startConsultation(chair.id)
  const phone = await chair.openAs('delegate', PHONE)
  await expectBeside(phone, '一月份')
  await expectAccessible(phone)
  await phone.comments.sectionButton('一月份').tap()
  await phone.comments.post('加上春节慰问')
  await chair.button('查看对“一月份”的意见，1 条未解决').waitFor()
  await phone.beside.close()
  await expectBeside(phone, '一月份')
  await expectBeside(chair, '一月份')
})
