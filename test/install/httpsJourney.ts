import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect } from 'vitest'
import { configFile } from '../../server/plugins/office/launcher/environment.ts'
import { UserId } from '#shared/plan/ids.ts'
import { type LinuxDesktop, openedBy, settingsAt } from '../harness/desktop.ts'

const HOST = 'gongni.test'

/** Switches https on in an unpacked download, whose libraries for it load only then. Needs a committee. */
export async function httpsJourney(desktop: LinuxDesktop, folder: string): Promise<void> {
  writeFileSync(configFile(desktop.data), `GONGNI_URL=http://${HOST}\nGONGNI_HTTPS_PORT=0\n`)
  const settings = settingsAt(openedBy(await desktop.run(join(folder, '共拟设置.sh'))))
  await settings.change('office', { on: true })
  await settings.change('https', { on: true })
  const { https, home, chairs } = await settings.status()
  expect(https.failure).toBeNull()

  const [file = ''] = globSync(join(desktop.data, 'https/*.json'))
  const authority: { cert: string; key: string } = JSON.parse(readFileSync(file, 'utf8'))
  expect(new X509Certificate(authority.cert).fingerprint256).toBe(https.offer?.sha256)
  const { origin, port, host } = new URL(https.offer?.addresses[0]?.https ?? home)
  const { link = '' } = await settings.change('login', { chair: UserId.parse(chairs[0]?.id) })
  const headers = { host, origin, 'content-type': 'application/json', 'user-agent': 'Mozilla/5.0' }
  const target = { host: '127.0.0.1', port, servername: HOST, ca: authority.cert }
  const signingIn = request({ ...target, method: 'POST', path: '/api/login', headers })
  signingIn.end(JSON.stringify({ token: new URL(link).hash.slice(1) }))
  const [response] = (await once(signingIn, 'response')) as [IncomingMessage]
  expect(await text(response)).toContain(chairs[0]?.name)
  expect(response.headers['set-cookie']).toEqual([
    expect.stringMatching(/^__Host-gongni=.*Secure/),
    expect.stringMatching(/^__Host-gongni-\w+=.*Secure/),
  ])

  const backupFolder = join(desktop.home, '备份')
  expect(await settings.change('backup', { folder: backupFolder })).toMatchObject({ failure: null })
  const copies = globSync(join(backupFolder, '*.sqlite'))
  expect(copies).not.toEqual([])
  const written = [...copies, ...globSync(join(desktop.data, 'gongni.*'))].map((one) => readFileSync(one))
  const everything = Buffer.concat([...written, Buffer.from(JSON.stringify(await settings.status()))])
  expect(everything.includes(authority.key.split('\n')[2] ?? '')).toBe(false)
}
