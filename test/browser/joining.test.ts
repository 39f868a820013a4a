import { expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { certificateIn, hasOpenssl } from '../harness/certificate.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { Server } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'

const { server, chair, visit, leave, newDevice } = await fullStack()

test.runIf(hasOpenssl)(
  'on a new https server, the chair founds a committee and a colleague joins by link and writes',
  async () => {
    const fresh = await new Server(certificateIn(tempFolder())).start()
    onTestFinished(() => fresh.remove())
    expect(fresh.url.startsWith('https:')).toBe(true)
    const desk = await newDevice(null, { insecure: true })
    await desk.goto(`${fresh.origin}/start#${fresh.startToken}`)
    // One link leads to both ways of recovery.
    await desk.button('以前用过共拟？恢复原来的数据').waitFor()
    await expect.poll(() => desk.button(/恢复/u).count()).toBe(1)
    await desk.click('以前用过共拟？恢复原来的数据')
    await desk.shows('从备份恢复')
    await desk.click('没有备份？用成员设备上的内容恢复')
    await desk.button('选择恢复文件').waitFor()
    await desk.click('不恢复，建立新的委员会')
    await desk.entry.foundCommittee('云河小学工会委员会', '周主席')
    await desk.home.click('先看看示例')
    // A plan opens before a slow server has it, and cannot be shared until then.
    await desk.ready()
    await desk.share.open()
    const link = await desk.share.createLink()
    await desk.share.shows('只有这台电脑能打开，别人打不开您发的链接')
    await expect.poll(() => desk.sync.noOfflineStartNote.root.count()).toBe(0)

    const phone = await newDevice(null, { ...PHONE, insecure: true })
    const socket = phone.page.waitForEvent('websocket')
    await phone.goto(link)
    await phone.entry.join('李老师')
    await phone.append('以服务教职工为根本', '从手机上写')
    await desk.editor.block('从手机上写').waitFor()
    expect(phone.url).not.toContain('#')
    expect((await socket).url().startsWith('wss:')).toBe(true)
    expect(await phone.page.context().cookies()).toMatchObject([
      { httpOnly: true, secure: true, sameSite: 'Lax' },
      { httpOnly: true, secure: true, sameSite: 'Lax' },
    ])

    await desk.share.revoke('委员', [])
    await phone.page.context().clearCookies()
    await phone.goto(link)
    await phone.shows('链接已被撤销，请向主席要一个新链接')

    await desk.share.escape()
    await desk.account.createLoginLink()
    await desk.dialog.shows('只有这台电脑能打开，您的另一台设备打不开')
  },
)

test('[H1][L2] an invitation survives a reload, leaves the history once used, and asks who is joining next', async () => {
  const reader = await chair.invite('reader')
  const phone = await visit(null, reader.link, PHONE)
  await phone.entry.nameField.waitFor()
  await phone.reload()
  await phone.entry.join('吴会员')
  await phone.home.title.waitFor()
  expect(phone.url).toBe(`${server.origin}/`)
  const cookies = await phone.page.context().cookies()
  expect(cookies).toMatchObject([
    { httpOnly: true, secure: false, sameSite: 'Lax' },
    { httpOnly: true, secure: false, sameSite: 'Lax' },
  ])
  await phone.back()
  expect(phone.url).not.toContain(reader.token)

  const { link } = await chair.invite('member')
  await phone.goto(link)
  await phone.shows('您已以“吴会员”的身份登录。')
  await phone.shows('您现在是会员，链接给的是委员。身份由主席更改')
  await expect.poll(() => phone.entry.textboxes.count()).toBe(0)
  await expectAccessible(phone)
  await phone.entry.continueAs('吴会员')
  await phone.home.title.waitFor()

  await phone.goto(link)
  await phone.entry.signOut('换一个人在这台设备上加入')
  await phone.entry.join('褚委员')
  await phone.account.signedInAs('褚委员 · 委员').waitFor()
  const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join()
  expect((await chair.request('GET', '/me', undefined, { cookie })).status).toBe(401)
})

test('[soak] a visitor without a valid link is told so at once, in the browser’s language', async () => {
  const { token } = await chair.invite('reader')
  const broken = '链接不完整或已失效。请向主席要一个新链接，或回首页申请进入。'
  const phone = await visit(null, '/', PHONE)
  await phone.entry.signedOut.waitFor()
  await expectAccessible(phone)
  for (const [path, message] of [
    [`/join#${token.slice(0, 15)}`, broken],
    [`/join#${'x'.repeat(22)}`, broken],
    ['/start', '链接不完整或已失效。请打开服务器启动时显示的链接'],
    [`/start#${'x'.repeat(22)}`, '这个链接不再需要。'],
  ] as const) {
    await phone.goto(path)
    await phone.shows(message)
    await expect.poll(() => phone.entry.textboxes.count()).toBe(0)
    // The others differ only in their sentence.
    if (!path.includes('#')) await expectAccessible(phone)
    await phone.click('回首页')
    await phone.entry.signedOut.waitFor()
  }

  for (const [locale, title] of [
    ['zh-TW', '申請進入'],
    ['en-US', 'Ask to be let in'],
  ] as const) {
    const visitor = await visit(null, '/', { locale })
    await visitor.heading(title).waitFor()
    await expectAccessible(visitor)
    await leave(visitor)
  }
})

test('[soak] a link works whatever a chat app appends, and one without its secret offers to ask', async () => {
  const { token } = await chair.invite('reader')
  const phone = await visit(null, '/', PHONE)
  for (const [path, appended] of [
    ['/join', '?from=groupmessage&isappinstalled=0'],
    ['/login', '&from=singlemessage'],
    ['/join?from=groupmessage', '#wechat_redirect'],
    ['/login#?from=groupmessage', '，请加入'],
  ] as const) {
    await phone.goto(path)
    await phone.entry.signedOut.waitFor()
    await phone.goto(`/join#${token}${appended}`)
    await phone.entry.nameField.waitFor()
  }
  await phone.entry.join('卫老师')
  await phone.account.signedInAs('卫老师').waitFor()
  await phone.goto('/join')
  await phone.account.signedInAs('卫老师').waitFor()
  expect(new URL(phone.page.url()).pathname).toBe('/')
})

test('[soak][W12] at an address that the server does not know, the refusal names the setting', async () => {
  const visitor = await newDevice(null)
  await visitor.goto(
    `http://office-pc.test:${new URL(server.url).port}/join#${(await chair.invite('reader')).token}`,
  )
  await visitor.shows('GONGNI_URL')
})

test('[soak] the chair lists names, a colleague claims one, and the chair undoes a wrong claim', async () => {
  const desk = await visit(chair, '/committee')
  const { committee } = desk
  await committee.addToRoster('杨老师\n\n 朱老师\n周主席')
  await desk.shows('有 1 个姓名已在名单或成员中')
  await desk.shows('杨老师')
  await expectAccessible(desk)

  const phone = await visit(null, (await chair.invite('member')).link, PHONE)
  await phone.entry.nameField.waitFor()
  await expectAccessible(phone)
  await expect.poll(() => phone.entry.root.innerText()).not.toContain('杨老师')
  await phone.entry.join('杨老师')
  await phone.account.signedInAs('杨老师 · 委员').waitFor()

  await desk.reload()
  const row = committee.item('杨老师')
  await row.shows('从名单认领')
  await committee.confirmAction('杨老师', '认领有误')
  await row.shows('还没有人认领')
  await phone.reload()
  await phone.entry.signedOut.waitFor()

  for (const name of ['杨老师', '朱老师']) await committee.removeFromRoster(name)
  await row.root.filter({ hasText: '还没有人认领' }).waitFor({ state: 'detached' })
  await expect.poll(() => desk.focusedText()).toBe('成员')
})
