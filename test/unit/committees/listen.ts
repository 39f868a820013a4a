import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { getRequestListener } from '@hono/node-server'
import { onTestFinished } from 'vitest'
import type { TestApp } from '../../harness/testApp.ts'

/** Serves the app on a free port until the test ends, because large responses need a real socket. Returns its URL. */
export async function listen({ hono }: TestApp): Promise<string> {
  const listener = getRequestListener(hono.fetch, { overrideGlobalObjects: false })
  const server = createServer((request, response) => void listener(request, response)).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}
