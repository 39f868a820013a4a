import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { adopt, post } from '../harness/adoption.ts'
import { ANCHOR, Visitor } from '../harness/testApp.ts'
import { chosen } from '../pages/controls.ts'
import { MeetingMode } from '../pages/meetingMode.ts'
import { Screen } from '../pages/screen.ts'
import { backend, mount } from './harness/mount.ts'
import { asChair, startConsultation } from './harness/setup.ts'

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。'
const INTERNAL = '只有主席和委员看得到'
const EVERYONE = '能打开这份计划的人都看得到'

const recordAs = async (role: 'chair' | 'delegate', plan: string): Promise<string> =>
  JSON.stringify((await (await backend().user(role)).send('GET', `/plans/${plan}/events`)).body)

test('[J11] an internal thread offers only writers to mention, needs no answer, and is named in the last look', async () => {
  await Promise.all([backend().user('member'), backend().user('delegate')])
  const plan = await mount(PLAN)
  const { comments, adoption } = plan
  await comments.start('工会组织')
  await comments.draft.pressSequentially('@')
  await comments.mention('李老师').waitFor()
  await expect.poll(() => comments.mention('王代表').count()).toBe(0)
  await comments.mention('李老师').click()
  await comments.click('发表')
  await comments.thread('李老师').shows('内部')

  await startConsultation(plan.id)
  await plan.shell.phase.filter({ hasText: '征求意见' }).waitFor()
  await comments.open()
  await comments.button('未解决 1').waitFor()
  await adoption.openForm()
  await adoption.form.shows('还有 1 条内部意见或建议没有处理')
  await expect.poll(() => adoption.form.root.getByRole('img', { name: '须先处理' }).count()).toBe(0)
  await adoption.form.item('内部意见或建议').click('查看')
  await comments.thread('李老师').shows('内部')
})

test('[J11] a comment and a draft in 建议模式 keep the audience shown through a change of stage and a reload', async () => {
  const plan = await mount(PLAN)
  const { comments, suggesting } = plan
  await comments.start('工会组织')
  await comments.shows(INTERNAL)
  await comments.draft.fill('先别声张')
  await suggesting.start()
  await suggesting.shows(INTERNAL)
  await plan.replace('', '20', '乒乓')
  await startConsultation(plan.id)
  await plan.shell.phase.filter({ hasText: '征求意见' }).waitFor()
  await plan.remount()
  await suggesting.keptNote.click('继续修改')
  await suggesting.shows(INTERNAL)
  await suggesting.submit(1)
  await comments.click('发表')
  await comments.thread('先别声张').shows('内部')
  await expect.poll(() => comments.text(INTERNAL).count()).toBe(0)

  await comments.start('新建')
  await comments.shows(EVERYONE)
  await comments.post('请大家看')
  await comments.start('新建')
  await comments.checkbox('内部').check()
  await comments.post('私下说')
  await expect.poll(() => recordAs('chair', plan.id)).toMatch(/乒乓.*先别声张.*请大家看.*私下说/u)
  expect((await recordAs('delegate', plan.id)).match(/乒乓|先别声张|请大家看|私下说/gu)).toEqual(['请大家看'])
})

test('[J11] a reply offers only writers offline, and waits for its author if its thread was opened meanwhile', async () => {
  const member = await backend().user('member')
  await backend().user('delegate')
  const plan = await mount(PLAN)
  const id = PlanId.parse(plan.id)
  const comment = await post(member, id, { kind: 'comment', anchor: ANCHOR, text: '内情', internal: true })
  await plan.comments.open()
  const thread = plan.comments.thread('内情')
  await thread.shows('李老师')
  await plan.tab.setOffline(true)
  await plan.remount()
  await plan.comments.open()
  await thread.replyToggle.click()
  await thread.replyBox.pressSequentially('@')
  await plan.comments.mention('李老师').waitFor()
  await expect.poll(() => plan.comments.mention('王代表').count()).toBe(0)
  await thread.replyBox.fill('私房话')

  await post(member, id, { kind: 'thread-opened', thread: comment.id })
  await plan.tab.setOffline(false)
  await thread.shows('现在已经公开')
  await expect.poll(() => thread.button('发表回复').isDisabled()).toBe(true)
  await thread.click('我的话也可以公开')
  await thread.click('发表回复')
  await expect.poll(() => recordAs('delegate', id)).toContain('私房话')
})

test('[J11] correcting the text from 会议模式 shows nothing internal, and leads back to the vote', async () => {
  const plan = await mount(PLAN)
  const { comments } = plan
  await comments.suggest('20家', '私房话家')
  await comments.suggested('私房话家').waitFor()
  await comments.start('工会组织')
  await comments.checkbox('内部').uncheck()
  await comments.post('写具体些')
  await comments.start('新建')
  await comments.draft.fill('没写完的私房话')
  await new Visitor(backend().app).send('POST', '/join-requests', { name: '赵老师' })
  await plan.remount(`/plan/${plan.id}/meeting`)
  const room = new MeetingMode(plan.page)
  await room.side.click(/看其他/u)
  await room.side.button('采纳', { exact: true }).click()
  await room.click('提交表决')
  await room.form.button('去修改').waitFor()
  expect(await room.form.root.innerText()).not.toContain('私房话')
  await room.form.click('去修改')
  await comments.thread('写具体些').root.waitFor()
  await expect.poll(() => plan.page.content()).not.toMatch(/私房话|核对码/u)

  const bar = new Screen(plan.page.getByRole('region', { name: '会议模式' }))
  await bar.click('返回表决')
  await room.form.click('去修改')
  await bar.click('退出会议模式')
  await comments.suggested('私房话家').waitFor()
  await plan.shows('核对码')
})

test('[soak] a locked text is drawn without the suggestions that were left open', async () => {
  const plan = await mount(PLAN)
  await plan.comments.suggest('20家', '30家')
  await plan.comments.suggested('30家').waitFor()
  await expect
    .poll(async () => JSON.stringify(await asChair('GET', `/plans/${plan.id}/events`)))
    .toContain('suggestion')
  await adopt(await backend().user('chair'), PlanId.parse(plan.id))
  await plan.comments.suggested('30家').waitFor({ state: 'detached' })
  await expect.poll(() => plan.page.locator('.suggestion-removed').count()).toBe(0)
})

test('[soak] Ctrl+Alt+M without a cursor comments on the whole text, and a composed name is the one mentioned', async () => {
  await backend().user('member')
  const plan = await mount(PLAN, { role: 'delegate' })
  const { comments } = plan
  await plan.shell.phase.waitFor()
  await plan.press('ControlOrMeta+Alt+m')
  await expect.poll(() => chosen(comments.draftPart)).toBe('全文')
  await comments.shows('来宾除外')
  await comments.draft.pressSequentially('@')
  await comments.mention('李老师').waitFor()
  // Like fcitx5, which keeps the caret before the letters.
  await plan.editor.compose('wang', 0)
  await plan.page.keyboard.insertText('wang')
  await expect.poll(() => comments.mention('').allInnerTexts()).toEqual(['王代表', '王敏'])
  await comments.mention('').first().click()
  await expect.poll(() => comments.draft.inputValue()).toBe('@王代表 ')
})
