import { expect, onTestFinished, test, vi } from 'vitest'
import { eventHooks } from '../../../server/features/plans/eventHooks.ts'
import { appendEvent } from '../../../server/features/plans/events.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { EventId } from '#shared/plan/ids.ts'
import { listThreads, threads } from '#shared/record/threads.ts'
import { ANCHOR, TestApp, newId } from '../../harness/testApp.ts'

const comment = (text: string) => ({ kind: 'comment', anchor: ANCHOR, text }) as const

async function setUp() {
  const app = new TestApp()
  const { store } = app
  const chair = await app.chair()
  const plan = await chair.plan()
  const me = await chair.me()
  const caller = { committee: me.committee.id, user: me.user.id, role: 'chair' } as const
  const relay = { broadcastEvent: vi.fn(), refresh: vi.fn(), diskQuota: app.relay.diskQuota }
  const list = async () => listThreads((await readRecordState(store, plan)).threads)
  return { store, chair, plan, relay, list, context: { store, relay, plugins: [], caller, plan, at: 1 } }
}

test('a rollback pushes nothing and leaves no cached state, even if another writer reuses its numbers', async () => {
  const { store, plan, relay, list, context } = await setUp()
  const failing = store.transaction(async () => {
    await appendEvent(context, { body: comment('回滚') })
    await appendEvent(context, { body: { kind: 'stage', stage: 'consultation' } })
    expect(await list()).toMatchObject([{ text: '回滚' }])
    throw new Error('disk full')
  })
  await expect(failing).rejects.toThrow('disk full')
  expect([relay.broadcastEvent.mock.calls, relay.refresh.mock.calls]).toEqual([[], []])

  const bypassCache = (text: string) =>
    store.journal.append(planScope(plan), {
      id: EventId.parse(newId()),
      author: context.caller.user,
      at: 2,
      body: comment(text),
    })
  await bypassCache('一')
  await bypassCache('二')
  const before = await list()
  expect(before).toMatchObject([{ text: '一' }, { text: '二' }])
  expect((await readRecordState(store, plan)).stage).toBe('draft')

  await bypassCache('三')
  const after = await list()
  expect(after.map(({ text }) => text)).toEqual(['一', '二', '三'])
  expect(after[0], 'earlier events are not reduced again').toBe(before[0])
})

test('a server-only kind is refused from a client and accepted from a hook', async () => {
  const { chair, plan, list } = await setUp()
  const original = eventHooks.reply ?? {}
  threads.kinds.resolve.serverOnly = true
  eventHooks.reply = {
    effect: async ({ thread }, { append }) => {
      await append({ kind: 'resolve', thread })
    },
  }
  onTestFinished(() => {
    delete threads.kinds.resolve.serverOnly
    eventHooks.reply = original
  })
  const thread = await chair.comment(plan, '意见')
  const posted = { id: newId(), body: { kind: 'resolve', thread }, byServer: true }
  expect((await chair.send('POST', `/plans/${plan}/events`, posted)).status).toBe(403)
  expect(await list()).toMatchObject([{ resolved: false }])
  await chair.event(plan, { kind: 'reply', thread, text: '已改' })
  expect(await list()).toMatchObject([{ resolved: true }])
})
