import { expect, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, delegate, visit } = await fullStack()

test('on a phone, the chair narrows access, signs a device out and hands over', async () => {
  const plan = await chair.createPlan('一、工作目标')
  const status = async () => (await delegate.request('GET', `/plans/${plan}`)).status
  const phone = await visit(chair, '/', PHONE)
  const { committee, dialog } = phone
  await phone.home.openCommittee()
  await committee.shows('本机')
  await committee.addToRoster('杨老师')
  await committee.shows('还没有人认领')
  await expectAccessible(committee, { inBothSchemes: true })
  await expect.poll(() => committee.overflow()).toBe(0)

  expect(await status()).toBe(200)
  await committee.narrowAccess()
  await expect.poll(status).toBe(404)

  await committee.signOutOnlyDevice('王代表')
  await dialog.shows('没有已登录的设备')
  expect(await status()).toBe(401)
  await dialog.close()

  await committee.confirmAction('李老师', '移交主席')
  await phone.account.signedInAs('周主席 · 委员').waitFor()
  await committee.item(/李老师.*主席/u).root.waitFor()
  await expect.poll(() => committee.roleSelects.count()).toBe(0)
})
