import { expect, test } from 'vitest'
import { InviteMade, MemberRow } from '#shared/wire/api.ts'
import { expectAccessible } from '../harness/axe.ts'
import { Visitor } from '../harness/testApp.ts'
import { hasFocus, isReachable } from '../pages/controls.ts'
import { backend, mount, mountPath, NARROW } from './harness/mount.ts'
import { asChair, startConsultation } from './harness/setup.ts'

const PLAN = '2026年工作计划\n一、工作目标\n1、新建兴趣小组6个。'

test('an invitation link shows its role, is cleared when the role changes, and is listed until revoked', async () => {
  const { share } = await mount(PLAN, { width: 1366, height: 768 })
  await share.open()
  await share.createLink()
  // On a laptop, without scrolling.
  await expect.poll(() => isReachable(share.button('复制'))).toBe(true)
  await share.shows('这个链接让人以“委员”的身份加入（可以编辑）')
  await share.setRole('代表 · 可以提意见，不能改正文')
  await expect.poll(() => share.linkField.count()).toBe(0)
  await share.setMaxUses(2)
  await share.createLink()
  await share.shows('这个链接让人以“代表”的身份加入（可以提意见，不能改正文）')
  await expect
    .poll(() => share.item('已加入 0 人，最多 2 人').root.innerText())
    .toMatch(/代表 · 可以提意见，不能改正文\s+王敏，\d+月\d+日 · .* \d+月\d+日 到期/u)
  await share.revoke('已加入 0 人，最多 2 人')
})

test('[H5] revoking a link removes those whom the chair ticks, and the others stay listed', async () => {
  const plan = await backend().createPlan(PLAN)
  const { token } = InviteMade.parse(await asChair('POST', '/invites', { role: 'reader', days: 7, plan }))
  for (const name of ['孙悦', '陌生人'])
    await new Visitor(backend().app).send('POST', '/join', { token, name })
  const { share } = await (await mountPath(`/plan/${plan}`)).ready()
  await share.open()
  await share.revoke('由此加入：孙悦、陌生人', ['陌生人'])
  await expect.poll(() => share.item('已撤销').root.innerText()).toMatch(/由此加入：孙悦\n/u)
  const names = MemberRow.array()
    .parse(await asChair('GET', '/members'))
    .map(({ name }) => name)
  expect(names.toSorted()).toEqual(['孙悦', '王敏'])
})

test('[soak] the share dialog fits a phone in English', async () => {
  await backend().user('delegate')
  await asChair('POST', '/invites', { role: 'member', days: 7, plan: null })
  const { share } = await mount(PLAN, { ...NARROW, language: 'en' })
  await share.open()
  await share.entries.first().waitFor()
  await expect.poll(() => share.overflow()).toBe(0)
})

test('[H4] removing a member asks first and keeps the focus, and the chair has no actions on their own row', async () => {
  const member = await backend().user('member')
  const app = await mountPath('/committee')
  const { committee, confirmation } = app
  await committee.startAction('李老师', '移除')
  await confirmation.heading('移除“李老师”吗？').waitFor()
  await confirmation.close()
  await expect.poll(() => hasFocus(committee.actionsOf('李老师'))).toBe(true)
  await expect.poll(() => committee.actionsOf('王敏').count()).toBe(0)
  await committee.pickWithKeys('移除')
  await confirmation.submit()
  await committee.text('李老师', { exact: true }).waitFor({ state: 'detached' })
  await expect.poll(() => app.focusedText()).toBe('成员')
  expect((await member.send('GET', '/me')).status).toBe(401)
})

test.each([
  { role: 'delegate', banner: '提意见', panel: '还没有意见' },
  {
    role: 'reader',
    banner: '您的身份是会员，可以阅读，不能修改正文。',
    panel: '您的身份是会员，可以看意见，不能发表。',
  },
] as const)('a $role is told what they may do, and not that the plan is final', async (expected) => {
  const plan = await mount(PLAN, { role: expected.role })
  await plan.shows(expected.banner)
  await plan.comments.open()
  await plan.comments.shows(expected.panel)
  await expect.poll(() => plan.comments.root.innerText()).not.toContain('定稿')
})

test.each([1440, 390])(
  '[variant %$] at %i px, the account menu and its dialogs are accessible',
  async (width) => {
    const { account, dialog, confirmation } = await mountPath('/', { width })
    await account.open()
    await expectAccessible(account, { inBothSchemes: true })
    await account.pickFromMenu('在另一台设备上打开')
    await account.loginQrCode.waitFor()
    await expectAccessible(dialog, { inBothSchemes: true })
    await dialog.close()
    await account.pick('退出登录')
    // There may be no other chair to give them a link.
    await confirmation.shows('您是主席。退出前请先在另一台设备上登录')
    await expectAccessible(confirmation, { inBothSchemes: true })
    await confirmation.escape()
  },
)

test('the language can be changed on the plan page, also on a phone', async () => {
  const desk = await mount(PLAN)
  await desk.account.setLanguage('English')
  await desk.account.signedInAs('王敏 · Chair').waitFor()

  const phone = await desk.openAs('chair', NARROW)
  await phone.account.setLanguage('繁體中文')
  await phone.shell.tab('內文').waitFor()
})

test('the chair corrects a name, and is told if somebody has it already', async () => {
  await backend().user('member')
  const { committee, dialog } = await mountPath('/committee', NARROW)
  await committee.startAction('李老师', '改名')
  await dialog.field('改为').fill('王敏')
  await dialog.click('改名')
  await dialog.alert().waitFor()
  await dialog.field('改为').fill('黎老师')
  await dialog.click('改名')
  await committee.actionsOf('黎老师').waitFor()
})

test('[soak] listed names are in the one list with their role, and undisputed claims are approved together', async () => {
  await backend().user('member')
  const app = await mountPath('/committee', NARROW)
  const { committee, confirmation } = app
  await committee.addToRoster('杨帆\n朱琳\n何静')
  await committee.item('杨帆').shows('还没有人认领')
  await expect.poll(() => committee.item('杨帆').root.getByRole('combobox').innerText()).toBe('代表')
  for (const name of ['杨帆', '朱琳', '何静', '何 静', '李老师', '路人'])
    await new Visitor(backend().app).send('POST', '/join-requests', { name })
  await app.remount('/committee')
  await committee.click('同意名单上的 2 人')
  await confirmation.shows(/朱琳 · 代表 · 核对码 \d{4}/u)
  await expectAccessible(confirmation)
  await confirmation.submit()
  await committee.actionsOf('朱琳').waitFor()
  const members = MemberRow.array().parse(await asChair('GET', '/members'))
  expect(members.filter(({ joinedAt }) => joinedAt === null).map(({ name }) => name)).toEqual(['何静'])
  expect(await asChair('GET', '/join-requests')).toHaveLength(4)
  await expect.poll(() => committee.overflow()).toBe(0)
})

test('[soak] a consultation counts those on the roster who have not come', async () => {
  const plan = await mount(PLAN)
  await asChair('POST', '/roster', { names: ['杨帆', '朱琳', '何静'] })
  await startConsultation(plan.id)
  await plan.remount()
  // The chair is the fourth.
  await plan.shows(/已读[01]\/4/u)
})
