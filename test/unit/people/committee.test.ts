import { expect, test } from 'vitest'
import { deviceLabel } from '../../../server/features/people/devices.ts'
import { LoginMade, MemberRow } from '#shared/wire/api.ts'
import { DeviceRow } from '#shared/wire/routes/devices.ts'
import { identify } from '../../harness/adoption.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

const linkOf = async (person: Visitor) => ({
  token: new URL((await person.send('POST', '/me/logins')).as(LoginMade).link).hash.slice(1),
})

test.each([
  ['(Linux; Android 13) Chrome/111 Mobile Safari/537 MicroMessenger/8', 'Android · WeChat'],
  ['(Windows NT 6.1) Chrome/109 Safari/537 Edg/109', 'Windows · Edge'],
  ['(iPhone; CPU iPhone OS 16_0 like Mac OS X) Safari/604', 'iPhone · Safari'],
  ['<script>', ''],
])('the device %s is labelled "%s"', (userAgent, label) => {
  expect(deviceLabel(userAgent)).toBe(label)
})

test('only its owner and the chair manage a device; signing it out also ends unused login links', async () => {
  const app = new TestApp()
  const { chair, member, reader } = await app.committee()
  const phone = new Visitor(app)
  app.clock += 24 * 3600 * 1000
  await phone.send('POST', '/login', await linkOf(reader))
  await phone.send('GET', '/me', undefined, { headers: { 'user-agent': 'Android' } })
  const spare = await linkOf(phone)
  const path = `/members/${(await identify(reader)).id}/devices`
  const devices = (await reader.send('GET', path)).as(DeviceRow.array())
  expect(devices).toMatchObject([
    { label: 'Android', current: false },
    { seenAt: app.clock, current: true },
  ])
  const device = devices[0]?.id
  expect((await member.send('GET', path)).said).toBe('403 not-allowed')
  expect((await member.send('DELETE', `${path}/${device}`)).said).toBe('403 not-allowed')
  expect(
    (await member.send('DELETE', `/members/${(await identify(member)).id}/devices/${device}`)).said,
  ).toBe('404 not-found')
  expect((await reader.send('DELETE', `${path}/${device}`)).said).toBe('200')
  expect((await phone.send('GET', '/me')).said).toBe('401 signed-out')
  expect((await phone.send('POST', '/login', spare)).said).toContain('link-invalid')
  expect((await chair.send('GET', path)).body).toHaveLength(1)
})

const tokenOf = async (by: Visitor, path: string) => ({
  token: new URL((await by.send('POST', path, { endOthers: false })).as(LoginMade).link).hash.slice(1),
})

test.each(['the chair', 'her other device'])(
  '[H6] a login link from %s outlasts signing the lost phone out',
  async (maker) => {
    const { chair, member } = await new TestApp().committee()
    await new Visitor(chair.app).send('POST', '/login', await tokenOf(member, '/me/logins'))
    const path = `/members/${(await identify(member)).id}`
    const phone = (await member.send('GET', `${path}/devices`))
      .as(DeviceRow.array())
      .find(({ current }) => !current)
    const link = await (maker === 'the chair'
      ? tokenOf(chair, `${path}/logins`)
      : tokenOf(member, '/me/logins'))
    if (maker === 'the chair') await tokenOf(member, '/me/logins')
    expect((await chair.send('DELETE', `${path}/devices/${phone?.id}`)).said).toBe('200')
    expect((await new Visitor(chair.app).send('POST', '/login', link)).said).toBe('201')
  },
)

test('[H4] the chair is handed over once, and only to somebody else who has joined', async () => {
  const { chair, member, delegate } = await new TestApp().committee()
  const handOver = async ({ id }: { id: string }) =>
    (await chair.send('POST', `/members/${id}/handover`)).said
  const listed = (await chair.send('POST', '/roster', { names: ['杨帆'] })).as(MemberRow.array())
  for (const person of [...listed, await identify(chair)])
    expect(await handOver(person)).toBe('403 not-allowed')
  const successors = [await identify(delegate), await identify(member)]
  expect(await Promise.all(successors.map(handOver))).toEqual(['200', '403 not-allowed'])
  const roles = await Promise.all([chair, member, delegate].map(async (person) => (await person.me()).role))
  expect(roles).toEqual(['member', 'member', 'chair'])
})
