import { expect, test } from 'vitest'
import { TokenMade } from '#shared/wire/routes/tokens.ts'
import { expectAccessible } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { addCommittee, fullStack } from '../harness/fullStack.ts'
import { Confirmation } from '../pages/dialogs.ts'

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

test('[soak][H5] demoting a chair first says that her tokens are revoked', async () => {
  const first = await addCommittee()
  const second = await first.bring('member', '孙老师')
  const plan = await first.createPlan('一、工作目标')
  await first.request('PATCH', `/members/${second.me.user.id}`, { role: 'chair' })
  const made = await second.request('POST', `/plans/${plan}/tokens`, { name: '私人助手', role: 'member' })
  const headers = { authorization: `Bearer ${TokenMade.parse(await made.json()).token}` }
  const status = async () => (await second.request('GET', `/plans/${plan}/plan`, undefined, headers)).status

  const phone = await visit(first, '/committee', PHONE)
  const confirmation = new Confirmation(phone.page)
  await phone.committee.setRole('孙老师', '会员')
  await confirmation.shows('对方生成的令牌会立即失效')
  await expectAccessible(confirmation)
  expect(await status()).toBe(200)
  await confirmation.submit()
  await expect.poll(status).toBe(401)
  await expect.poll(() => phone.committee.roleSelects.allInnerTexts()).toContain('会员')
})
