import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { type Interfaces, publicUrl } from '../../../../server/lib/addresses.ts'
import { readConfig } from '../../../../server/lib/config.ts'
import { replaces } from '../../../../server/plugins/office/launcher/environment.ts'
import { OfficeNetwork } from '../../../../server/plugins/office/launcher/officeNetwork.ts'
import type { SettingsActions } from '../../../../server/plugins/office/launcher/settingsActions.ts'
import { makeSettingsApp } from '../../../../server/plugins/office/launcher/settingsApp.ts'
import { StoredSettings } from '../../../../server/plugins/office/launcher/storedSettings.ts'
import type { Network } from '../../../../server/startServer.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { TestApp } from '../../../harness/testApp.ts'

describe('the settings listener', () => {
  const OWN = { host: '127.0.0.1:9300', origin: 'http://127.0.0.1:9300', authorization: 'Bearer right' }

  async function post(
    changed: Record<string, string | undefined>,
    body = '{"on":true}',
    path = '/api/settings/office',
  ) {
    const calls: unknown[] = []
    const actions = { changes: { office: async (given) => void calls.push(given) } } as SettingsActions
    const app = makeSettingsApp({ port: 9300, secret: 'right' }, actions, null, (cause) => calls.push(cause))
    const headers = Object.entries<string | undefined>({ ...OWN, ...changed }).flatMap(
      ([name, value]): [string, string][] => (value === undefined ? [] : [[name, value]]),
    )
    const { status } = await app.request(path, { method: 'POST', headers, body })
    return { status, calls }
  }

  test('takes a well-formed change from its own page', async () => {
    expect(await post({})).toEqual({ status: 200, calls: [{ on: true }] })
    expect(await post({}, '{"on":"yes"}')).toEqual({ status: 400, calls: [] })
  })

  test.each([
    [{ authorization: undefined }, 401],
    [{ authorization: 'Bearer wrong' }, 401],
    [{ authorization: 'Bearer righter' }, 401],
    [{ host: 'office.example:9300' }, 403],
    [{ origin: 'http://127.0.0.1:8440' }, 403],
    [{ origin: 'null' }, 403],
    [{ origin: undefined }, 403],
  ])('refuses %o', async (headers, status) => {
    expect(await post(headers)).toEqual({ status, calls: [] })
  })

  test.each([
    ['right', OWN.host, 303, [{ on: true }]],
    ['wrong', OWN.host, 401, []],
    ['', OWN.host, 401, []],
    ['right', 'office.example:9300', 403, []],
  ])('answers a plain form with the key %j at %s by %i', async (key, host, status, calls) => {
    const headers = { host, origin: undefined, 'content-type': 'application/x-www-form-urlencoded' }
    expect(await post(headers, 'action=open', `/settings/plain?key=${key}`)).toEqual({ status, calls })
  })

  test('serves the guide, which its page links to', async () => {
    const dist = tempFolder()
    mkdirSync(join(dist, 'guide'))
    writeFileSync(join(dist, 'guide/index.html'), '使用指南')
    const app = makeSettingsApp({ port: 9300, secret: 'right' }, {} as SettingsActions, dist, vi.fn())
    const response = await app.request('/guide/', { headers: { host: OWN.host } })
    expect(await response.text()).toBe('使用指南')
  })

  test('does not exist on a server without the launcher', async () => {
    const chair = await new TestApp().chair()
    expect((await chair.me()).hasSettings).toBeUndefined()
    expect((await chair.send('POST', '/server/settings')).said).toBe('404 not-found')
    expect((await chair.send('GET', '/settings')).said).toBe('404 not-found')
  })
})

async function start(data: string) {
  vi.useFakeTimers({ toFake: ['setInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const network: Network = { config: readConfig({}, []), port: 8440, lan: [] }
  const computer = { host: '', busyHost: '', address: '', disconnections: 0 }
  const interfaces = (): Interfaces => ({
    eth0: computer.address === '' ? [] : [{ address: computer.address, family: 'IPv4', internal: false }],
  })
  const office = new OfficeNetwork({
    network,
    listener: {
      listen: async (host, port) => {
        computer.host = host === computer.busyHost ? '' : host
        if (computer.host === '') throw new Error('the port is taken')
        return port
      },
      disconnectOtherComputers: () => {
        computer.disconnections++
      },
    },
    settings: new StoredSettings(data),
    interfaces,
    onChange: async () => undefined,
    onFault: (cause) => expect.unreachable(String(cause)),
  })
  await office.start()
  return { office, computer, url: () => publicUrl(network.config, network.port, network.lan) }
}

describe('the office network', () => {
  test('stays open across a restart, waits for the network, and reports a new address', async () => {
    const data = tempFolder()
    const before = await start(data)
    expect(before.computer.host).toBe('127.0.0.1')
    before.computer.address = '192.0.2.7'
    await before.office.setOpen(true)
    expect(await before.office.status()).toMatchObject({
      addresses: ['http://192.0.2.7:8440'],
      movedFrom: null,
    })

    const { office, computer, url } = await start(data)
    expect(computer.host).toBe('0.0.0.0')
    expect(await office.status()).toEqual({
      isOpen: true,
      addresses: [],
      movedFrom: null,
      port: 8440,
      visitedAt: null,
    })
    computer.address = '192.0.2.8'
    vi.advanceTimersByTime(10_000)
    vi.useRealTimers()
    await expect.poll(url).toBe('http://192.0.2.8:8440')
    expect(await office.status()).toMatchObject({ movedFrom: 'http://192.0.2.7:8440' })

    await office.setOpen(false)
    expect(computer).toMatchObject({ host: '127.0.0.1', disconnections: 1 })
    expect(url()).toBe('http://127.0.0.1:8440')
  })

  test('counts only another device as a visitor', async () => {
    const { office } = await start(tempFolder())
    const visitedAfter = async (remoteAddress: string): Promise<number | null> => {
      office.noteConnection({ remoteAddress, localAddress: '192.0.2.7' }, 5)
      return (await office.status()).visitedAt
    }
    expect(await visitedAfter('127.0.0.1')).toBeNull()
    expect(await visitedAfter('192.0.2.7')).toBeNull()
    expect(await visitedAfter('192.0.2.9')).toBe(5)
  })

  test('a port that is taken on another interface leaves the server on loopback', async () => {
    const data = tempFolder()
    const { office, computer } = await start(data)
    computer.busyHost = '0.0.0.0'
    await expect(office.setOpen(true)).rejects.toThrow('taken')
    expect(computer.host).toBe('127.0.0.1')
    expect(new StoredSettings(data).values.isOpenToOffice).toBe(false)
  })
})

test.each([
  [{}, false],
  [{ folder: '/moved' }, true],
  [{ builtAt: 6 }, true],
  [{ version: '0.10.0', builtAt: 1 }, true],
  [{ version: '0.8.0', builtAt: 9, folder: '/old' }, false],
])('a launcher that differs by %o replaces the running server: %s', (difference, expected) => {
  const running = { folder: '/gongni', version: '0.9.0', builtAt: 5 }
  expect(replaces({ ...running, ...difference }, running)).toBe(expected)
})
