import { IDBFactory } from 'fake-indexeddb'
import { expect, onTestFinished, test, vi } from 'vitest'
import { EventId } from '#shared/plan/ids.ts'
import { newId } from '../../../client/lib/newId.ts'
import { type RecordDraft, RecordStore, type Waiting } from '../../../client/sync/record/recordStore.ts'
import { deleteDatabase } from '../../../client/sync/storage/idb.ts'
import { ANCHOR, TestApp } from '../../harness/testApp.ts'
import { Device, eventsOf, type Tab } from './device.ts'

const until = (condition: () => unknown, options = {}) =>
  vi.waitUntil(condition, { timeout: 10_000, ...options })

test('a notification fetches new events, which are then available offline', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const device = new Device(member)
  const tab = await device.open(plan)
  await chair.comment(plan, '请补充经费')
  tab.notify()
  await until(() => tab.threadTexts().join() === '请补充经费')
  expect(tab.journal.chain.get()).toBe('whole')
  await tab.journal.close()
  device.offline = true
  const again = await device.open(plan)
  again.connect(false)
  await until(() => again.threadTexts().join() === '请补充经费')
})

test('[J1] a notification during a fetch triggers another', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const device = new Device(member)
  const tab = await device.open(plan)
  await until(() => device.sent.length > 0)
  for (let steps = 0; steps < 40; steps++) {
    const before = device.sent.length
    // Respond immediately, so that the fetch ends after a fixed number of microtasks.
    device.answer = () => {
      device.answer = null
      void notifyAfter(tab, steps)
      return []
    }
    tab.notify()
    await until(() => device.sent.length >= before + 2, { interval: 5 })
  }
  await chair.comment(plan, '还在听')
  tab.notify()
  await until(() => tab.threadTexts().join() === '还在听')
})

/** Notifies the tab after `steps` microtasks. */
async function notifyAfter(tab: Tab, steps: number): Promise<void> {
  for (let step = 0; step < steps; step++) await Promise.resolve()
  tab.notify()
}

test('[J1] fetches every page of a long journal', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  await app.store.transaction(async () => {
    for (let count = 0; count < 501; count += 1)
      await app.store.journal.append(`plan:${plan}`, {
        id: `event${count}`.padEnd(22, 'a'),
        author: 'someone'.padEnd(22, 'a'),
        at: count,
        body: { kind: 'stage', stage: 'draft' },
      } as never)
  })
  await chair.comment(plan, '最后一条')
  const tab = await new Device(member).open(plan)
  await until(() => tab.threadTexts().join() === '最后一条')
})

test('[J5] erased text is removed from the local store, and the chain still verifies', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const device = new Device(member)
  const tab = await device.open(plan)
  const id = await chair.comment(plan, '说错的话')
  tab.notify()
  await until(() => tab.threadTexts().join() === '说错的话')
  await chair.event(plan, { kind: 'erase', event: id })
  tab.notify()
  await until(() => tab.threadTexts().length === 0)
  const store = new RecordStore((await member.me()).user.id, plan)
  await until(async () => (await store.load()).events[0]?.body === null)
  expect(JSON.stringify(await store.load())).not.toContain('说错的话')
  await store.close()
  expect(tab.journal.chain.get()).toBe('whole')
})

test('[J2] a tampered journal is displayed and flagged as broken', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  await chair.comment(plan, '原话')
  const device = new Device(member)
  device.tamper = (_path, answer) => JSON.parse(JSON.stringify(answer).replaceAll('原话', '假话')) as unknown
  const tab = await device.open(plan)
  await until(() => tab.journal.chain.get() === 'broken')
  await until(() => tab.threadTexts().join() === '假话')
})

test('[J1] a journal that no longer matches the local copy is refetched', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const device = new Device(member)
  await chair.comment(plan, '旧的第一条')
  const events = await eventsOf(chair, plan)
  const before = await device.open(plan)
  await until(() => before.threadTexts().length === 1)
  await before.journal.close()
  const store = new RecordStore((await member.me()).user.id, plan)
  await store.saveEvents([...events, ...events.map((event) => ({ ...event, seq: 2 }))], true)
  await store.close()
  await chair.comment(plan, '第二条')
  await chair.comment(plan, '第三条')
  const after = await device.open(plan)
  await until(() => after.threadTexts().join() === '旧的第一条,第二条,第三条')
  expect(after.journal.chain.get()).toBe('broken')
})

