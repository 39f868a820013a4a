import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { docOfFile } from '../fixtures/formattedPlan.ts'
import { post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { zipEntry } from '../harness/exporting.ts'
import { wordText } from '../pages/adoption.ts'
import { commentOn } from './harness/commentOn.ts'
import { backend, mount } from './harness/mount.ts'

const TITLE = '青禾中学工会2027年工作计划'

test('a proofreading finding is fixed in one undo step, or ignored for every writer', async () => {
  const table = '| 项目 | 件数 |\n|---|---|\n| 图书 | 600 |\n| 球拍 | 300 |\n| 合计 | 1000 |'
  const plan = await mount(
    docOfFile(`${TITLE}\n一、要求\n（一）、学习\n各组应地制宜,按时报名,准时参加。\n（二）、物品\n\n${table}`),
  )
  const colleague = await plan.openAs('member')
  const { check, editor } = plan
  await check.open()
  await check.proof('600 + 300 = 900').button('改为“900”').waitFor()
  await expectAccessible(check)
  await check.proof('600 + 300 = 900').button('改为“900”').click()
  await check.proof('半角标点（共 2 处）').button('全部改正').click()
  await check.proof('应写作“（一）”').button('全部改正').click()
  await check.proof('应写作“（一）”').root.waitFor({ state: 'detached' })
  await expect
    .poll(() => colleague.editor.content())
    .toMatch(/各组应地制宜，按时报名，准时参加。.*合计.*900/su)
  await editor.clickEnd('准时参加。')
  await plan.page.keyboard.press('ControlOrMeta+z')
  await check.proof('应写作“（一）”').button('忽略').click()
  await check.proof('因地制宜').button('忽略').click()

  await colleague.check.open()
  await colleague.check.button('重新提示已忽略的 2 处').click()
  await check.proof('因地制宜').button('改为“因地制宜”').click()
  await editor.block('各组因地制宜').waitFor()
})

test('[soak] the last look joins a split sentence, and converts a Traditional plan for a committee that writes Simplified', async () => {
  const plan = await mount(
    '2027年工會工作計畫\n一、經費\n著力辦好職工書屋，成效顯著。\n\n利用五\n\n一、五四等節日開展活動。',
  )
  const { form } = plan.adoption
  await plan.adoption.openRecordForm()
  await form.click('接上')
  await form.shows('已接上')
  await form.click('转为简体')
  await form.shows('正文已转为简体')
  expect(await wordText(await plan.adoption.recordMeeting(5))).toMatch(
    /2027年工会工作计划.*经费.*着力办好职工书屋，成效显著。.*利用五一、五四/su,
  )
})

test('the last look lists what would be adopted unseen, and its fixes reach the Word file', async () => {
  const plan = await mount(
    `加入收藏 | 设为首页\n${TITLE}\n发布时间：2020-03-02\n${TITLE}\n一、经费\n全年经费45000元。\n二、月程安排\n三月份：\n1、春游\n2、读书会\n青禾中学工会\n二〇二〇年三月一日`,
  )
  const { form } = plan.adoption
  const thread = await commentOn(plan.id, '45000', '应为42000元')
  await plan.adoption.openRecordForm()
  await form.shows('还有 1 条意见没有答复')
  await expect.poll(() => form.adoptButton.isDisabled()).toBe(true)
  const answer = { kind: 'comments-answered', decision: 'accepted', text: '' } as const
  await post(await backend().user('chair'), PlanId.parse(plan.id), { ...answer, threads: [thread] })
  await form.shows('已采纳“应为42000元”，正文仍是“45000”')
  await form.shows('通过后跟踪：2 项工作')
  await expectAccessible(form)

  await form.click('删除')
  await form.click('撤销')
  await form.click('删除')
  await form.click('改为会议日期')
  await form.click('预览通过稿')
  await expect
    .poll(() => form.preview.innerText())
    .toMatch(/^青禾中学工会2027年工作计划\s+（.*通过）\s+一、/u)
  await plan.page.keyboard.press('Escape')
  await form.preview.waitFor({ state: 'detached' })
  await form.setCounts({ 应到: 5 })
  await form.setUnanimous()
  const text = await wordText(await form.adopt())
  expect(text).toMatch(/二〇[二三].年.{1,2}月.{1,3}日/u)
  expect(text).not.toMatch(/加入收藏|二〇二〇/u)
})

test('[soak] a signer’s name stands with the date below it', async () => {
  const { editor } = await mount('Work plan 2027\nWe meet monthly.\nJo Whitaker, Secretary\n8 January 2027')
  await expect
    .poll(() => editor.find('.signature').allInnerTexts())
    .toEqual(['Jo Whitaker, Secretary', '8 January 2027'])
})

test('[soak] lines in the 落款 style are the signature wherever they are, until they get another style', async () => {
  const plan = await mount(`${TITLE}\n一、措施\n办好食堂。\n筹备组全体同志\n2020年3月1日\n欢迎大家参加。`)
  const { editor, toolbar, adoption } = plan
  for (const line of ['筹备组全体同志', '2020年3月1日', '办好食堂']) {
    await editor.clickEnd(line)
    await toolbar.setBlockStyle('落款')
  }
  await toolbar.setBlockStyle('正文')
  await expect
    .poll(() => editor.find('.signature').allInnerTexts())
    .toEqual(['筹备组全体同志', '2020年3月1日'])
  await expect.poll(() => backend().typedPlan(plan.id)).toMatchObject({ plan: { signedOn: '2020-03-01' } })
  await adoption.openRecordForm()
  await adoption.form.button('改为会议日期').waitFor()
  const xml = zipEntry(await adoption.recordMeeting(5), 'word/document.xml')
  expect(xml.match(/w:pStyle w:val="Signature"/gu)).toHaveLength(2)
})

test('[soak] the last look gives the count of 检查', async () => {
  const { check, adoption } = await mount(
    `${TITLE}\n一、措施\n今年力争发展会员20名。\n各组应地制宜。\n20xx年办好食堂。\n20xx年修好球场。`,
  )
  await check.open()
  await check.text('2 处建议核对').waitFor()
  await adoption.openRecordForm()
  await adoption.form.shows('“检查”中共有 2 处建议核对')
})
