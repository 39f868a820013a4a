import { expect, test } from 'vitest'
import { inviteApi } from '#shared/wire/routes/invites.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'
import { guestOf } from './guests.ts'

async function joinersOf(chair: Visitor): Promise<unknown[]> {
  const invites = (await chair.send('GET', '/invites')).as(inviteApi.list.response)
  return invites.map(({ uses, joined }) => [uses, joined?.map(({ name }) => name)])
}

async function join(app: TestApp, token: string, name: string): Promise<string> {
  const visitor = new Visitor(app)
  await visitor.send('POST', '/join', { token, name })
  return (await visitor.me()).user.id
}

test('each invitation lists who joined by it, guests too, also after it has expired', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const { token } = await app.invite(chair, 'member', null, 1)
  await join(app, token, '陈静')
  await join(app, token, '李文')
  app.clock += 1
  await app.invite(chair, 'reader')
  app.clock += 1
  await guestOf(chair, await chair.plan())
  app.clock += 2 * 86_400_000
  expect(await joinersOf(chair)).toEqual([
    [1, ['孙来宾']],
    [0, undefined],
    [2, ['陈静', '李文']],
  ])
})

test('[H5] the lists stay when a removal revokes the links, and a link goes with its last person', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const stayer = await join(app, (await app.invite(chair, 'reader')).token, '陈静')
  const leaver = await join(app, (await app.invite(chair, 'member')).token, '李文')
  await chair.send('DELETE', `/members/${leaver}`)
  expect((await chair.send('GET', '/invites')).body).toMatchObject([
    { revokedAt: app.clock, joined: [{ id: stayer, name: '陈静' }] },
  ])
})

test('[J10] a used-up invitation shows a corrected name, and nobody who was removed or anonymised', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const body = { role: 'member', days: 7, maxUses: 2, plan: null }
  const { token } = (await chair.send('POST', '/invites', body)).as(inviteApi.create.response)
  const [misspelt, leaver] = [await join(app, token, '陈净'), await join(app, token, '李文')]
  await chair.send('PUT', `/members/${misspelt}/name`, { name: '陈静' })
  expect(await joinersOf(chair)).toEqual([[2, ['陈静', '李文']]])
  await chair.send('DELETE', `/members/${leaver}`)
  expect(await joinersOf(chair)).toEqual([[2, ['陈静']]])
  expect((await chair.send('POST', `/members/${leaver}/anonymise`)).status).toBe(200)
  expect(await joinersOf(chair)).toEqual([[2, ['陈静']]])
})
