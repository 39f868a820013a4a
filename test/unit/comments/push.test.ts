import { expect, test, vi } from 'vitest'
import { RecordStore } from '../../../client/sync/record/recordStore.ts'
import { ANCHOR, TestApp } from '../../harness/testApp.ts'
import { Device, eventsOf } from './device.ts'

/** A member's tab that has loaded one comment. */
async function setUp() {
  const { chair, member, plan } = await new TestApp().committee()
  const first = await chair.comment(plan, '一')
  const device = new Device(member)
  const tab = await device.open(plan)
  const shows = (text: string) => vi.waitUntil(() => tab.threadTexts().join() === text, 5_000)
  await shows('一')
  device.sent.length = 0
  const pushLast = async (change: object = {}) => {
    const events = await eventsOf(chair, plan)
    tab.notify(events.length, { ...events.at(-1), ...change })
  }
  const methods = () => device.sent.map((request) => request.split(' ')[0])
  return { chair, member, plan, first, tab, shows, pushLast, methods }
}

test('an own comment costs one POST, and a pushed event no request', async () => {
  const { chair, plan, tab, shows, pushLast, methods } = await setUp()
  const [thread] = tab.journal.threads.get()
  tab.journal.propose({ kind: 'comment', anchor: ANCHOR, text: '二' })
  await shows('一,二')
  await pushLast()
  await chair.comment(plan, '三')
  await pushLast()
  await shows('一,二,三')
  expect(methods()).toEqual(['POST'])
  expect(tab.journal.threads.get()[0]).toBe(thread)
})

test('[J1] a push after a gap, or with a wrong hash, is replaced by a fetch', async () => {
  const { chair, plan, shows, pushLast, methods } = await setUp()
  await chair.comment(plan, '二')
  await chair.comment(plan, '三')
  await pushLast()
  await shows('一,二,三')
  await chair.comment(plan, '四')
  await pushLast({ body: { kind: 'comment', anchor: ANCHOR, text: '假' } })
  await shows('一,二,三,四')
  expect(methods()).toEqual(['GET', 'GET'])
})

test('[J5] a pushed erasure reaches the local store, and a slower tab cannot undo it', async () => {
  const { chair, member, plan, first, tab, shows, pushLast } = await setUp()
  const original = await eventsOf(chair, plan)
  await chair.event(plan, { kind: 'erase', event: first })
  await pushLast()
  await shows('')
  await tab.journal.close()
  const store = new RecordStore((await member.me()).user.id, plan)
  await store.saveEvents(original, false)
  expect((await store.load()).events[0]).toMatchObject({ body: null, salt: null })
  await store.close()
})

test('submit applies an accepted event, and rejects a refused one without queueing it', async () => {
  const { first, tab, shows } = await setUp()
  const refused = tab.journal.submit({ kind: 'stage', stage: 'consultation' })
  await expect(refused).rejects.toMatchObject({ code: 'not-allowed' })
  expect(tab.journal.waiting.get()).toEqual([])
  await tab.journal.submit({ kind: 'reply', thread: first, text: '好' })
  await shows('一 > 好')
})
