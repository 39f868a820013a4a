import type { Locator } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { adopt, post } from '../harness/adoption.ts'
import { boxOf, hasFocus } from '../pages/controls.ts'
import { MeetingMode } from '../pages/meetingMode.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount, type MountedPlan } from './harness/mount.ts'
import { startConsultation } from './harness/setup.ts'

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。'

const byChair = async (plan: MountedPlan, body: PlanEventBody) =>
  post(await backend().user('chair'), PlanId.parse(plan.id), body)
const adoptPlan = async (plan: MountedPlan) => adopt(await backend().user('chair'), PlanId.parse(plan.id))

/** Types on without touching the box, which must still have the focus and the earlier words. */
function typistOf(plan: MountedPlan, box: Locator): (words: string) => Promise<void> {
  let typed = ''
  return async (words) => {
    await plan.page.keyboard.insertText(words)
    typed += words
    await expect.poll(() => box.inputValue()).toBe(typed)
  }
}

test('a reply keeps its place and focus while colleagues resolve, delete the passage, erase and adopt', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  const colleague = await plan.openAs('chair')
  const id = await commentOn(plan.id, '工会组织', '太少')
  const other = await commentOn(plan.id, '技能培训', '太多')
  const { comments } = plan
  await comments.open()
  await comments.thread('太少').replyToggle.click()
  const first = comments.thread().root.first()
  const box = first.getByRole('textbox')
  const typeOn = typistOf(plan, box)
  await typeOn('我')
  const { y } = await boxOf(first)

  await byChair(plan, { kind: 'resolve', thread: id })
  await comments.thread('太少').shows('已解决')
  await typeOn('认为')
  await colleague.editor.selectAfter('', '新建工会组织20家。')
  await colleague.press('Backspace')
  await comments.thread('太少').shows('已不在正文里')
  await typeOn('应当')
  await expect.poll(async () => (await boxOf(first)).y).toBe(y)
  await byChair(plan, { kind: 'erase', event: id })
  await comments.shows('原内容已被删除')
  await typeOn('增加')
  await byChair(plan, { kind: 'resolve', thread: other })
  await adoptPlan(plan)
  await comments.shows('计划已定稿')
  await typeOn('经费')
  await expect.poll(() => comments.button('发表回复').isDisabled()).toBe(true)
  await comments.click('取消')
  await box.waitFor({ state: 'detached' })
  // The chair had answered the erased comment, so its row stays.
  expect(await comments.threads.count()).toBe(2)
})

test('[soak] a reason survives a change of tab and a colleague’s answer', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  await startConsultation(plan.id)
  const id = await commentOn(plan.id, '工会组织', '太少')
  await plan.comments.open()
  const thread = plan.comments.thread('太少')
  await thread.decide('不采纳')
  const typeOn = typistOf(plan, thread.reasonBox)
  await typeOn('经费')
  await plan.shell.tab('文件').click()
  await plan.shell.tab('正文').click()
  await thread.button('不采纳', { pressed: true }).waitFor()
  await expect.poll(() => hasFocus(thread.reasonBox)).toBe(false)
  await thread.reasonBox.focus()
  await plan.press('End')
  await byChair(plan, { kind: 'comments-answered', threads: [id], decision: 'rejected', text: '明年再议' })
  await thread.shows('明年再议')
  await typeOn('不足')
})

test('[soak] a reason in 会议模式 survives a colleague’s answer', async () => {
  const plan = await mount(PLAN)
  const id = await commentOn(plan.id, '工会组织', '太少')
  await plan.remount(`/plan/${plan.id}/meeting`)
  const { side } = new MeetingMode(plan.page)
  await side.click('看其他 1 条意见')
  await side.click('不采纳')
  const typeOn = typistOf(plan, side.field('理由'))
  await typeOn('经费')
  await byChair(plan, { kind: 'comments-answered', threads: [id], decision: 'rejected', text: '明年再议' })
  await side.shows('明年再议')
  await typeOn('不足')
  await side.click('取消')
  await expect.poll(() => side.text('太少').count()).toBe(0)
})

test('a comment that is refused while Home sends it is announced there', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  await plan.tab.setOffline(true)
  await plan.comments.add('技能培训', '太晚的意见')
  await plan.comments.thread('太晚的意见').shows('李老师')
  await adoptPlan(plan)
  await plan.header.button(/^返回/u).click()
  await plan.shows('等我处理')
  await plan.tab.setOffline(false)
  await plan.hyperlink('1 条意见或答复没有发表成功').click()
  await plan.comments.refusedNotice.click('查看')
  await plan.comments.refused.shows('太晚的意见')
})

test('the warning about storage shows when a comment cannot be stored, not while it is being written', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  await plan.tab.setOffline(true)
  const watch = await plan.page.evaluateHandle(() => {
    const added: string[] = []
    const observer = new MutationObserver((records) => {
      for (const { addedNodes } of records) for (const node of addedNodes) added.push(node.textContent ?? '')
    })
    observer.observe(document.body, { childList: true, subtree: true })
    return { added, observer }
  })
  await plan.comments.add('技能培训', '存得下')
  await plan.comments.thread('存得下').pending.waitFor()
  await watch.evaluate(({ observer }) => observer.disconnect())
  await expect.poll(() => watch.evaluate(({ added }) => added.join())).not.toContain('不让本页')

  const restore = await plan.page.evaluateHandle(() => {
    const { prototype } = IDBObjectStore
    const original = Object.getOwnPropertyDescriptors(prototype)
    prototype.put = prototype.add = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
    return () => void Object.defineProperties(prototype, original)
  })
  onTestFinished(() => restore.evaluate((run) => run()))
  await plan.comments.add('工会组织', '存不下')
  await plan.comments.shows('不让本页')
})

test('after adoption an unsent comment stays to be copied, and a refused one is announced on every tab', async () => {
  const plan = await mount(PLAN, { role: 'member' })
  const { comments } = plan
  await plan.tab.setOffline(true)
  await comments.open()
  await comments.suggest('20家', '')
  await comments.add('技能培训', '太晚的意见')
  await comments.start('工会组织')
  const typeOn = typistOf(plan, comments.draft)
  await typeOn('还没')
  await adoptPlan(plan)
  await plan.tab.setOffline(false)
  await comments.shows('现在不能发表')
  await comments.refused.shows('太晚的意见')
  await comments.refused.shows('“20家” → “”')
  await typeOn('写完')

  await plan.shell.closePanel()
  await comments.refusedNotice.shows('2 条意见或答复没有发表成功')
  await plan.shell.tab('文件').click()
  await comments.refusedNotice.click('查看')
  await comments.refused.shows('太晚的意见')
})
