import { describe, expect, test } from 'vitest'
import { refuseDowngrade, requireHost } from '../../../../server/plugins/hosting/checks.ts'
import { install } from '../../../../server/plugins/hosting/command.ts'
import { parseDomain } from '../../../../server/plugins/hosting/domain.ts'
import { ownProgram } from '../../../../server/plugins/hosting/program.ts'
import { runCommand } from '../../../harness/runCommand.ts'

describe('a domain', () => {
  test.each([
    ['Plan.Example.ORG.', 'plan.example.org'],
    ['工会。例子.中国', 'xn--6oq837a.xn--fsqu00a.xn--fiqs8s'],
  ])('%s is %s', (given, domain) => {
    expect(parseDomain(given)).toBe(domain)
  })

  test.each(['203.0.113.5', '0x7f.1', '::1', '[2001:db8::1]'])('%s is an IP address', (given) => {
    expect(() => parseDomain(given)).toThrow('不能用 IP 地址')
  })

  test.each([
    '',
    'plan',
    'https://plan.example.org',
    'plan.example.org/gongni',
    'plan.example.org:8443',
    '*.example.org',
    'plan..example.org',
    'plan-.example.org',
    `${'a'.repeat(64)}.example.org`,
    'plan.example.org {',
    'plan.example.org\n',
    'plan.example.org\nUser=root',
    '%i.example.org',
    '$(id).example.org',
    '⑴.example.org',
  ])('%j is refused', (given) => {
    expect(() => parseDomain(given)).toThrow('不是域名')
  })

  test('a local name is refused', () => {
    expect(() => parseDomain('office.local')).toThrow('申请不到证书')
  })
})

test.each([
  [{ platform: 'win32', uid: undefined, hasSystemd: false }, 'Linux'],
  [{ platform: 'linux', uid: 0, hasSystemd: false }, 'systemd'],
  [{ platform: 'linux', uid: 1000, hasSystemd: true }, 'sudo'],
])('%j is told about %s', (host, words) => {
  expect(() => requireHost(host)).toThrow(words)
})

test('versions are compared by their numbers', () => {
  expect(() => refuseDowngrade('0.9.0', '0.10.0')).toThrow('较旧的 0.9.0')
  for (const installed of [null, '0.9.0', '0.10.0'])
    expect(() => refuseDowngrade('0.10.0', installed)).not.toThrow()
})

test('a checkout is not installed', () => {
  expect(ownProgram).toThrow('npm run dist')
})

test.each([
  [[], '一个域名'],
  [['a.example.org', 'b.example.org'], '一个域名'],
  [['a.example.org', '--undo'], '--undo'],
  [['--undo', '--from', 'data'], '--undo'],
  [['a.example.org', '--data', 'data'], '--from'],
  [['a.example.org', '--port', '443'], '1024'],
  [['a.example.org', '--wait', 'long'], '--wait'],
])('install %j is a wrong command line', async (words, advice) => {
  expect(await runCommand(install, ...words, '--dry-run')).toEqual({
    code: 2,
    out: '',
    err: expect.stringContaining(advice),
  })
})
