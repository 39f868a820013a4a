import { expect, test } from 'vitest'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import { FileInfo, MAX_FILE_BYTES } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { geotagged, PDF } from '../../harness/images.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

const send = async ({ app, cookie }: Visitor, path: string, init: RequestInit = {}): Promise<Response> =>
  app.hono.request(`/api/plans/${path}`, { headers: { origin: app.url, cookie }, ...init }, {})
const upload = (user: Visitor, plan: PlanId, body: Buffer<ArrayBuffer>) =>
  send(user, `${plan}/files`, { method: 'POST', body })

const { hash } = prepareFile(PDF)

test('the server removes a location that the sender left in', async () => {
  const { member, chair, plan } = await new TestApp().committee()
  const clean = prepareFile(geotagged('jpg', 6))
  expect(await (await upload(member, plan, geotagged('jpg', 6))).json()).toEqual(FileInfo.parse(clean))
  const response = await send(chair, `${plan}/files/${clean.hash}`)
  expect(response.headers.get('content-type')).toBe('image/jpeg')
  expect(await response.bytes()).toEqual(clean.bytes)
})

test('a file is readable only through a plan that has it and that the caller sees', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const shared = await chair.plan()
  const guest = new Visitor(app)
  const read = async (from: PlanId) => (await send(guest, `${from}/files/${hash}`)).status
  const link = (user: Visitor) => user.send('PUT', `/plans/${shared}/files/${hash}`)
  expect((await link(chair)).body).toEqual({ linked: false })
  await upload(chair, plan, PDF)
  expect(await read(plan)).toBe(401)
  await guest.send('POST', '/join', {
    token: (await app.invite(chair, 'delegate', shared)).token,
    name: '周平',
  })
  expect((await link(guest)).status).toBe(403)
  expect([await read(plan), await read(shared)]).toEqual([404, 404])
  expect((await link(chair)).body).toEqual({ linked: true })
  // Neither the text nor a shared report has it.
  expect([await read(plan), await read(shared)]).toEqual([404, 403])
  await app.store.files.removeAll(plan)
  expect((await send(chair, `${shared}/files/${hash}`)).status).toBe(200)
})

test('uploads are limited by role, type, size and disk quota; documents are downloads', async () => {
  const app = new TestApp()
  const { chair, reader, plan } = await app.committee()
  expect((await upload(reader, plan, PDF)).status).toBe(403)
  expect((await upload(chair, plan, Buffer.from('<html>'))).status).toBe(400)
  expect((await upload(chair, plan, Buffer.concat([PDF], MAX_FILE_BYTES + 1))).status).toBe(413)
  expect((await upload(chair, plan, PDF)).status).toBe(201)
  const { headers } = await send(chair, `${plan}/files/${hash}?name=list.html`)
  expect(headers.get('content-disposition')).toMatch(/^attachment;.*list\.pdf$/)
  app.relay.diskQuota.forUser((await chair.me()).user.id, '').consume(255 * 1024 * 1024)
  expect((await upload(chair, plan, Buffer.concat([PDF], MAX_FILE_BYTES))).status).toBe(201)
  expect((await upload(chair, plan, PDF)).status).toBe(429)
})

test('a writer cannot link a file from a plan that is hidden from them', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const hidden = await chair.plan()
  await upload(chair, hidden, PDF)
  const { id, token } = await createApiToken(app.store, (await chair.me()).committee.id, 'member', app.clock)
  await app.store.apiTokens.bind(id, plan)
  const headers = { cookie: '', authorization: `Bearer ${token}` }
  expect((await chair.send('PUT', `/plans/${plan}/files/${hash}`, undefined, { headers })).body).toEqual({
    linked: false,
  })
})

test('verification finds a damaged file', async () => {
  const app = new TestApp()
  const { plan } = await app.committee()
  await app.store.files.add(plan, { hash, type: 'pdf', bytes: PDF.subarray(1) })
  expect(await app.store.verify()).toMatchObject({ corruption: { table: 'files', row: hash } })
})
