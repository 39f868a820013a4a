import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { SyncRequests } from '../../../server/relay/sync/syncRequests.ts'
import { DownloadQuota } from '../../../server/ops/limits/downloadQuota.ts'
import { UserId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { textOver, writerState } from '../../harness/validation.ts'

/** One of a user's connections, with a count of the responses it got. */
function requester(letter: string, quota: DownloadQuota) {
  const state = writerState(letter, quota.forUser(UserId.parse(letter.repeat(22)), letter))
  const sendLarge = vi.spyOn(state.connection, 'sendLarge')
  return { state, answers: () => sendLarge.mock.calls.length }
}

test('[P7] sync requests are throttled per user across connections, without delaying other users', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => {
    vi.useRealTimers()
  })
  const doc = new Y.Doc()
  doc.getXmlFragment(BODY).insert(0, [paragraphOf('长'.repeat(300_000))])
  const text = textOver([Y.encodeStateAsUpdate(doc)])
  const quota = new DownloadQuota()
  const requests = new SyncRequests()
  const runBatch = (...requesters: ReturnType<typeof requester>[]): Promise<void> => {
    for (const { state } of requesters) requests.request(state, Uint8Array.of(0))
    requests.beginBatch()
    return requests.respond(text)
  }

  const flood = [requester('a', quota), requester('a', quota)]
  const answers = (): number => flood.reduce((sum, one) => sum + one.answers(), 0)
  for (let batches = 0; batches < 1_000; batches++) await runBatch(...flood)
  const atOnce = answers()
  expect(atOnce).toBeGreaterThan(16)
  expect(atOnce).toBeLessThan(500)
  const other = requester('b', quota)
  await runBatch(other)
  expect([other.answers(), answers()]).toEqual([1, atOnce])

  // Deferred requests are still pending.
  expect(requests.hasPending()).toBe(true)
  vi.advanceTimersByTime(1_000)
  await runBatch()
  expect(answers()).toBe(atOnce + 2)
  expect(requests.hasPending()).toBe(false)
})
