import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { readConfig } from '../../../../server/lib/config.ts'
import { createAuthority, issueCertificate } from '../../../../server/plugins/office/https/certificates.ts'
import { LanHttps } from '../../../../server/plugins/office/https/lanHttps.ts'
import { OfficeHttps } from '../../../../server/plugins/office/launcher/officeHttps.ts'
import { StoredSettings } from '../../../../server/plugins/office/launcher/storedSettings.ts'
import { Listener, type Tls } from '../../../../server/http/listener.ts'
import { freePort } from '../../../harness/daemon.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'

const DAY_MS = 86_400_000
const [OFFICE, HOME] = ['192.0.2.10', '198.51.100.7']

function listenerWith(tls: Tls | null): Listener {
  const listener = new Listener(() => new Response(), tls)
  onTestFinished(() => listener.close())
  return listener
}

/** Shakes hands over loopback. `verdict` is OpenSSL's, on the chain only. */
async function handshake(port: number, ca: string) {
  const options = { ca, rejectUnauthorized: false, checkServerIdentity: () => undefined }
  const socket = connect({ host: '127.0.0.1', port, ...options })
  await once(socket, 'secureConnect')
  const certificate = new X509Certificate(socket.getPeerCertificate().raw)
  socket.destroy()
  return { verdict: socket.authorized ? 'valid' : 'refused', certificate }
}

function setUp(data = tempFolder()) {
  const world = { hosts: [OFFICE], now: Date.now() }
  const https = new LanHttps({
    data,
    httpOrigins: () => [...world.hosts, '127.0.0.1', 'localhost'].map((host) => `http://${host}:8440`),
    addListener: listenerWith,
    now: () => world.now,
    onFault: (cause) => expect.unreachable(String(cause)),
  })
  onTestFinished(() => https.stop())
  const served = () =>
    handshake(
      Number(new URL(https.addresses()[0]?.https ?? '').port),
      new X509Certificate(https.certificate() ?? '').toString(),
    )
  return { data, world, https, served }
}

test.each([
  [[OFFICE], OFFICE, 'valid'],
  [[OFFICE], '192.0.2.11', 'refused'],
  [[OFFICE], '2001:db8::1', 'refused'],
  [[OFFICE], 'bank.example', 'refused'],
  [['gongni.test'], 'gongni.test', 'valid'],
  [['gongni.test'], 'other.test', 'refused'],
  [['gongni.test'], OFFICE, 'refused'],
  [['gongni.test'], '2001:db8::1', 'refused'],
  [['2001:db8::1', 'gongni.test'], '2001:db8::1', 'valid'],
])('an authority for %j signs %s: %s', async (hosts, host, verdict) => {
  const authority = await createAuthority(hosts, Date.now())
  const listener = listenerWith(await issueCertificate(authority, [host], Date.now()))
  expect(await handshake(await listener.listen('127.0.0.1', 0), authority.cert)).toMatchObject({ verdict })
})

test('the server certificate meets Apple’s rules, leaves out loopback and renews itself', async () => {
  const { data, world, https, served } = setUp()
  await https.start('127.0.0.1', 0)
  const { verdict, certificate } = await served()
  expect(verdict).toBe('valid')
  expect(certificate.subjectAltName).toBe(`IP Address:${OFFICE}`)
  expect(certificate.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1'])
  expect(+certificate.validToDate - +certificate.validFromDate).toBeLessThan(398 * DAY_MS)
  expect(statSync(join(data, 'https/authority-1.json')).mode & 0o077).toBe(0)

  const authority = https.offer()?.sha256
  for (const days of [400, -800]) {
    world.now += days * DAY_MS
    await https.refresh()
    const { validFromDate, validToDate } = (await served()).certificate
    expect([+validFromDate < world.now, world.now < +validToDate]).toEqual([true, true])
    expect(https.offer()?.sha256).toBe(authority)
  }
})

test('another address gets another authority, and the first returns with its address', async () => {
  const { data, world, https, served } = setUp()
  world.hosts = []
  await https.start('127.0.0.1', 0)
  expect([https.offer(), readdirSync(data)]).toEqual([null, []])
  const moveTo = async (...hosts: string[]) => {
    world.hosts = hosts
    await https.refresh()
    return https.offer()
  }
  const first = await moveTo(OFFICE)
  expect(first).toMatchObject({ hosts: [OFFICE], previousHost: null })
  expect(await moveTo(OFFICE, '203.0.113.5')).toEqual(first)
  expect(await moveTo(HOME)).toMatchObject({ hosts: [HOME], previousHost: OFFICE })
  expect((await served()).certificate.checkIP(HOME)).toBe(HOME)
  expect(await moveTo(OFFICE)).toEqual(first)

  const restarted = setUp(data).https
  await restarted.start('127.0.0.1', 0)
  expect(restarted.offer()?.sha256).toBe(first?.sha256)
})

test('a damaged authority is replaced and not overwritten', async () => {
  const { data, https } = setUp()
  await https.start('127.0.0.1', 0)
  writeFileSync(join(data, 'https/authority-1.json'), '{"hosts":')
  const again = setUp(data)
  await again.https.start('127.0.0.1', 0)
  expect((await again.served()).verdict).toBe('valid')
  expect(readdirSync(join(data, 'https'))).toEqual(['authority-1.json', 'authority-2.json'])
})

test('the launcher reports a busy port, remembers the switch, and stops https with the office network', async () => {
  const { data, https } = setUp()
  const [other, httpsPort] = [listenerWith(null), await freePort()]
  await other.listen('127.0.0.1', httpsPort)
  const network = { config: { ...readConfig({}, []), lan: true }, port: httpsPort - 1, lan: [OFFICE] }
  const settings = new StoredSettings(data)
  const office = new OfficeHttps({ https, network, settings, onFault: () => undefined })
  await office.setOn(true)
  expect(office.status()).toEqual({ isOn: true, port: httpsPort, offer: null, failure: 'port-busy' })
  expect(new StoredSettings(data).values.usesHttps).toBe(true)

  other.close()
  await office.follow()
  expect(office.status()).toMatchObject({
    failure: null,
    offer: { addresses: [{ http: `http://${OFFICE}:8440`, https: `https://${OFFICE}:${httpsPort}` }] },
  })
  network.config.lan = false
  await office.follow()
  expect([office.status().offer, https.certificate()]).toEqual([null, null])
})

test.each([{ GONGNI_URL: 'https://gongni.test' }, { GONGNI_TLS_CERT: 'a', GONGNI_TLS_KEY: 'b' }])(
  'the local authority is refused beside %j',
  (settings) => {
    expect(() => readConfig({ GONGNI_HTTPS_PORT: '8441', ...settings }, [])).toThrow('GONGNI_HTTPS_PORT')
  },
)
