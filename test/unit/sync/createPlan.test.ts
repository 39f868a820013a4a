import { IDBObjectStore } from 'fake-indexeddb'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Front } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { FROM_HEADER, type PlanRow } from '#shared/wire/api.ts'
import { createPlan } from '../../../client/sync/plans/createPlan.ts'
import { sendCreations } from '../../../client/sync/session/sendCreations.ts'
import { SessionManager } from '../../../client/sync/session/sessionManager.ts'
import { pendingCreations, knownPlans } from '../../../client/sync/storage/deviceIndex.ts'
import { CreatePlanBody } from '#shared/wire/routes/plans.ts'
import { freshDevice, ming } from './device.ts'

const front: Front = { title: '2026年计划', organisation: null, period: null, kind: null, numbering: [] }
const blocks = [{ id: BlockId.parse('b1'), kind: 'paragraph', text: '一段' } as const]

const read = Reflect.get(IDBObjectStore.prototype, 'get')

/** Never connects. */
const SilentSocket = class extends EventTarget {
  send = Boolean
  close = Boolean
} as unknown as typeof WebSocket

/** Fake server state: the first updates it logged, and how it treats the next request. */
let logged: Map<string, string>
let posts: number
let network: 'ok' | 'down' | 'answer lost' | 'forbidden' | 'fault' | 'hangs'
let from: string | null

const row = (id: CreatePlanBody['id']): PlanRow => ({
  id,
  title: null,
  period: { from: null, to: null, text: null },
  stage: 'draft',
  createdBy: ming.user.id,
  createdAt: 0,
  editedAt: 0,
  seq: 1,
})

beforeEach(async () => {
  freshDevice()
  logged = new Map()
  posts = 0
  network = 'ok'
  vi.stubGlobal('fetch', (_url: string, init: RequestInit) => {
    if (network === 'down') return Promise.reject(new TypeError('no network'))
    if (network === 'forbidden')
      return Promise.resolve(Response.json({ refusal: 'not-allowed' }, { status: 403 }))
    if (network === 'fault')
      return Promise.resolve(Response.json({ refusal: 'server-fault' }, { status: 500 }))
    posts += 1
    from = new Headers(init.headers).get(FROM_HEADER)
    if (network === 'hangs') return new Promise(() => undefined)
    const { id, first } = CreatePlanBody.parse(JSON.parse(typeof init.body === 'string' ? init.body : ''))
    const created = !logged.has(id)
    if (created) logged.set(id, first)
    else expect(logged.get(id)).toBe(first)
    if (network === 'answer lost') return Promise.reject(new TypeError('connection reset'))
    return Promise.resolve(Response.json({ plan: row(id), created }))
  })
  await sendCreations(ming)
  logged.clear()
  posts = 0
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('a plan created offline is listed with its period', async () => {
  network = 'down'
  const title = { id: BlockId.parse('b1'), kind: 'heading', level: 0, text: '工会2027年工作计划' } as const
  const { plan } = await createPlan(ming, { ...front, title: null }, [title])
  const known = (await knownPlans(ming.user.id)).find((one) => one.plan === plan)
  expect(known?.period?.from).toBe('2027-01')
})

test('a plan created offline does not take a section heading as its title', async () => {
  network = 'down'
  const heading = { id: BlockId.parse('b1'), kind: 'heading', level: 1, text: '工作目标' } as const
  const { plan } = await createPlan(ming, { ...front, title: null }, [heading])
  expect((await knownPlans(ming.user.id)).find((one) => one.plan === plan)?.title).toBeNull()
})

test('a plan created online is on the server when createPlan resolves', async () => {
  const { plan, onServer } = await createPlan(ming, front, blocks)
  expect(onServer).toBe(true)
  expect([...logged.keys()]).toEqual([plan])
  expect(await pendingCreations(ming.user.id)).toEqual([])
})

test('[L4] after a server fault the plan is kept locally and retried', async () => {
  network = 'fault'
  const { plan, onServer } = await createPlan(ming, front, blocks)
  expect(onServer).toBe(false)
  expect((await pendingCreations(ming.user.id)).map((one) => [one.plan, one.refused])).toEqual([[plan, null]])
  network = 'ok'
  await sendCreations(ming)
  expect([...logged.keys()]).toEqual([plan])
})

test('[L4] a plan created offline is listed locally and sent once back online', async () => {
  network = 'down'
  const { plan, onServer } = await createPlan(ming, front, blocks)
  expect(onServer).toBe(false)
  expect((await knownPlans(ming.user.id)).find((known) => known.plan === plan)?.title).toBe('2026年计划')
  network = 'ok'
  await sendCreations(ming)
  expect([...logged.keys()]).toEqual([plan])
  expect(await pendingCreations(ming.user.id)).toEqual([])
})

test('[L4] retries after a lost response, even from two tabs, send the same first update', async () => {
  network = 'answer lost'
  await createPlan(ming, front, blocks)
  expect(await pendingCreations(ming.user.id)).toHaveLength(1)
  network = 'ok'
  await Promise.all([sendCreations(ming), sendCreations(ming)])
  expect(posts).toBe(3)
  expect(logged.size).toBe(1)
  expect(await pendingCreations(ming.user.id)).toEqual([])
})

test('[L4] a plan that was created offline is sent on opening, also if the index cannot be read', async () => {
  network = 'down'
  const { plan } = await createPlan(ming, front, blocks)
  network = 'ok'
  const get = vi.spyOn(IDBObjectStore.prototype, 'get').mockImplementation(function (
    this: IDBObjectStore,
    key,
  ) {
    if (this.name === 'created') throw new DOMException('unreadable', 'NotReadableError')
    return read.call(this, key)
  })
  const manager = new SessionManager(ming, plan, { Socket: SilentSocket })
  onTestFinished(() => manager.close().then(() => get.mockRestore()))
  await expect.poll(() => [...logged.keys()]).toEqual([plan])
})

test('[L5] on a hanging network, creation returns with the plan stored locally', async () => {
  network = 'hangs'
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const creating = createPlan(ming, front, blocks)
  await vi.waitFor(() => expect(posts).toBe(1), 10_000)
  await vi.advanceTimersByTimeAsync(3_000)
  const { plan, onServer } = await creating
  expect(onServer).toBe(false)
  expect((await pendingCreations(ming.user.id)).map((one) => one.plan)).toContain(plan)
  vi.useRealTimers()
  network = 'ok'
  await sendCreations(ming)
})

test('[L2] the creation request names its author', async () => {
  await createPlan(ming, front, blocks)
  expect(from).toBe(ming.user.id)
})

test('a refused creation says why and leaves no trace', async () => {
  network = 'forbidden'
  const before = (await knownPlans(ming.user.id)).length
  await expect(createPlan(ming, front, blocks)).rejects.toMatchObject({ code: 'not-allowed' })
  expect(await pendingCreations(ming.user.id)).toEqual([])
  expect(await knownPlans(ming.user.id)).toHaveLength(before)
})
