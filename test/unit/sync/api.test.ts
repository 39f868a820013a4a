import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { call, callBinary } from '../../../client/api/call.ts'
import { NetworkError } from '../../../client/api/errors.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { textApi } from '#shared/wire/routes/text.ts'
import { ming } from './device.ts'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const BYTES = { headers: { 'content-type': 'application/octet-stream' } }
const after = (seconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, seconds * 1_000))

/** Stubs a server that responds after `seconds`, then streams `parts` bytes, `pause` seconds apart. */
function stubSlowServer(seconds: number, parts: number, pause: number): void {
  const answer = async (signal: AbortSignal): Promise<Response> => {
    await after(seconds)
    let sent = 0
    const body = new ReadableStream({
      start: (stream) => signal.addEventListener('abort', () => stream.error(signal.reason)),
      pull: async (stream) => {
        await after(pause)
        if (sent === parts) stream.close()
        else stream.enqueue(Uint8Array.of((sent += 1)))
      },
    })
    return new Response(body, BYTES)
  }
  vi.stubGlobal('fetch', (_url: string, { signal }: { signal: AbortSignal }) =>
    Promise.race([
      answer(signal),
      new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
    ]),
  )
}

/** The outcome of posting `bytes` bytes, after all timers have run. */
async function outcomeOfPost(bytes: number): Promise<Uint8Array | 'unreachable'> {
  const input = {
    params: { plan: PlanId.parse('p'.repeat(22)) },
    body: new Uint8Array(bytes),
    from: ming.user.id,
  }
  const outcome = callBinary(textApi.exchange, input).catch((cause: unknown) => {
    if (cause instanceof NetworkError) return 'unreachable' as const
    throw cause
  })
  await vi.advanceTimersByTimeAsync(3_600_000)
  return outcome
}

test('[W16] the request timeout is 15 seconds, extended for large uploads', async () => {
  stubSlowServer(900, 0, 0)
  expect(await outcomeOfPost(2_000_000)).toEqual(new Uint8Array())
  expect(await outcomeOfPost(1_000)).toBe('unreachable')
})

test('[W16] a response is read while data keeps arriving, and times out when it stalls', async () => {
  stubSlowServer(5, 30, 10)
  expect(await outcomeOfPost(10)).toHaveLength(30)
  stubSlowServer(5, 30, 20)
  expect(await outcomeOfPost(10)).toBe('unreachable')
})

test('a response that is not from our API is a network error', async () => {
  vi.stubGlobal('fetch', async () => new Response('<html>a proxy</html>'))
  await expect(call(sessionApi.me)).rejects.toThrow(NetworkError)
})
