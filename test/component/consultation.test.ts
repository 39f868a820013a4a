import { expect, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { mount, type MountedPlan } from './harness/mount.ts'

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。'
const LAPTOP = { width: 1366, height: 768 }

async function consulted(): Promise<{ chair: MountedPlan; delegate: MountedPlan }> {
  const chair = await mount(PLAN, LAPTOP)
  await chair.consultation.start()
  await chair.dialog.close()
  await chair.comments.open()
  return { chair, delegate: await chair.openAs('delegate') }
}

test('a comment has one decision: 采纳 applies a suggestion in a click, and a reply becomes the reason', async () => {
  const { chair, delegate } = await consulted()
  await delegate.comments.suggest('20家', '25家')
  await delegate.comments.add('技能培训', '场次太少')
  const suggestion = chair.comments.thread('20家')
  await suggestion.button('不采纳').waitFor()
  for (const { comments } of [chair, delegate])
    await expect.poll(() => comments.button(/^解决$/u).count()).toBe(0)
  await suggestion.decide('采纳')
  await expect.poll(async () => (await chair.editor.lines()).join()).toContain('25家')

  const thread = chair.comments.thread('场次太少')
  await thread.reply('先加一场')
  await thread.decide('部分采纳')
  await expect.poll(() => thread.field('理由').inputValue()).toBe('先加一场')
  await expectAccessible(chair.comments)
  await thread.answer('先加一场')
  await thread.shows('正文还没有改')
  await thread.click('修改答复')
  await thread.decide('不采纳')
  await thread.answer('没有经费')
  await delegate.comments.thread('没有经费').shows('不采纳 · 王敏')
})

test('declining an accepted wording takes it back, or else the card and the last look say so', async () => {
  const { chair, delegate } = await consulted()
  await delegate.comments.suggest('20家', '25家')
  const thread = chair.comments.thread('20家')
  const text = async () => (await chair.editor.lines()).join()
  const decline = async (): Promise<void> => {
    await thread.click('修改答复')
    await thread.decide('不采纳')
    await thread.answer('维持原数')
  }
  await chair.comments.click('全部 1')
  await thread.decide('采纳')
  await expect.poll(text).toContain('25家')
  await decline()
  await expect.poll(text).toContain('20家')

  await chair.editor.selectAfter('技能培训')
  await chair.page.keyboard.press('ControlOrMeta+z')
  await expect.poll(text).toContain('25家')
  await thread.shows(/采纳 · 王敏/u)
  await chair.editor.selectAfter('组织25')
  await chair.page.keyboard.insertText('0')
  await thread.shows('正文里没有建议的写法')
  await decline()
  await thread.shows('没能改回原文')
  expect(await text()).toContain('250家')

  await chair.adoption.openForm()
  const { form } = chair.adoption
  await form.shows('建议把“20家”改为“25家”：答复是“不采纳”')
  await form.setMethod('已开会，登记结果')
  await form.field('会议日期').fill(new Date(Date.now() - 3 * 86_400_000).toISOString().slice(0, 10))
  await form.setCounts({ 应到: 5, 实到: 5, 同意: 5 })
  await form.adoptButton.click()
  await form.shows('会议日期不能早于开始征求意见的那一天')
})

test('a reply is printed as the reason only if she gives it as her answer', async () => {
  const { chair, delegate } = await consulted()
  await delegate.comments.add('工会组织', '写具体些')
  await delegate.comments.add('技能培训', '场次太少')
  const [thanked, answered] = [chair.comments.thread('写具体些'), chair.comments.thread('场次太少')]
  await thanked.reply('好的，辛苦王老师')
  await thanked.decide('采纳')
  await answered.replyToggle.click()
  await answered.replyBox.fill('再加两场')
  await answered.decide('采纳')
  await expect.poll(() => answered.field('说明').inputValue()).toBe('再加两场')
  await answered.button('答复', { exact: true }).click()
  const report = () =>
    chair.page.evaluate(
      async (id) => (await fetch(`/api/plans/${id}/export/html?report=consultation`)).text(),
      chair.id,
    )
  await expect.poll(report).toMatch(/采纳2条.*再加两场/su)
  expect(await report()).not.toContain('辛苦')
})

test('[soak] several comments get one answer, and their author finds it on the home page until it is read', async () => {
  const { chair, delegate } = await consulted()
  const { consultation, dialog } = chair
  await delegate.comments.add('工会组织', '建议增加经费')
  await delegate.comments.add('技能培训', '请写明负责人')
  await delegate.comments.thread('请写明负责人').pending.waitFor({ state: 'detached' })
  await delegate.remount('/')
  await chair.comments.useTool('批量答复')
  await consultation.searchBox.fill('建议增加')
  await consultation.selectAll(1, '不采纳')
  await expect.poll(() => consultation.answerButton(1).isDisabled()).toBe(true)
  await consultation.reason.fill('预算已定')
  await expectAccessible(dialog)
  await dialog.clickWithKeys('答复所选（1）')
  await dialog.shows('已答复1条')
  await consultation.selectAll(1, '采纳')
  await consultation.answerButton(1).click()
  await dialog.shows('没有待答复的意见')
  await expect
    .poll(async () =>
      JSON.stringify(await delegate.page.evaluate(async () => (await fetch('/api/inbox')).json())),
    )
    .toContain('"accepted"')

  await delegate.remount('/')
  const answer = delegate.hyperlink('王敏答复了您的意见（不采纳）：建议增加经费')
  await answer.click()
  await delegate.comments.thread('预算已定').root.waitFor()
  await delegate.page.waitForFunction(
    (id) => Object.keys(localStorage).some((key) => key.includes('read') && key.includes(id)),
    chair.id,
  )
  await delegate.remount('/')
  await delegate.shows('（采纳）：请写明负责人')
  await expect.poll(() => answer.count()).toBe(0)
})
