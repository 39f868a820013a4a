import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { planScope } from '../../server/store/record/journal.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { comparableContent } from '#shared/text/digest.ts'
import { LoginMade } from '#shared/wire/api.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt, post } from '../harness/adoption.ts'
import { gongni } from '../harness/command.ts'
import { type Device, PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { fileOf, holdings } from '../harness/recovery.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { enter, foundCommittee, type Person } from '../harness/relayProcess.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { startTestServer, storedDoc, textFor, withStore } from '../harness/testServer.ts'
import { RecoveryPages } from '../pages/recovery.ts'

const { newDevice } = await fullStack()

const comment = (text: string) => ({ kind: 'comment', anchor: ANCHOR, text, internal: true }) as const

/** A device that has only been to Home, which copies the plans. */
async function deviceOf(person: Person, plans: number): Promise<Device> {
  const device = await newDevice(person)
  // The harness turns the background copy off.
  await device.page.addInitScript('navigator.connection.saveData = false')
  await device.goto('/')
  await new RecoveryPages(device.page).shows('2026年工会工作计划')
  await expect.poll(() => new RecoveryPages(device.page).copiedPlans(person.me.user.id)).toBe(plans)
  return device
}

test('[soak] [O9] the data folder is deleted, and the chair recovers the committee from three devices', async () => {
  const { server, chair, member } = await startTestServer({ GONGNI_BACKUP_KEEP: '1' })
  onTestFinished(() => server.remove())
  const colleague = await chair.bring('member', '赵老师')
  const [draft, adopted] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(YEAR_PLAN)]
  const mistake = await post(member, draft, comment('不该写的话'))
  const stale = await deviceOf(colleague, 2)
  await stale.page.goto('about:blank')

  await post(member, draft, { kind: 'erase', event: mistake.id })
  await post(chair, draft, comment('经费再核一遍'))
  const { fingerprint } = await adopt(chair, adopted)
  const [desk, phone] = await Promise.all([deviceOf(chair, 2), deviceOf(member, 2)])
  await phone.openPlan(draft)
  await phone.append('教工书画展', '甲')
  await expect.poll(() => textFor(chair, draft)).toContain('教工书画展甲')
  const records = () =>
    withStore(server, (store) => Promise.all([draft, adopted].map((id) => store.journal.all(planScope(id)))))
  const before = { records: await records(), text: comparableContent(await storedDoc(server, adopted)) }
  await server.stop('SIGKILL')
  await phone.status('offline').waitFor()
  await phone.append('教工书画展甲', '乙')
  await phone.sync.says(/1/u)
  const lines = await phone.editor.lines()
  rmSync(server.data, { recursive: true })
  await server.start()

  // The devices offer what they hold.
  const [onStale, onPhone, onDesk] = [stale, phone, desk].map(({ page }) => new RecoveryPages(page)) as [
    RecoveryPages,
    RecoveryPages,
    RecoveryPages,
  ]
  phone.page.on('dialog', (dialog) => void dialog.accept())
  await Promise.all([stale.goto('/'), phone.goto('/')])
  await phone.page.setViewportSize(PHONE)
  await onPhone.shows('有未同步的修改')
  await onPhone.shows('内部意见')
  await onPhone.text('2026年工会工作计划').click()
  const word = await onPhone.download('导出 Word')
  expect(verifyDocx(word.buffer, TextDecoder, checkCodeOf(fingerprint))).toMatchObject({
    answer: 'same',
    codeChecked: true,
  })
  const files = [await onStale.download('保存恢复文件'), await onPhone.download('保存恢复文件')]
  expect(files[0]?.buffer.toString()).toContain('不该写的话')

  await desk.goto(`/start#${server.startToken}`)
  await onDesk.button(/加入本机的内容/u).click()
  await onDesk.shows('2 份文档，4 人')
  await onDesk.add(
    ...files.map((file) => ({ ...file, name: '半个文件', buffer: file.buffer.subarray(0, 900) })).slice(1),
  )
  await onDesk.shows('“半个文件”被改动过或不完整')
  await onDesk.item('半个文件').click('去掉')
  await onDesk.add(...files)
  await onDesk.item('赵老师').root.waitFor()
  await onDesk.shows('2 份文档，4 人')
  await onDesk.click('恢复委员会')
  await onDesk.shows('周主席用成员设备上的内容恢复了本委员会')
  await onDesk.item('做好备份').shows('已经备份')

  expect({ records: await records(), text: comparableContent(await storedDoc(server, adopted)) }).toEqual(
    before,
  )
  expect((await withStore(server, (store) => store.frozenTexts.sealOf(adopted)))?.recovered).toBe('original')
  await desk.openPlan(draft)
  await expect.poll(() => desk.editor.lines()).toEqual(lines)

  // Members come back as themselves, and nothing is set aside.
  const linkFor = async ({ me }: Person): Promise<string> => {
    const cookies = await desk.page.context().cookies()
    const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
    const response = await desk.page.request.post(`${server.url}/api/members/${me.user.id}/logins`, {
      headers: { origin: server.url, cookie },
      data: { endOthers: false },
    })
    return LoginMade.parse(await response.json()).link
  }
  for (const [device, person] of [[phone, member] as const, [stale, colleague] as const]) {
    await device.goto(await linkFor(person))
    await new RecoveryPages(device.page).button(/进入/u).click()
    await new RecoveryPages(device.page).shows('2026年工会工作计划')
    await device.openPlan(draft)
    await expect.poll(() => device.editor.lines()).toEqual(lines)
    await expect.poll(() => device.setAsideEdits.trigger.count()).toBe(0)
  }
  expect(await withStore(server, (store) => store.verify())).not.toHaveProperty('corruption')
})

test('[soak][O9] beside a second installation, a device keeps its plans; after a recovery without it, its work arrives', async () => {
  const { server, chair, member } = await startTestServer()
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  await chair.createPlan(YEAR_PLAN)
  const laptop = await deviceOf(member, 2)
  const pages = new RecoveryPages(laptop.page)
  await laptop.openPlan(plan)
  await laptop.append('教工书画展', '甲')
  await expect.poll(() => textFor(chair, plan)).toContain('教工书画展甲')
  const file = await fileOf(await withStore(server, (store) => holdings(store, chair.me, Date.now())))
  await server.stop('SIGKILL')
  await laptop.status('offline').waitFor()
  await laptop.append('教工书画展甲', '乙')
  await laptop.sync.says(/1/u)
  laptop.page.on('dialog', (dialog) => void dialog.accept())

  rmSync(server.data, { recursive: true })
  await server.start()
  const other = await foundCommittee(server, '吴主席')
  await laptop.goto('/')
  await pages.held.waitFor()
  await laptop.signInAs(other)
  await laptop.goto('/')
  await pages.hyperlink('本机保存的内容').click()
  await pages.shows('有未同步的修改')

  await server.stop('SIGKILL')
  rmSync(server.data, { recursive: true })
  const path = join(tempFolder(), 'file')
  writeFileSync(path, file.bytes)
  const { out } = await gongni('recover', path, '--data', server.data)
  await server.start()
  const back = await enter(server, '/login', { token: /login#(\S+)/u.exec(out)?.[1] })
  const made = await back.request('POST', `/members/${member.me.user.id}/logins`, { endOthers: false })
  await laptop.goto(LoginMade.parse(await made.json()).link)
  await pages.button(/进入/u).click()
  await expect.poll(() => textFor(back, plan)).toContain('教工书画展甲乙')
  expect(await withStore(server, (store) => store.verify())).not.toHaveProperty('corruption')
})
