import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { encodeLine } from '#shared/documents/bundle/format.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import { adopt, post } from '../../harness/adoption.ts'
import { illustratedDoc, imageFile } from '../../harness/images.ts'
import { TestApp, newId } from '../../harness/testApp.ts'

const image = prepareFile(imageFile('png'))
const attachment = prepareFile(imageFile('jpg'))
const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64')

async function adopted() {
  const app = new TestApp()
  const chair = await app.chair()
  const first = base64(Y.encodeStateAsUpdate(illustratedDoc(image)))
  const create = async () =>
    (await chair.send('POST', '/plans', { id: newId(), first })).as(PlanCreated).plan.id
  const plan = await create()
  await expect(adopt(chair, plan)).rejects.toThrow('images-missing')
  for (const file of [image, attachment]) await app.store.files.add(plan, file)
  await adopt(chair, plan)
  const get = async (path: string) =>
    (await app.hono.request(`/api/plans/${plan}/${path}`, { headers: { cookie: chair.cookie } }, {})).text()
  return { app, chair, plan, create, get }
}

test('the public page serves the images of its text only, until it is unpublished', async () => {
  const { app, chair, plan } = await adopted()
  await post(chair, plan, { kind: 'published', closesAt: app.clock + 1000, utcOffset: 480 })
  const page =
    (await chair.send('GET', `/plans/${plan}/publication`)).as(publishingApi.address.response).url ?? ''
  const html = await (await app.hono.request(page)).text()
  const { href } = new URL(/src="(.*?)"/u.exec(html)?.[1] ?? '', page)
  expect(await (await app.hono.request(href)).bytes()).toEqual(image.bytes)
  expect((await app.hono.request(href.replace(image.hash, attachment.hash))).status).toBe(404)
  await post(chair, plan, { kind: 'unpublished' })
  expect((await app.hono.request(href)).status).toBe(404)
})

test('a bundle carries the images, and a replaced one fails at its line', async () => {
  const { get } = await adopted()
  const bundle = await get('bundle')
  const verdict = await verifyBundle(Buffer.from(bundle))
  expect(verdict.ok && verdict.bundle.files).toEqual(
    new Map([[image.hash, { type: 'png', bytes: image.bytes }]]),
  )
  let last = { check: '', line: '' }
  const forged = bundle.replace(base64(image.bytes), base64(attachment.bytes)).replace(/.+\n/gu, (text) => {
    const { type, data } = JSON.parse(text)
    last = encodeLine(last.check, type, data)
    return last.line
  })
  expect(await verifyBundle(Buffer.from(forged))).toEqual({ ok: false, fault: 'altered', line: 4 })
})

test("the server's export embeds the images", async () => {
  const { get } = await adopted()
  expect(await get('export/html')).toContain(base64(image.bytes))
})

test('a plan made from another keeps its images, but not its attachments', async () => {
  const { app, chair, plan, create } = await adopted()
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  for (const derived of [amendment, await create()])
    expect([...(await app.store.files.hashesOf(derived))]).toEqual([image.hash])
})
