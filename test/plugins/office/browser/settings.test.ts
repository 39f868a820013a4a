import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../../../harness/axe.ts'
import { LinuxDesktop, openedBy } from '../../../harness/desktop.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { program } from '../../../harness/programs.ts'
import { firstUpdate, foundCommittee, newPlanId, Server } from '../../../harness/relayProcess.ts'
import { AccountMenu } from '../../../pages/account.ts'
import { EntryPage } from '../../../pages/entry.ts'
import { BackupList } from '../../../pages/restore.ts'
import { SettingsPage } from '../../../pages/settings.ts'

const { newDevice } = await fullStack()

test('[soak] a chair finds 设置 in her menu, opens the office network, chooses a backup folder, restores and stops the server', async () => {
  const desktop = new LinuxDesktop()
  onTestFinished(() => desktop.remove())
  const link = openedBy(
    await desktop.run(process.execPath, program('server/plugins/office/launcher/launch.ts')),
  )
  const { page } = await newDevice(null)
  await page.goto(link.href)
  await new EntryPage(page).foundCommittee('青杨路小学工会委员会', '周主席')
  await new AccountMenu(page).pick('设置')
  await expect.poll(() => desktop.opened()).toEqual([link.href, expect.stringContaining('/settings#')])
  await page.goto(desktop.opened()[1] ?? '')
  const settings = new SettingsPage(page)

  // The second loopback address reaches the server only while it listens on every interface.
  const fromElsewhere = () =>
    fetch(`http://127.0.0.2:${link.port}/healthz`, { method: 'HEAD', headers: { connection: 'close' } })
  await expect(fromElsewhere()).rejects.toThrow('fetch failed')
  await settings.turn('让办公室的同事访问', true)
  expect((await fromElsewhere()).status).toBe(200)
  await settings.text('在家里或用手机流量打不开').waitFor()
  await settings.turn('开机自动启动', true)
  expect(await desktop.loginEntry()).toContain('启动共拟.sh" --quiet')

  await settings.backUpTo('U盘')
  await expect.poll(() => settings.alert().innerText()).toContain('完整的路径')
  await expectAccessible(settings, { inBothSchemes: true })
  await settings.backUpTo(join(desktop.home, 'U盘'))
  await settings.text('备份完成').waitFor()
  expect(readdirSync(join(desktop.home, 'U盘'))).toContainEqual(expect.stringMatching(/^daily-/))

  await page.request.post(`${link.origin}/api/plans`, {
    headers: { origin: link.origin },
    data: { id: newPlanId(), first: firstUpdate('备份之后的计划') },
  })
  await settings.click('查找备份')
  const dialog = await new BackupList(page).choose('U盘')
  await dialog.shows('不在备份里')
  await expectAccessible(dialog)
  await dialog.submit()
  await settings.shows('已恢复。')
  expect(await (await page.request.get(`${link.origin}/api/plans`)).json()).toEqual([])

  await settings.turn('让办公室的同事访问', false)
  await expect(fromElsewhere()).rejects.toThrow('fetch failed')
  await settings.stop()
  await expect.poll(() => existsSync(join(desktop.data, 'running.json'))).toBe(false)
})

test('[soak] with an old browser, a plain page opens the office network, hands over to a phone and stops the server', async () => {
  const desktop = new LinuxDesktop()
  onTestFinished(() => desktop.remove())
  // Stands for the office address, which the test's computer may lack.
  desktop.env['GONGNI_URL'] = 'http://office.test'
  const launch = async (...flags: string[]): Promise<URL> =>
    openedBy(
      await desktop.run(process.execPath, program('server/plugins/office/launcher/launch.ts'), ...flags),
    )
  const [start, address] = [await launch(), await launch('--settings')]
  const { page } = await newDevice(null)
  await page.route(/\/(start|settings)$/, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()).replace('1dvh', '1unknown') })
  })
  const settings = new SettingsPage(page)
  await page.goto(start.href)
  await settings.shows('双击共拟文件夹里的“共拟设置”')
  await page.goto(address.href, { waitUntil: 'commit' })
  await settings.click('打开')
  await settings.shows(`http://office.test/start${start.hash}`)
  await settings.shows('还没有别的设备连上过')
  await expect
    .poll(() => page.getByRole('img').evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0)

  const server = new Server()
  onTestFinished(() => server.remove())
  Object.assign(server, { url: start.origin, startToken: start.hash.slice(1) })
  await foundCommittee(server)
  await page.reload()
  await settings.click(/的身份登录/)
  await settings.shows('http://office.test/login#')
  await page.getByRole('link', { name: '返回' }).click()
  await settings.click('停止共拟')
  await settings.shows('共拟已停止')
  await expect.poll(() => existsSync(join(desktop.data, 'running.json'))).toBe(false)
})
