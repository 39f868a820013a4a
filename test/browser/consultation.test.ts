import { expect, test } from 'vitest'
import { anchorOnSection } from '../../shared/text/anchors.ts'
import { passagesOfDoc } from '../../shared/text/passages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { storedDoc } from '../harness/testServer.ts'
import { wordText } from '../pages/adoption.ts'

const { server, chair, delegate, open } = await fullStack()

test('the chair consults, reminds, answers offline, and a delegate reads the report on a phone', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const desk = await open(chair, plan)
  const { consultation, dialog } = desk
  await desk.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await consultation.openForm()
  await consultation.deadline.fill('2099-03-01')
  await expectAccessible(dialog)
  await dialog.submit()

  await consultation.openReaders()
  await dialog.shows('未读（2人）')
  const phone = await open(delegate, plan, PHONE)
  await phone.shows('正在征求意见，2099年3月1日截止。')
  await dialog.shows('已读，未提意见（1人）')
  const { passages } = passagesOfDoc(await storedDoc(server, plan))
  const texts = ['建议增加活动经费', '慰问经费偏少', '请写明负责人']
  for (const [index, passage] of passages.slice(2, 5).entries())
    await post(delegate, plan, {
      kind: 'comment',
      anchor: anchorOnSection(passage),
      text: texts[index] ?? '',
    })
  await dialog.shows('王代表 · 3条')
  expect(await consultation.copyReminder()).toBe(
    `《青杨路小学工会2026年工作计划》正在征求意见，请大家阅读并提出意见，2099年3月1日截止。\n${server.url}/plan/${plan}\n@李老师`,
  )
  await expectAccessible(dialog)
  await dialog.close()

  await desk.goOffline()
  await consultation.openAnswers()
  await dialog.shows(/^王代表$/u)
  await consultation.searchBox.fill('建议增加')
  await consultation.selectAll(1, '不采纳')
  expect(await consultation.answerButton(1).isDisabled()).toBe(true)
  await consultation.reason.fill('预算已定')
  await dialog.clickWithKeys('答复所选（1）')
  await consultation.selectAll(2, '采纳')
  await expectAccessible(dialog)
  await consultation.answerButton(2).click()
  await dialog.shows('没有待答复的意见')
  await dialog.close()
  await consultation.openReport()
  expect(await wordText(await consultation.downloadReport())).toMatch(
    /建议增加活动经费\s+王代表\s+不采纳\s+预算已定/u,
  )
  await expectAccessible(dialog)
  await dialog.close()

  await desk.goOnline()
  await phone.consultation.openReport()
  await phone.shows('共收到意见3条，其中采纳2条、不采纳1条。')
  await expectAccessible(phone.dialog)

  await desk.comments.open()
  await desk.comments.click('全部 3')
  const thread = desk.comments.thread('预算已定')
  await thread.click('修改答复')
  await dialog.radio('部分采纳').check()
  await dialog.submit()
  await thread.shows('部分采纳 · 周主席')
  await phone.shows('采纳2条、部分采纳1条。')

  await consultation.returnToDraft()
  await phone.shows('征求意见已结束')
  await phone.consultation.openReport()
  await phone.shows('采纳2条、部分采纳1条。')

  await phone.goto('/')
  const answer = phone.hyperlink('周主席答复了您的意见（部分采纳）：建议增加活动经费')
  await answer.click()
  await phone.comments.thread('预算已定').root.waitFor()
  await phone.page.waitForFunction(
    (id) => Object.keys(localStorage).some((key) => key.includes('read') && key.includes(id)),
    plan,
  )
  await phone.goto('/')
  await phone.shows('（采纳）：慰问经费偏少')
  expect(await answer.count()).toBe(0)
})
