import { createEncoder, toUint8Array, writeAny } from 'lib0/encoding'
import { expect } from 'vitest'
import type { NamedBytes } from '../../../server/features/recovery/readRecoveryFile.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { RecoveryAnswer, START_HEADER } from '#shared/wire/routes/recovery.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'

export async function upload(
  app: TestApp,
  token: string,
  files: NamedBytes[],
  chair?: UserId,
): Promise<Response> {
  const encoder = createEncoder()
  writeAny(encoder, { files, chair })
  const headers = { origin: app.url, [START_HEADER]: token }
  const env = { incoming: { socket: { remoteAddress: '192.0.2.1' } } }
  return app.hono.request(
    '/api/start/recovery',
    { method: 'POST', headers, body: toUint8Array(encoder) },
    env,
  )
}

/** Recovers on a new server, as the first-run page does, and checks the result as `verify-log` does. */
export async function recoveredFrom(files: NamedBytes[]) {
  const app = new TestApp(undefined, undefined, undefined, 'recovered')
  app.clock += 1_000
  const token = await app.store.startLinks.create(app.clock)
  const checked = RecoveryAnswer.parse(await (await upload(app, token, files)).json())
  if (checked.status !== 'checked') throw new Error(JSON.stringify(checked))
  const response = await upload(app, token, files, checked.report.chairs[0]?.id)
  expect(await response.json()).toMatchObject({ status: 'recovered' })
  expect(await app.store.verify()).not.toHaveProperty('corruption')
  const chair = new Visitor(app)
  chair.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? ''
  const losses = checked.report.losses.map(({ kind, count }) => `${kind} ${count}`)
  return { app, chair, losses, report: checked.report }
}
