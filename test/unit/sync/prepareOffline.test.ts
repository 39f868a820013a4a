import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Me } from '#shared/wire/api.ts'
import { prepareOffline } from '../../../client/features/status/prepareOffline.ts'
import { primePages } from '../../../client/sw/primePages.ts'

vi.mock(import('../../../client/sw/primePages.ts'), () => ({ primePages: vi.fn() }))
vi.mock(import('../../../client/sw/register.ts'), () => ({ offlineStartPossible: () => false }))
vi.mock(import('../../../client/lib/ourServer.ts'), () => ({ pageRelease: () => 'release' }))
vi.mock(import('../../../client/sync/plans/backgroundCopy.ts'), () => ({ copyCurrentPlans: async () => {} }))
vi.mock(import('../../../client/sync/storage/deviceIndex.ts'), () => ({ knownPlans: async () => [] }))

const ME = { user: { id: 'li' }, committee: { id: 'school' }, role: 'member' } as Me
const PAGE_MS = 200
/** The first run starts after a second, and primes twice. This is the middle of its second pass. */
const LAST_PASS_MS = 1_000 + 1.5 * PAGE_MS

const page = new EventTarget()
const primed = new Set<string>()
let isServerOn = true

function navigate(pathname: string): void {
  vi.stubGlobal('location', { pathname })
  page.dispatchEvent(new Event('pushState'))
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  vi.stubGlobal('location', { pathname: '/plan/a' })
  primed.clear()
  isServerOn = true
  vi.mocked(primePages)
    .mockReset()
    .mockImplementation(async (_links, pages) => {
      const isReached = isServerOn
      await new Promise((resolve) => setTimeout(resolve, PAGE_MS))
      if (!isReached) throw new Error('the server is unreachable')
      for (const address of pages) primed.add(address)
    })
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test.each([
  ['before a run', 500],
  ['late in a run', LAST_PASS_MS],
  ['after a run', 5_000],
])('[L5] a page that is opened %s is primed within seconds, and then priming rests', async (_when, ms) => {
  onTestFinished(prepareOffline(ME))
  await vi.advanceTimersByTimeAsync(ms)
  navigate('/plan/a/table')
  await vi.advanceTimersByTimeAsync(3_000)
  expect([...primed]).toContain('/plan/a/table')

  vi.mocked(primePages).mockClear()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(primePages).not.toHaveBeenCalled()
})

test('[L5] a network that returns during a failing run is used within seconds', async () => {
  isServerOn = false
  onTestFinished(prepareOffline(ME))
  await vi.advanceTimersByTimeAsync(LAST_PASS_MS)
  isServerOn = true
  page.dispatchEvent(new Event('online'))
  await vi.advanceTimersByTimeAsync(3_000)
  expect([...primed]).toEqual(['/plan/a'])
})

test('stopping cancels the run that a navigation asked for', async () => {
  const stop = prepareOffline(ME)
  await vi.advanceTimersByTimeAsync(LAST_PASS_MS)
  navigate('/plan/a/table')
  stop()
  await vi.advanceTimersByTimeAsync(600_000)
  expect([...primed]).toEqual(['/plan/a'])
})
