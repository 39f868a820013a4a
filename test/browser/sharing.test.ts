import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, open, visit } = await fullStack()

test('[H9] a copied invitation gives a delegate one more plan, until the chair unshares it', async () => {
  const [first, plan] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
  const guest = await chair.join((await chair.invite('delegate', first)).token, '陈代表')
  const phone = await visit(guest, `/plan/${plan}`, PHONE)
  await phone.shows('没有分享给您')

  const desk = await open(chair, plan)
  const { share } = desk
  await share.open()
  await share.shows('全部计划，包括其他草稿')
  await share.setRole('代表 · 可以提意见，不能改正文')
  await share.shows('只能看到这份计划和已通过的计划')
  await share.createLink()
  await share.shows('邀请您查看并提意见')
  await share.copyInvitation()
  await share.hyperlink('管理成员和名单').click()
  await desk.committee.rosterField.press('ControlOrMeta+V')
  const [invitation, , link = ''] = (await desk.committee.rosterField.inputValue()).split('\n')
  expect(invitation).toMatch(/^【青杨路小学工会委员会】周主席邀请您查看并提意见《.+计划》。$/u)

  await phone.goto(link)
  await phone.entry.continueAs('陈代表')
  await phone.editor.root.waitFor()

  await desk.back()
  await share.open()
  await share.access('陈代表', true).click()
  await phone.shows('不再分享给您')
  await share.access('陈代表', false).click()
  await expect.poll(async () => (await guest.request('GET', `/plans/${plan}`)).status).toBe(200)
  await phone.reload()
  await phone.shell.stageBar.button('提意见').waitFor()
})
