import { cpSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { prepareArrival } from '../../server/features/move/arrival.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { freePort } from '../harness/daemon.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { OfficeServer, startOffice } from '../harness/office.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { textFor } from '../harness/testServer.ts'
import { MovePages } from '../pages/move.ts'

const { chair: sharedChair, member: sharedMember, newDevice, open, visit } = await fullStack()

test('[soak][O10] the office moves to another server, and a member arrives by herself with her unsynced edits', async () => {
  const office = await startOffice('office.test')
  const chair = await foundCommittee(office)
  const member = await chair.bring('member', '李老师')
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const port = await freePort()
  const to = `http://home.test:${port}`

  const phone = await (await newDevice(member, PHONE)).openPlan(plan)
  await phone.append('教工书画展', '两场')
  await phone.sync.says('已保存')
  await phone.restartOffline()
  await phone.append('教工书画展两场', '和摄影展')
  await phone.comments.open()
  await phone.comments.startOnSection()
  await phone.comments.post('晚上想到的意见')
  await phone.sync.says('离线·待同步 2 处')

  const desk = await (await newDevice(chair)).goto('/committee/settings')
  const chairs = new MovePages(desk.page)
  await chairs.declare(to)
  await chairs.shows('sudo gongni install home.test --from')
  await expectAccessible(chairs)

  await office.stop()
  const copy = tempFolder()
  cpSync(office.data, copy, { recursive: true })
  await office.start()
  const home = new OfficeServer('home.test', port)
  onTestFinished(() => home.remove())
  await (await prepareArrival({ from: copy, data: home.data, url: to })).take()
  await home.start()
  expect(office.output).toContain(to)
  expect(home.output).not.toContain('office.test')

  await phone.goOnline()
  const hers = new MovePages(phone.page)
  await expect.poll(() => hers.address.innerText()).toBe(to)
  expect(await hers.overflow()).toBe(0)
  const questions: string[] = []
  phone.page.on('dialog', (dialog) => void questions.push(dialog.type()))
  // She overlooks the file, and the new address leads her back to it.
  const link = await hers.arrive()
  await phone.page.goto(to)
  await hers.wayBack.waitFor()
  await hers.wayBack.click()
  await hers.address.waitFor()
  const file = await hers.saveFile()
  await hers.arrive()
  await hers.wayBack.waitFor()
  await hers.importFile(file)
  await hers.wayBack.waitFor({ state: 'detached' })
  expect(questions).toEqual([])

  const chairThere = await chair.arriveAt(home)
  expect(await textFor(chairThere, plan)).toContain('教工书画展两场和摄影展')
  expect(await (await chairThere.request('GET', `/plans/${plan}/events`)).text()).toContain('晚上想到的意见')
  // Her bookmark still has the old address.
  await phone.goto(`/plan/${plan}`)
  await hers.address.waitFor()

  // Somebody who finds her link, or only the old address, is not let in.
  await desk.page.context().clearCookies()
  await desk.goto(link)
  await chairs.shows('链接已用过或已过期')
  await desk.goto('/')
  await chairs.hyperlink(to).waitFor()
  expect(await chairs.signInButton.count()).toBe(0)
})

test('[O10] words typed as a move begins are not called saved, and sync once it is called off', async () => {
  const plan = await sharedChair.createPlan(SCHOOL_YEAR)
  const stored = async () => (await sharedChair.request('GET', `/plans/${plan}/export/md`)).text()
  const { token } = await sharedChair.invite('member', plan)
  const [writer, desk] = [await open(sharedMember, plan), await visit(sharedChair, '/committee/settings')]
  const [hers, chairs] = [new MovePages(writer.page), new MovePages(desk.page)]
  await chairs.declare('plan。example。org')
  await expect.poll(() => hers.address.innerText()).toBe('https://plan.example.org')

  await writer.back()
  await hers.shows('不会自动同步')
  await writer.append('教工书画展', '两场')
  await writer.sync.says(/未能同步·\d 处在本机/u)
  expect(await stored()).toContain('教工书画展')
  expect(await stored()).not.toContain('书画展两场')

  // The invitation in the group chat leads a member to her own link, and a newcomer to the new address.
  await writer.goto(`/join#${token}`)
  await hers.shows('有未同步的内容')
  const newcomer = new MovePages((await visit(null, `/join#${token}`)).page)
  expect(await newcomer.hyperlink('plan.example.org').getAttribute('href')).toBe(
    `https://plan.example.org/join#${token}`,
  )

  await chairs.callOff()
  await writer.page.evaluate(() => dispatchEvent(new Event('focus')))
  await hers.address.waitFor({ state: 'detached' })
  await expect.poll(stored).toContain('教工书画展两场')
})
