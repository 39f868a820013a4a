import { expect, test, vi } from 'vitest'
import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import { RawEvent } from '#shared/record/events.ts'
import { listThreads } from '#shared/record/threads.ts'
import { DEFAULT_LIMITS } from '../../../server/lib/limits.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { identify, post } from '../../harness/adoption.ts'
import { COSTLY_EVENTS, storeEvents } from '../../harness/costlyEvents.ts'
import { newId, TestApp, Visitor } from '../../harness/testApp.ts'

const LARGE = COSTLY_EVENTS.prose(600_000)
const SHORT = COSTLY_EVENTS.short()

/** One large event fits a person's share, and three that of a group. */
async function setUp() {
  const app = new TestApp()
  const limits = { ...DEFAULT_LIMITS, recordMibPerWriter: 2, recordMibPerPerson: 1, recordMibPerGroup: 2 }
  vi.spyOn(app.relay.diskQuota, 'limits', 'get').mockReturnValue(limits)
  const people = await app.committee()
  const { chair, plan } = people
  await post(chair, plan, { kind: 'stage', stage: 'consultation' })
  const { link } = (await chair.send('POST', `/plans/${plan}/consultation-link`)).as(
    z.object({ link: z.string() }),
  )
  const admit = async (name: string): Promise<Visitor> => {
    const guest = new Visitor(app)
    await guest.send('POST', '/join', { token: new URL(link).hash.slice(1), name })
    return guest
  }
  const store = async (by: Visitor, body: typeof LARGE, count: number): Promise<void> =>
    storeEvents(app.store, { plan, author: (await identify(by)).id }, body, count)
  return { app, ...people, admit, store }
}

test('[P7] a full share refuses only its owner, who can repeat a request and make room by erasing', async () => {
  const { plan, admit } = await setUp()
  const [guest, other] = [await admit('甲'), await admit('乙')]
  const id = EventId.parse(newId())
  expect((await guest.event(plan, LARGE, id)).said).toBe('201')
  expect((await guest.event(plan, LARGE)).said).toBe('413 share-full')
  expect((await guest.event(plan, LARGE, id)).said).toBe('200')
  expect((await other.event(plan, LARGE)).said).toBe('201')
  await post(guest, plan, { kind: 'erase', event: id })
  expect((await guest.event(plan, LARGE)).said).toBe('201')
})

test('[P7] guests have one share together, removed ones included, and it binds nobody else', async () => {
  const { chair, member, delegate, plan, admit, store } = await setUp()
  const [first, late] = [await admit('甲'), await admit('乙')]
  await store(first, LARGE, 4)
  expect((await chair.send('DELETE', `/members/${(await identify(first)).id}`)).said).toBe('200')
  expect((await late.event(plan, SHORT)).said).toBe('413 group-share-full')
  expect((await late.event(plan, { kind: 'consultation-read' })).said).toBe('201')
  for (const person of [member, delegate]) expect((await person.event(plan, SHORT)).said).toBe('201')
})

test('[P7] small events fill a share too, and a chair whose share is full can still move the plan on', async () => {
  const { chair, plan, store } = await setUp()
  await store(chair, SHORT, 2_000)
  expect((await chair.event(plan, SHORT)).said).toBe('413 share-full')
  expect((await chair.event(plan, { kind: 'stage', stage: 'draft' })).said).toBe('201')
})

test('[P7] the list of lost events has the same shares', async () => {
  const { chair, plan, admit } = await setUp()
  const guest = await admit('甲')
  await post(chair, plan, { kind: 'stage', stage: 'draft' })
  const author = (await identify(guest)).id
  const body = { kind: 'reply', thread: newId(), text: '好' }
  const offer = async (): Promise<string> => {
    const events = Array.from({ length: 100 }, () => ({ id: newId(), author, at: 1, body }))
    return (await guest.send('POST', `/plans/${plan}/lost-events`, { events })).said
  }
  for (let count = 0; count < 8; count++) expect(await offer()).toBe('200')
  expect(await offer()).toBe('413 share-full')
})

test('[P7] a record over every share is served whole, in full pages, and its state holds no suggestion', async () => {
  const { app, chair, plan, admit, store } = await setUp()
  const guest = await admit('甲')
  await store(guest, LARGE, 5)
  await store(guest, SHORT, 500)
  const stored = await app.store.journal.all(planScope(plan))
  for (const reader of [chair, guest]) {
    const page = async (after: number) =>
      (await reader.send('GET', `/plans/${plan}/events?after=${after}`)).as(RawEvent.array())
    expect([await page(0), await page(500)]).toEqual([stored.slice(0, 500), stored.slice(500)])
  }
  expect((await chair.send('GET', '/inbox')).said).toBe('200')
  const threads = listThreads((await readRecordState(app.store, plan)).threads)
  expect(threads.filter(({ patch }) => patch)).toHaveLength(5)
  expect(JSON.stringify(threads)).not.toContain('春游')
  expect(await app.store.journal.firstBroken(planScope(plan))).toBeNull()
})

test('an export still prints what a suggestion changes', async () => {
  const { app, chair, plan, admit } = await setUp()
  await post(await admit('甲'), plan, COSTLY_EVENTS.prose(200))
  const path = `/api/plans/${plan}/export/html?report=consultation`
  const answer = await app.hono.request(path, { headers: { cookie: chair.cookie } }, {})
  expect(await answer.text()).toContain('四月组织教职工')
})
