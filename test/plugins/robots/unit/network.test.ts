import { expect, test } from 'vitest'
import { readConfig } from '../../../../server/lib/config.ts'
import { createAuthority, issueCertificate } from '../../../../server/plugins/office/https/certificates.ts'
import { networkFailure } from '../../../../server/plugins/robots/transport.ts'
import { startProxy } from '../../../harness/mockProxy.ts'
import { MockRobot } from '../../../harness/mockRobot.ts'
import { openOffice, URL as OFFICE_URL } from './office.ts'

const A = 'http://a.test:8080/'

test.each([
  [{ HTTP_PROXY: 'a.test:8080' }, { http: A, https: A }],
  [
    { https_proxy: A, NO_PROXY: 'b.test' },
    { https: A, except: 'b.test' },
  ],
  [
    { GONGNI_PROXY: A, HTTPS_PROXY: 'http://b.test' },
    { http: A, https: A },
  ],
  [{ GONGNI_PROXY: 'off', HTTPS_PROXY: A }, undefined],
  [{ HTTPS_PROXY: 'socks5://a.test' }, { ignored: 'https_proxy' }],
])('%o gives the proxy %o', (environment, proxy) => {
  expect(readConfig(environment, []).proxy).toEqual(proxy)
})

test.each(['a#b', 'a/b', '12/b', '12#b', 'a?b', 'a\\b', 'a@b:c', 'a://b', '100%/#'])(
  'a proxy’s password may be %s',
  (password) => {
    const address = `me:${password}@a.test:8080`
    for (const environment of [{ http_proxy: `http://${address}` }, { GONGNI_PROXY: address }]) {
      const url = new URL(readConfig(environment, []).proxy?.http ?? '')
      expect([url.host, url.username, decodeURIComponent(url.password)]).toEqual([
        'a.test:8080',
        'me',
        password,
      ])
    }
  },
)

test('an unusable GONGNI_PROXY is named, without its password', () => {
  expect(() => readConfig({ GONGNI_PROXY: 'socks5://me:hidden@a.test' }, [])).toThrow(
    /^(?!.*hidden).*GONGNI_PROXY/su,
  )
})

test('the chair is told whether the proxy or the certificate is at fault', async () => {
  const { app, connect } = await openOffice(null)
  const authority = await createAuthority(['127.0.0.1'], Date.now())
  const robot = await new MockRobot().start(await issueCertificate(authority, ['127.0.0.1'], Date.now()))
  const proxy = await startProxy(Number(new URL(robot.origin).port))
  app.deps.robotOrigins = [robot.origin]
  const through = (GONGNI_PROXY: string) => {
    app.deps.proxy = readConfig({ GONGNI_PROXY }, []).proxy
    return connect(robot.settings('wecom'))
  }
  const failure = { reason: 'unreachable', code: null }
  expect(await through(proxy.url)).toEqual({ ...failure, cause: 'certificate' })
  expect(await through(proxy.url.replace('password', 'x'))).toEqual({ ...failure, cause: 'proxy', code: 407 })
  proxy.close()
  expect(await through(proxy.url)).toEqual({ ...failure, cause: 'proxy' })
  expect([proxy.tunnels.length, robot.requests]).toEqual([1, 0])
})

test('a password with a bare % reaches the proxy, and a range in NO_PROXY goes round it', async () => {
  const { app, connect } = await openOffice(null)
  const authority = await createAuthority(['127.0.0.1'], Date.now())
  const robot = await new MockRobot().start(await issueCertificate(authority, ['127.0.0.1'], Date.now()))
  const proxy = await startProxy(Number(new URL(robot.origin).port), '100%sure%41')
  app.deps.robotOrigins = [robot.origin]
  const tunnelsWith = async (NO_PROXY: string): Promise<number> => {
    app.deps.proxy = readConfig({ GONGNI_PROXY: proxy.url, NO_PROXY }, []).proxy
    // The robot was reached: only its authority is unknown.
    expect(await connect(robot.settings('wecom'))).toMatchObject({ cause: 'certificate' })
    return proxy.tunnels.splice(0).length
  }
  expect(await tunnelsWith('10.0.0.0/8, fd00::/8, 127.0.0.0/99')).toBe(1)
  expect(await tunnelsWith('b.test,127.0.0.0/8')).toBe(0)
})

test('a name that cannot be looked up is the proxy’s or the service’s', () => {
  const { proxy } = readConfig({ GONGNI_PROXY: A }, [])
  const causeFor = (hostname: string): unknown => {
    const error = Object.assign(new Error('getaddrinfo'), { code: 'ENOTFOUND', hostname })
    return networkFailure(error, new URL('https://b.test'), proxy).cause
  }
  expect(['a.test', 'b.test'].map(causeFor)).toEqual(['proxy', 'dns'])
})

test('钉钉 drops the repeat of a message whose answer was lost, and takes the next one', async () => {
  const { robot, plan, consult, runUntil, status } = await openOffice('dingtalk')
  robot.losesNextAnswer = true
  await consult(plan, '01-15')
  expect(await runUntil('01-08 10:05')).toHaveLength(1)
  expect([robot.requests, (await status())?.waiting]).toEqual([3, 0])
  expect(await runUntil('01-15 12:00')).toHaveLength(1)
})

test('钉钉’s used-up quota is named, and a test message carries the link that it might refuse', async () => {
  const { robot, plan, consult, runUntil, inbox, connect } = await openOffice('dingtalk')
  robot.script.push(90_030)
  await consult(plan, '01-15')
  await runUntil('01-08 10:05')
  expect((await inbox()).failure).toEqual({ reason: 'refused', cause: 'quota', code: 90_030 })
  await connect({})
  expect(robot.texts).toEqual([expect.stringContaining(`\n${OFFICE_URL}`)])
})
