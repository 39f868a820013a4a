import { expect, test } from 'vitest'
import { lanAddresses } from '../../../server/lib/addresses.ts'
import { banner } from '../../../server/banner.ts'
import { readConfig } from '../../../server/lib/config.ts'
import { defaultRoute } from '../../../server/lib/defaultRoute.ts'

const config = readConfig({}, ['--lan'])
const adapter = (address: string) => [{ address, family: 'IPv4' as const, internal: false }]
const adapters = () => ({
  '以太网 2': adapter('192.168.56.1'),
  '本地连接* 10': adapter('192.168.137.1'),
  '以太网 3': adapter('10.8.0.2'),
  WLAN: adapter('192.168.1.23'),
  tun0: adapter('10.9.0.2'),
})

test.each([
  ['192.168.1.23', '192.168.1.23'],
  ['WLAN', '192.168.1.23'],
  ['tun0', '10.8.0.2'],
  [null, '10.8.0.2'],
])('with the default route on %s, invitations use %s', (route, address) => {
  expect(lanAddresses(config, adapters, () => route)[0]).toBe(address)
})

test('the default route with the lowest metric is found in each system’s table', () => {
  const windows = [
    '网络目标        网络掩码          网关       接口   跃点数',
    '          0.0.0.0          0.0.0.0         10.8.0.1        10.8.0.2    281',
    '          0.0.0.0          0.0.0.0      192.168.1.1    192.168.1.23     35',
    '     192.168.56.0    255.255.255.0            在链路上      192.168.56.1      5',
  ]
  expect(defaultRoute('win32', windows.join('\r\n'))).toBe('192.168.1.23')
  const linux =
    'br0\t0001A8C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\nwlan0\t00000000\t0101A8C0\t0003\t0\t0\t600\t00000000'
  expect(defaultRoute('linux', linux)).toBe('wlan0')
  expect(defaultRoute('darwin', '  gateway: 10.0.0.1\n  interface: en0\n')).toBe('en0')
  expect(defaultRoute('linux', '')).toBeNull()
})

const after = (lastUrl: string) => banner(config, 8440, ['192.168.1.23'], null, lastUrl)

test('the start warns when an address that colleagues used has changed', () => {
  expect(after('http://192.168.1.9:8440')).toContain('http://192.168.1.9:8440')
  expect(after('http://127.0.0.1:8440')).toBe(after('http://192.168.1.23:8440'))
})

test('the start tells the operator of a server on PostgreSQL to schedule backups', () => {
  const onPostgres = readConfig({ DATABASE_URL: 'postgres://localhost/gongni' }, [])
  expect(banner(onPostgres, 8440, [], null)).toContain('gongni backup')
  expect(banner(config, 8440, [], null)).not.toContain('gongni backup')
})
