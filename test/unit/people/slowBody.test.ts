import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { TestApp } from '../../harness/testApp.ts'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
})
afterEach(() => {
  vi.useRealTimers()
})

/**
 * Posts `parts` chunks of `bytes` each, one a second, then stalls. Returns the status, or 0 if still waiting.
 */
async function postSlowly(parts: number, bytes: number): Promise<number> {
  const app = new TestApp()
  const chair = await app.chair()
  let sent = 0
  const body = new ReadableStream({
    pull: async (stream) => {
      await new Promise((resolve) => setTimeout(resolve, sent < parts ? 1_000 : 36_000_000))
      sent += 1
      stream.enqueue(new Uint8Array(bytes).fill(0x20))
    },
  })
  const init = { method: 'POST', body, duplex: 'half', headers: { origin: app.url, cookie: chair.cookie } }
  const answer = Promise.resolve(app.hono.request(`${app.url}/api/invites`, init))
  let status = 0
  void answer.then((response) => (status = response.status))
  await vi.advanceTimersByTimeAsync(300_000)
  return status
}

test('[P7] a stalled or trickling request body gets 400; a slow but steady one is still read', async () => {
  expect(await postSlowly(0, 0)).toBe(400)
  expect(await postSlowly(10_000, 100)).toBe(400)
  expect(await postSlowly(10_000, 2_500)).toBe(0)
})
