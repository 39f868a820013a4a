import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unzipSync } from 'fflate'
import { expect, onTestFinished, test } from 'vitest'
import { buildDownloads } from '../../server/plugins/office/download/archives.ts'
import { openedBy, settingsAt, stopServer } from '../harness/desktop.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { downloadJourney } from './downloadJourney.ts'
import { moveJourney } from './moveJourney.ts'
import { WineDesktop } from './wine.ts'

const root = process.env['GONGNI_SOAK_WINE'] ?? ''

/** Task Manager's switch for starting at login, and the launcher under Windows 7. */
async function checkSystemSettings(desktop: WineDesktop): Promise<void> {
  const [launcher = ''] = globSync(join(desktop.home, 'gongni-*/共拟设置.cmd'))
  const settings = settingsAt(openedBy(await desktop.run(launcher)))
  await settings.change('autostart', { on: true })
  const key = String.raw`HKCU\Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run`
  await desktop.wine('reg', 'add', key, '/v', 'Gongni', '/t', 'REG_BINARY', '/d', '03'.padEnd(24, '0'), '/f')
  expect(await settings.status()).toMatchObject({ system: 'windows', startsAtLogin: false })
  await settings.change('autostart', { on: true })
  expect(await settings.status()).toMatchObject({ startsAtLogin: true })
  await stopServer(desktop.data)

  await desktop.wine('winecfg', '-v', 'win7')
  const { code, output } = await desktop.run(launcher)
  expect(code).toBe(1)
  // Wine's cmd ignores the code page and garbles the Chinese.
  expect(output).toContain('Windows 10')
  expect(readFileSync(join(dirname(launcher), 'app/old-windows.txt'), 'utf8')).toContain('64 位的 Windows 10')
  expect(output).not.toContain('Node')
}

test.skipIf(root === '')(
  'the Windows zip under Wine (needs --wine): launcher, adopted Word file, upgrades, a new computer',
  async () => {
    const desktop = new WineDesktop(root)
    onTestFinished(() => desktop.remove())
    const [[zip = ''], boot] = await Promise.all([
      buildDownloads({ targets: ['windows-x64'], out: tempFolder(), level: 1 }),
      desktop.start(),
    ])
    expect(boot).toMatchObject({ code: 0 })
    const files = Object.entries(unzipSync(readFileSync(zip)))
    const unpack = (into: string): void => {
      for (const [name, bytes] of files) {
        mkdirSync(dirname(join(into, name)), { recursive: true })
        writeFileSync(join(into, name), bytes)
      }
    }
    await downloadJourney(desktop, unpack)
    const to = new WineDesktop(root)
    onTestFinished(() => to.remove())
    expect(await to.start()).toMatchObject({ code: 0 })
    await moveJourney({ from: desktop, to, unpack })
    await checkSystemSettings(to)
  },
)
