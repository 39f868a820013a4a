import { Hono } from 'hono'
import { expect, test } from 'vitest'
import { makeLog } from '../../../server/lib/log/log.ts'
import { errorResponse } from '../../../server/http/routes/errors.ts'
import { logged } from '../../../server/http/routes/operators.ts'
import { quietOps } from '../../harness/ops.ts'
import { TestApp } from '../../harness/testApp.ts'

test('[P7] logged refusals are rate-limited, but metrics count them all', async () => {
  const app = new TestApp()
  const lines: string[] = []
  const log = makeLog('info', { write: (line) => lines.push(line) })
  const ops = { ...quietOps(app.store, app.folder, () => undefined), log }
  const hono = new Hono().use(...logged(ops, () => app.clock)).get('/', (c) => errorResponse(c, 'signed-out'))
  for (let nth = 0; nth < 200; nth++) await hono.request('/')
  expect(lines).toHaveLength(120)
  expect(await ops.metrics.registry.metrics()).toContain('reason="signed-out"} 200')
  app.clock += 60_000
  await hono.request('/')
  expect(lines).toHaveLength(121)
})
