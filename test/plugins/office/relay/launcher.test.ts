import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect, onTestFinished, test } from 'vitest'
import { SETTINGS_API } from '#shared/plugins/office/settings.ts'
import { LinuxDesktop, openedBy, type Outcome } from '../../../harness/desktop.ts'
import { program } from '../../../harness/programs.ts'

function newDesktop(): LinuxDesktop {
  const desktop = new LinuxDesktop()
  onTestFinished(() => desktop.remove())
  mkdirSync(desktop.data, { recursive: true })
  desktop.env['LANG'] = 'en_US.UTF-8'
  return desktop
}

const launch = (desktop: LinuxDesktop): Promise<Outcome> =>
  desktop.run(process.execPath, program('server/plugins/office/launcher/launch.ts'))

async function takePort({ env, data }: LinuxDesktop): Promise<void> {
  const other = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void other.close())
  await once(other, 'listening')
  delete env['GONGNI_PORT']
  writeFileSync(join(data, 'config.txt'), `GONGNI_PORT=${(other.address() as AddressInfo).port}`)
}

/** Permissions would not stop root. */
function blockFolder({ env, home }: LinuxDesktop): void {
  env['XDG_DATA_HOME'] = join(home, 'opened')
}

function writeNewerData({ data }: LinuxDesktop): void {
  using db = new DatabaseSync(join(data, 'gongni.sqlite'))
  db.exec('PRAGMA user_version=9999')
}

test.each<[string, (desktop: LinuxDesktop) => Promise<void> | void, RegExp]>([
  ['a busy port', takePort, /^端口 \d+ 已被其他程序占用，.*config\.txt 换一个端口。$/u],
  ['an unwritable folder', blockFolder, /^共拟无法写入数据文件夹 [^。]+。$/u],
  ['a newer version’s data', writeNewerData, /^数据已由更新版本的共拟升级过[^。]+。$/u],
])(
  '%s gives one Chinese sentence, which the browser shows if there is no terminal',
  async (_, spoil, expected) => {
    const desktop = newDesktop()
    await spoil(desktop)
    const { code, output } = await launch(desktop)
    const [, sentence = '', ...rest] = output.trim().split('\n')
    expect({ code, sentence, rest }).toEqual({ code: 1, sentence: expect.stringMatching(expected), rest: [] })
    await expect.poll(() => desktop.opened()).toHaveLength(1)
    expect(readFileSync(new URL(desktop.opened().join()), 'utf8')).toContain(sentence)
  },
)

test('two launchers at once open one server, despite what a power cut left behind', async () => {
  const desktop = newDesktop()
  writeFileSync(join(desktop.data, 'running.json'), '{"port":')
  writeFileSync(join(desktop.data, 'settings.json'), '\0\0')
  const urls = (await Promise.all([launch(desktop), launch(desktop)])).map(
    (outcome) => openedBy(outcome).href,
  )
  expect(urls).toEqual([expect.stringContaining('/start#'), urls[0]])
  await expect.poll(() => desktop.opened()).toEqual(urls)
})

test.runIf(process.getuid?.() === 0)(
  'the settings refuse another account that has their secret (needs root)',
  async () => {
    const desktop = newDesktop()
    await launch(desktop)
    const { port, secret } = JSON.parse(readFileSync(join(desktop.data, 'running.json'), 'utf8'))
    const statusFor = (uid: number): string => {
      const request = ['-H', `authorization: Bearer ${secret}`, `http://127.0.0.1:${port}${SETTINGS_API}`]
      const quiet = ['-qs', '--noproxy', '*', '-o', '/dev/null', '-w', '%{http_code}']
      return execFileSync('curl', [...quiet, ...request], { uid, cwd: '/', encoding: 'utf8' })
    }
    expect([statusFor(0), statusFor(65_534)]).toEqual(['200', '401'])
  },
)