test('an unknown event kind is skipped but kept for chain verification', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  await chair.comment(plan, '看得懂')
  await app.store.transaction(() =>
    app.store.journal.append(`plan:${plan}`, {
      id: 'future'.padEnd(22, 'a'),
      author: 'someone'.padEnd(22, 'a'),
      at: 1,
      body: { kind: 'applause' },
    } as never),
  )
  const tab = await new Device(member).open(plan)
  await until(() => tab.threadTexts().join() === '看得懂')
  await chair.comment(plan, '也看得懂')
  tab.notify()
  await until(() => tab.threadTexts().join() === '看得懂,也看得懂')
  expect(tab.journal.chain.get()).toBe('whole')
})

test('a draft comment survives closing the tab, until it is cleared', async () => {
  const { member, plan } = await new TestApp().committee()
  const device = new Device(member)
  const before = await device.open(plan)
  before.journal.keepDraft({ key: 'new', text: '还没写完', anchor: null })
  await before.journal.close()
  const after = await device.open(plan)
  await until(() => after.journal.drafts.get().get('new')?.text === '还没写完')
  after.journal.keepDraft({ key: 'new', text: '', anchor: null })
  expect(after.journal.drafts.get().size).toBe(0)
})

const formDraft = (key: string, source?: EventId): RecordDraft => ({
  key,
  text: '没写完的填报',
  anchor: null,
  form: { label: '填报', state: { name: 'report', basis: 0, value: null, source } },
})

test('[L12] a tab stops offering a form’s words when another saves them, and keeps its own comment', async () => {
  const { member, plan } = await new TestApp().committee()
  const device = new Device(member)
  const first = await device.open(plan)
  first.journal.keepDraft(formDraft('form'))
  const { journal } = await device.open(plan)
  await until(() => journal.drafts.get().has('form'))
  journal.keepDraft({ key: 'new', text: '这一页写的', anchor: null })
  first.journal.keepDraft({ key: 'new', text: '那一页写的', anchor: null })
  first.journal.drafts.discard('form')
  await until(() => !journal.drafts.get().has('form'))
  expect(journal.drafts.get().get('new')?.text).toBe('这一页写的')
})

test('[J5] an erasure deletes the stored draft of a form that was changing the erased words', async () => {
  const { chair, member, plan } = await new TestApp().committee()
  const tab = await new Device(member).open(plan)
  const id = await chair.comment(plan, '说错的话')
  const store = new RecordStore((await member.me()).user.id, plan)
  await Promise.all([store.saveDraft(formDraft('correction', id)), store.saveDraft(formDraft('other'))])
  await chair.event(plan, { kind: 'erase', event: id })
  tab.notify()
  await expect.poll(async () => (await store.load()).drafts.map(({ key }) => key)).toEqual(['other'])
  await store.close()
})

const waitingComment = (text: string): Waiting => ({
  id: EventId.parse(newId()),
  body: { kind: 'comment', anchor: ANCHOR, text },
  refused: null,
  tried: false,
})

test('[J6] an event that is written again after the store was cleared replaces no other', async () => {
  const { member, plan } = await new TestApp().committee()
  vi.stubGlobal('indexedDB', new IDBFactory())
  onTestFinished(() => void vi.unstubAllGlobals())
  const store = new RecordStore((await member.me()).user.id, plan)
  await store.saveWaiting(waitingComment('清除之前写的'))
  const [earlier = expect.unreachable()] = (await store.load()).waiting
  await deleteDatabase(store.name)
  const later = waitingComment('清除之后写的')
  await store.saveWaiting(later)
  await store.saveWaiting(earlier)
  expect((await store.load()).waiting.map(({ id }) => id)).toEqual([later.id, earlier.id])
  await store.close()
})
