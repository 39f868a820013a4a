import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { clipboardText } from '../pages/controls.ts'
import { wordText } from '../pages/adoption.ts'

const { chair, open, visit, leave } = await fullStack()

test('[soak] one message admits a guest, a roster name is confirmed before the vote, and both are heard', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  await chair.request('POST', '/roster', { names: ['杨老师'] })
  const desk = await open(chair, plan)
  const { consultation, dialog } = desk
  const link = await consultation.start()
  await expectAccessible(dialog)
  await dialog.click('复制')
  await dialog.root.waitFor({ state: 'detached' })
  expect(await clipboardText(desk.page)).toContain(link)

  const guest = await visit(null, link, PHONE)
  await guest.entry.join('孙来宾')
  await expect
    .poll(() => guest.shell.controlNames())
    .toEqual([
      '返回首页',
      '正文',
      '任务表',
      '更多',
      expect.stringContaining('孙来宾'),
      '已阅，无意见',
      '提意见',
    ])
  await guest.shell.startStep('提意见')
  await guest.comments.post('建议增加活动经费')

  const listed = await visit(null, link, PHONE)
  await listed.entry.join('杨老师')
  await listed.shell.startStep('已阅，无意见')
  await listed.shows('您已表示无意见')

  const second = await visit(null, link)
  await second.entry.join('杨老师')
  await second.click('就是我，换了设备')
  const code = await second.entry.requestCode.innerText()
  await expectAccessible(second)
  await consultation.requests.shows(`核对码 ${code}`)
  await expectAccessible(consultation.requests)
  // The request outlives the page.
  await second.page.reload()
  await second.shows(code)
  await consultation.requests.shows('已有一位代表用这个姓名')
  await consultation.requests.click('拒绝')
  await second.shows('申请没有得到同意')
  await leave(second)

  await consultation.openReaders()
  await dialog.shows('已阅，无意见（1人）')
  await dialog.shows('孙来宾 · 来宾 · 1条')
  expect(await consultation.copyReminder()).toContain(
    `${link}\n请连上单位的网络（Wi-Fi）再打开，用手机流量或在家连不上。\n@`,
  )
  await expectAccessible(dialog)
  await dialog.close()

  await desk.comments.open()
  const thread = desk.comments.thread('建议增加活动经费')
  await thread.root.waitFor()
  await desk.goOffline()
  await thread.decide('不采纳')
  await thread.answer('预算已定')
  await desk.goOnline()
  await guest.comments.thread('预算已定').shows('不采纳 · 周主席')
  await leave(guest)

  await consultation.openReport()
  expect(await wordText(await consultation.downloadReport())).toMatch(
    /建议增加活动经费\s+孙来宾\s+不采纳\s+预算已定/u,
  )

  const { adoption } = desk
  await adoption.openForm()
  await adoption.form.radio('教代会').check()
  await adoption.form.setMethod('在线记名投票')
  await adoption.form.shows('请先核实')
  await adoption.form.click('都是本人')
  await adoption.form.text('用名单上的姓名').first().waitFor({ state: 'detached' })
  const members: { name: string }[] = await (await chair.request('GET', '/members')).json()
  expect(members.find(({ name }) => name === '杨老师')).toMatchObject({ role: 'delegate', listed: true })
  await adoption.form.close()

  // Once the link has ended, it still leads a member to the plan, and a stranger to the chair.
  await consultation.returnToDraft()
  await listed.goto(link)
  await listed.shows('征求意见已结束')
  const late = await visit(null, link, PHONE)
  await late.shows('链接已经失效')
  await late.entry.ask('钱迟到')
  await consultation.requests.click('同意')
  await late.shows('征求意见已结束')
})

test('[soak] a drafting comment stays in the committee until its author opens it, and the link lets a reader comment', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const desk = await open(chair, plan)
  await desk.comments.open()
  await desk.comments.startOnSection()
  await desk.comments.shows('只有主席和委员看得到')
  await desk.comments.post('这段先别给大家看')
  const thread = desk.comments.thread('这段先别给大家看')
  await thread.shows('内部')
  const link = await desk.consultation.start()
  await desk.dialog.close()

  const reader = await visit(await chair.bring('reader', '赵会员'), link, PHONE)
  await reader.shell.startStep('提意见')
  await reader.comments.open()
  await reader.comments.post('会员的意见')
  const guest = await visit(null, link, PHONE)
  await guest.entry.join('周来宾')
  await guest.comments.open()
  await guest.comments.thread('会员的意见').shows('赵会员')
  await expect.poll(() => guest.comments.threads.count()).toBe(1)

  await thread.click('对所有人公开')
  await desk.page.getByRole('alertdialog').getByRole('button', { name: '对所有人公开' }).click()
  for (const phone of [reader, guest]) await phone.comments.thread('这段先别给大家看').shows('周主席')
})
