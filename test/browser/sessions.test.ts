import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { post } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { dumpStorage } from '../harness/databases.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { textFor } from '../harness/testServer.ts'

const { server, chair, member, open, visit } = await fullStack()

test('[H6] a login link signs a second device in once, after asking who is signed in there', async () => {
  const owner = await chair.bring('member', '蒋老师')
  const desk = await visit(owner, '/')
  const link = await desk.account.createLoginLink()
  await desk.account.loginQrCode.waitFor()

  const phone = await visit(await chair.bring('delegate', '沈代表'), `${link}?from=singlemessage`, PHONE)
  await phone.shows('这个浏览器里现在登录的是“沈代表”')
  await expectAccessible(phone)
  await phone.entry.signOut('退出“沈代表”，继续')
  await phone.shows('这是蒋老师的登录链接')
  await expectAccessible(phone)
  await phone.entry.continueAs('蒋老师')
  await phone.account.signedInAs('蒋老师 · 委员').waitFor()
  expect((await owner.request('GET', '/me')).status).toBe(200)

  await phone.goto(link)
  await phone.shows('链接不完整、已用过或已过期')
})

test('[L2][H6] signing out keeps unsynced work, which its owner gets back with a link from the chair', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const owner = await chair.bring('member', '卫老师')
  const otherDevice = await owner.onAnotherDevice()
  const laptop = await open(owner, plan)
  await laptop.restartOffline()
  await laptop.append('教工书画展', '离线写的话')
  await laptop.sync.says(/待同步 1 处/u)
  await laptop.account.pick('退出登录')
  const { confirmation } = laptop
  await confirmation.shows('还有 1 处修改没有同步')
  await confirmation.shows('这台设备要经主席同意才能再进入')
  await confirmation.click('退出登录')
  await confirmation.shows('连不上服务器')
  await laptop.goOnline()
  await confirmation.click('退出登录')
  await laptop.entry.signedOut.waitFor()
  expect(laptop.url).toBe(`${server.origin}/`)
  expect((await owner.request('GET', '/me')).status).toBe(401)
  await laptop.reload()
  await laptop.entry.signedOut.waitFor()

  const desk = await visit(chair, '/committee')
  const link = await desk.committee.createRecoveryLink('卫老师')
  await expectAccessible(desk.dialog)
  expect((await otherDevice.request('GET', '/me')).status).toBe(401)

  await laptop.goto(link)
  await laptop.entry.continueAs('卫老师')
  await laptop.home.openPlan(/青杨路小学/u)
  await laptop.editor.block('离线写的话').waitFor()
  await laptop.ready()
})

test('[L2] signing out with everything saved leaves no words in the browser, also from another tab', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const owner = await chair.bring('member', '韩老师')
  await post(chair, plan, { kind: 'comment', anchor: ANCHOR, text: '内部的话', internal: true })
  const later = await owner.onAnotherDevice()
  const laptop = await open(owner, plan)
  const tab = await (await laptop.newTab()).openPlan(plan)
  await tab.append('教工书画展', '刚写的话')
  await tab.sync.says('已保存')
  const secrets = ['教工书画展', '刚写的话', '内部的话', '青杨路小学工会2']
  const stored = async (): Promise<string[]> => {
    const dump = await dumpStorage(laptop.page)
    return secrets.filter((words) => dump.includes(words))
  }
  await expect.poll(stored).toEqual(secrets)
  await tab.account.pick('退出登录')
  await tab.confirmation.click('退出登录')
  await laptop.entry.signedOut.waitFor()
  await expect.poll(stored).toEqual([])
  await tab.page.close()

  await laptop.signInAs(later)
  await laptop.openPlan(plan)
  await laptop.editor.block('刚写的话').waitFor()
  await laptop.sync.says('已保存')
  expect(await laptop.alert().count()).toBe(0)
})

test('[L2] on a shared computer, one person’s unsynced work is never sent under another’s session', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const first = await open(member, plan)
  await first.restartOffline()
  await first.append('教工书画展', '（李老师的草稿）')
  await first.sync.says('离线·待同步 1 处')

  await first.signInAs(chair)
  await first.goOnline()
  await first.sync.warning('李老师在这个浏览器里的登录已失效').waitFor()
  await first.sync.says('未能同步·1 处在本机')

  const second = await (await first.newTab()).openPlan(plan)
  await expect.poll(() => second.editor.content()).not.toContain('李老师的草稿')
  await second.shows('李老师在这台设备上还有未同步的修改')
  expect(await second.sync.exportUnsynced()).toContain('教工书画展（李老师的草稿）')
  expect(await textFor(chair, plan)).not.toContain('李老师的草稿')
  await second.page.close()

  await first.signInAs(member)
  await first.sync.says('已保存')
  await expect.poll(() => first.alert().count()).toBe(0)
  expect(await textFor(chair, plan)).toContain('李老师的草稿')
})
