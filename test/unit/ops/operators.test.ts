import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readiness } from '../../../server/ops/readiness.ts'
import { TestApp } from '../../harness/testApp.ts'

const getFrom = (app: TestApp, path: string, address: string, headers: Record<string, string> = {}) =>
  app.hono.request(path, { headers }, { incoming: { socket: { remoteAddress: address } } })

test('/healthz reports liveness and /readyz readiness', async () => {
  const app = new TestApp()
  expect(await (await getFrom(app, '/healthz', '192.0.2.1')).text()).toBe('ok\n')
  const ready = await getFrom(app, '/readyz', '192.0.2.1')
  expect([ready.status, await ready.json()]).toEqual([200, { store: true, migrations: true, disk: true }])
  expect(existsSync(join(app.folder, '.ready'))).toBe(false)
})

test('/readyz reports a failing migration, disk or store', async () => {
  const app = new TestApp()
  let clock = 0
  const checkReady = readiness(app.store, app.folder, () => (clock += 2_000))
  app.db.sqlite.exec('PRAGMA user_version=1')
  expect(await checkReady()).toEqual({ store: true, migrations: false, disk: true })
  // A directory at the probe file's path simulates an unwritable disk.
  mkdirSync(join(app.folder, '.ready'))
  expect((await checkReady()).disk).toBe(false)
  rmSync(join(app.folder, '.ready'), { recursive: true })
  app.db.sqlite.exec('DROP TABLE meta')
  // The check must rerun even if the clock moves back.
  clock -= 24 * 3_600_000
  expect(await checkReady()).toEqual({ store: false, migrations: false, disk: true })
})

test('[O1] /metrics serves only local requests, not those forwarded by a local proxy', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  await chair.send('GET', `/plans/${plan}x`)
  expect((await getFrom(app, '/metrics', '192.0.2.1')).status).toBe(404)
  expect((await getFrom(app, '/metrics', '127.0.0.1', { 'x-forwarded-for': '192.0.2.1' })).status).toBe(404)
  const answer = await getFrom(app, '/metrics', '::1')
  expect(answer.status).toBe(200)
  expect(answer.headers.get('content-type')).toMatch(/^text\/plain; version=0\.0\.4/)
  const text = await answer.text()
  expect(text).toContain('gongni_refused_total{where="http",reason="not-found"}')
  for (const word of [plan, (await chair.me()).user.id, '王敏']) expect(text).not.toContain(word)
})
