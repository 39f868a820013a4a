import { Hono } from 'hono'
import { expect, test } from 'vitest'
import { clientAddressResolver, isLocalRequest, TrustedProxies } from '../../../server/lib/clientAddress.ts'

const addressOf = clientAddressResolver(TrustedProxies.parse('10.0.0.5, 172.18.0.0/16,fd00::/8'))
const app = new Hono().get('/', (c) => c.json([addressOf(c), isLocalRequest(c)]))

const resolve = async (remoteAddress: string, headers: Record<string, string>): Promise<unknown> =>
  (await app.request('/', { headers }, { incoming: { socket: { remoteAddress } } })).json()

test.each([
  ['::ffff:127.0.0.1', '', '::ffff:127.0.0.1', true],
  ['127.0.0.1', '192.0.2.1', '192.0.2.1', false],
  ['::ffff:10.0.0.5', '192.0.2.9, 192.0.2.1', '192.0.2.1', false],
  ['::1', '127.0.0.1, 192.0.2.1, 172.18.3.4', '192.0.2.1', false],
  ['10.0.0.6', '192.0.2.1', '10.0.0.6', false],
  ['10.0.0.5', '127.0.0.1', '127.0.0.1', false],
  ['10.0.0.5', '192.0.2.1:50123', '192.0.2.1', false],
  ['fd00::1', '[2001:db8::1]:50123', '2001:db8::1', false],
  ['127.0.0.1', '192.0.2.1, unknown', 'unknown', false],
])('[H2][O1] peer %s forwarding "%s" is client %s, local: %s', async (peer, forwarded, client, isLocal) => {
  expect(await resolve(peer, { 'x-forwarded-for': forwarded })).toEqual([client, isLocal])
})

test('[O1] a request forwarded with X-Real-IP alone is not local', async () => {
  expect(await resolve('::1', { 'x-real-ip': '192.0.2.1' })).toEqual(['::1', false])
})

test.each(['proxy.example.org', '10.0.0.0/33', '*'])('%s is rejected as a trusted proxy', (value) => {
  expect(TrustedProxies.safeParse(value).error?.issues[0]?.message).toContain('CIDR')
})
