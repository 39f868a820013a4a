import { expect, onTestFinished, test, vi } from 'vitest'
import { createObservable } from '../../../client/lib/observable.ts'
import { openJournal } from '../../../client/sync/record/openJournal.ts'
import { ANCHOR, TestApp } from '../../harness/testApp.ts'
import { Device, eventsOf } from '../comments/device.ts'

test('a page and its progress share one journal, which polls only without a socket', async () => {
  const { member, plan } = await new TestApp().committee()
  const [device, me, page] = [new Device(member), await member.me(), new EventTarget()]
  vi.stubGlobal('document', Object.assign(page, { querySelector: () => null }))
  vi.stubGlobal('addEventListener', () => undefined)
  vi.stubGlobal('removeEventListener', () => undefined)
  const facts = createObservable({ connected: true, pendingPlaces: 0 })
  const session = openJournal(me, plan, { plan, facts, onRecord: () => () => undefined })
  const progress = openJournal(me, plan)
  onTestFinished(progress.close)
  const { journal } = progress
  expect(journal).toBe(session.journal)
  const requestsOfPoll = async (): Promise<number> => {
    await expect.poll(() => journal.isCurrent.get()).toBe(true)
    device.sent.length = 0
    page.dispatchEvent(new Event('visibilitychange'))
    await expect.poll(() => journal.isCurrent.get()).toBe(true)
    return device.sent.length
  }
  expect(await requestsOfPoll()).toBe(0)

  await session.close()
  expect(await requestsOfPoll()).toBe(1)
  journal.propose({ kind: 'comment', anchor: ANCHOR, text: '不用套接字' })
  await expect.poll(() => eventsOf(member, plan)).toHaveLength(1)
})
