import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { updateFrameKind } from '../../client/sync/transport/gatedSocket.ts'
import type { PlanSession } from '../../client/sync/planSession.ts'
import { openPlanDatabase } from '../../client/sync/storage/rows.ts'
import { sendUnsynced } from '../../client/sync/plans/sendUnsynced.ts'
import { unsentWork } from '../../client/sync/holdings/holdings.ts'
import { LIVE_MS } from '#shared/wire/messages.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { startTestServer } from '../harness/testServer.ts'
import { newPlanId } from '../harness/relayProcess.ts'
import {
  converged,
  Device,
  isSaved,
  retype,
  stubBrowser,
  textOf,
  typeAfter,
  until,
} from '../harness/sessions.ts'

const { server, chair, member, delegate } = await startTestServer()
const third = await chair.bring('member', '赵老师')
afterAll(() => server.remove())

const TEXT = '新建工会组织20家，发展会员300人。\n举办女职工讲座，经费3000元。\n加强队伍建设。'

/** The chair (a) and a member (b) with one plan open. `shown` is every text that the chair was sent. */
async function setUp() {
  const [desk, laptop, phone] = [new Device(chair), new Device(member), new Device(third)]
  stubBrowser(desk, laptop, phone)
  const plan = await chair.createPlan(TEXT)
  const [a, b] = [await desk.open(plan), await laptop.open(plan)]
  await converged(a, b)
  const shown = new Set<string>()
  a.doc.on('update', (_update, _origin, _doc, { local }) => local || shown.add(textOf(a)))
  return { plan, desk, laptop, phone, a, b, shown }
}

/** One conflicting edit, one made twice, and one by b alone. */
const editOurs = (b: { doc: Y.Doc }): void => {
  retype(b, '3000', '5000')
  retype(b, '20', '30')
  typeAfter(b, '加强', '干部')
}
async function editTheirs(a: PlanSession): Promise<void> {
  retype(a, '20', '25')
  retype(a, '3000', '5000')
  await converged(a)
}
const MERGED = '新建工会组织25家，发展会员300人。\n举办女职工讲座，经费5000元。\n加强干部队伍建设。'

async function diverge() {
  const world = await setUp()
  world.laptop.cut()
  await until(() => !world.b.facts.get().connected)
  editOurs(world.b)
  await editTheirs(world.a)
  return world
}

/** Waits for `count` published conflicts, and returns the numbers in base, theirs and ours. */
async function conflictsOf({ conflicts }: PlanSession, count: number): Promise<string[]> {
  await until(() => conflicts.get().length === count && conflicts.get().every(({ at }) => at !== null))
  return conflicts
    .get()
    .map(({ base, theirs, ours }) => [base, theirs, ours].map((one) => /\d+/.exec(one)).join(' '))
}

async function expectMerged({ a, shown }: { a: PlanSession; shown: Set<string> }, ...tabs: PlanSession[]) {
  await until(() => shown.size > 0)
  expect(await converged(a, ...tabs)).toBe(MERGED)
  expect([...shown]).toEqual([MERGED])
  for (const one of [a, ...tabs]) expect(await conflictsOf(one, 1)).toEqual(['20 25 30'])
}

async function inConflict() {
  const world = await diverge()
  world.laptop.network = 'online'
  await expectMerged(world, world.b)
  const [conflict] = world.a.conflicts.get()
  if (conflict === undefined) throw new Error('no conflict')
  return { ...world, conflict }
}

const moveLastToTop = ({ doc, body }: PlanSession): void =>
  doc.transact(() => {
    const copy = body.get(2).clone()
    body.delete(2)
    body.insert(0, [copy])
  })

const isBacklog = (frame: Uint8Array): boolean => updateFrameKind(frame) === 'step2'

test('[L7] a conflict names its authors and marks the typed plan until a writer decides', async () => {
  const { plan, a, b, conflict } = await inConflict()
  const typed = async () =>
    TypedPlan.parse(await (await chair.request('GET', `/plans/${plan}/plan`)).json()).plan
  const { id, block, theirs, ours } = conflict
  expect(conflict).toMatchObject({ oursBy: member.me.user.id, theirsBy: [chair.me.user.id] })
  expect(b.mergeSummary.get()?.conflicts).toEqual([id])
  expect(a.mergeSummary.get()).toBeNull()
  expect((await typed()).conflicts).toMatchObject([{ id, block, current: theirs, other: ours }])

  for (const [person, body, refusal] of [
    [delegate, { kind: 'conflict-decided', event: id, choice: 'theirs' }, 'not-allowed'],
    [delegate, { kind: 'conflict-opened', conflict, theirsBy: [] }, 'not-allowed'],
    [member, { kind: 'conflict-decided', event: newPlanId(), choice: 'theirs' }, 'not-found'],
  ] as const) {
    const answer = await person.request('POST', `/plans/${plan}/events`, { id: newPlanId(), body })
    expect(await answer.json()).toMatchObject({ refusal })
  }

  await a.decideConflict(id, 'theirs')
  await conflictsOf(b, 0)
  expect(await converged(a, b)).toBe(MERGED)
  expect(await typed()).not.toHaveProperty('conflicts')
})

test.each(['ours', 'theirs'] as const)(
  '[L7] two members decide at once, ours and %s: one whole figure',
  async (choice) => {
    const { desk, laptop, a, b, conflict } = await inConflict()
    for (const device of [desk, laptop]) device.stall('up', 'down')
    await Promise.all([a.decideConflict(conflict.id, 'ours'), b.decideConflict(conflict.id, choice)])
    for (const device of [desk, laptop]) device.resume()
    expect(await converged(a, b)).toBe(MERGED.replace('25家', '30家'))
    expect([...a.conflicts.get(), ...b.conflicts.get()]).toEqual([])
  },
)

test('[L7] of three tabs, one merges', async () => {
  const world = await diverge()
  await world.b.close()
  world.laptop.network = 'online'
  await expectMerged(world, ...(await Promise.all([1, 2, 3].map(() => world.laptop.open(world.plan)))))
})

test('[L7][W16] a backlog is merged over HTTP, and so are edits made between two exchanges', async () => {
  const world = await diverge()
  const { a, b, laptop } = world
  laptop.network = 'http-only'
  await expectMerged(world, b)
  retype(b, '300人', '600人')
  retype(a, '300人', '600人')
  expect(await converged(a, b)).toBe(MERGED.replace('300人', '600人'))
})

test('[L7][L8] the home page merges, and the summary waits in the plan until it is dismissed', async () => {
  const world = await diverge()
  const { plan, b, laptop } = world
  await b.close()
  laptop.network = 'online'
  vi.stubGlobal('WebSocket', laptop.Socket)
  await sendUnsynced(member.me, [plan], new AbortController().signal)
  await expectMerged(world)
  expect(await unsentWork([member.me.user.id])).toEqual([])
  const reopened = await laptop.open(plan)
  expect(reopened.mergeSummary.get()?.conflicts).toHaveLength(1)
  reopened.dismissMergeSummary()
  await reopened.close()
  expect((await laptop.open(plan)).mergeSummary.get()).toBeNull()
})

test('[L7][P3] unsynced rows as the first release stored them are merged', async () => {
  const world = await setUp()
  const doc = new Y.Doc()
  const state = Y.encodeStateAsUpdate(world.a.doc)
  Y.applyUpdate(doc, state)
  const rows = [{ key: newPlanId(), update: state, pending: false, places: [] }]
  doc.on('update', (update) => rows.push({ key: newPlanId(), update, pending: true, places: [] }))
  editOurs({ doc })
  const db = openPlanDatabase(third.me.user.id, world.plan)
  await db.run('readwrite', 'rows', async (tx) => rows.map((row) => tx.objectStore('rows').put(row)))
  db.close()
  await editTheirs(world.a)
  await expectMerged(world, await world.phone.open(world.plan))
})

test.each(['before', 'after'])(
  '[L7] a page closed %s the relay receives its merge does not merge twice',
  async (when) => {
    const world = await diverge()
    const { plan, b, laptop, shown } = world
    laptop.stallAt = isBacklog
    laptop.network = 'socket-only'
    await until(() => laptop.hasStuck('up'))
    if (when === 'after') {
      laptop.resume()
      laptop.stall('down')
      await until(() => shown.size > 0)
    }
    laptop.cut()
    await b.close()
    laptop.network = 'online'
    await expectMerged(world, await laptop.open(plan))
  },
)

test('[L7] a merge whose transaction never commits is done again from the same base', async () => {
  const world = await diverge()
  const { plan, b, laptop } = world
  await until(() => b.facts.get().storedLocally)
  const { IDBObjectStore } = await import('fake-indexeddb')
  const failing = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (
    this: IDBObjectStore,
  ) {
    this.transaction.abort()
    throw new Error('power cut')
  })
  onTestFinished(() => failing.mockRestore())
  // The backlog waits for its conflict, which can be neither stored nor posted.
  laptop.network = 'socket-only'
  await until(() => b.conflicts.get().length > 0)
  laptop.cut()
  await b.close()
  failing.mockRestore()
  laptop.network = 'online'
  await expectMerged(world, await laptop.open(plan))
})

test('[L7] when two clients reconnect at once, the later one merges again', async () => {
  const { plan, laptop, phone, a, b, shown } = await setUp()
  const c = await phone.open(plan)
  for (const device of [laptop, phone]) device.cut()
  editOurs(b)
  typeAfter(c, '加强', '干部')
  retype(c, '20', '40')
  await editTheirs(a)
  for (const device of [laptop, phone]) {
    device.stallAt = isBacklog
    device.network = 'online'
  }
  await until(() => laptop.hasStuck('up') && phone.hasStuck('up'))
  for (const device of [laptop, phone]) device.resume()
  expect(await converged(a, b, c)).toBe(MERGED)
  expect([...shown]).toEqual([MERGED])
  expect((await conflictsOf(a, 2)).toSorted()).toEqual(['20 25 30', '20 25 40'])
})

/** Waits in real time, because the server process decides which edits count as live. */
async function outlastLiveTyping(): Promise<void> {
  const end = performance.now() + LIVE_MS + 1_000
  await until(() => performance.now() > end)
}

test('[L7] edits delayed by a stalled uplink are merged when it resumes', async () => {
  const world = await setUp()
  world.laptop.stall('up')
  editOurs(world.b)
  await outlastLiveTyping()
  await editTheirs(world.a)
  world.laptop.resume()
  await expectMerged(world, world.b)
})

test('[L7] edits made behind a stalled downlink are merged', async () => {
  const world = await setUp()
  world.laptop.stall('down')
  await editTheirs(world.a)
  await outlastLiveTyping()
  editOurs(world.b)
  world.laptop.resume()
  await expectMerged(world, world.b)
})

test.each([
  ['deletion', ''],
  ['replacement', '4'],
])('[L7] a lost acknowledgement of a %s is no conflict with oneself', async (_name, typed) => {
  const { laptop, a, b } = await setUp()
  laptop.stall('down')
  retype(b, '20', typed)
  await until(() => textOf(a) === textOf(b))
  laptop.cut()
  typeAfter(b, `组织${typed}`, '5')
  if (typed !== '') typeAfter(a, '加强', '干部')
  laptop.network = 'online'
  expect(await converged(a, b)).toContain(`组织${typed}5家`)
  expect(b.conflicts.get()).toEqual([])
})

test('[L7] two people typing live at one spot are not interrupted', async () => {
  const { a, b } = await setUp()
  for (let round = 0; round < 10; round++) {
    typeAfter(a, '加强', '甲')
    typeAfter(b, '加强', '乙')
    await until(() => isSaved(a))
  }
  const text = await converged(a, b)
  expect([text.match(/甲/g)?.length, text.match(/乙/g)?.length]).toEqual([10, 10])
  expect([a.mergeSummary.get(), b.mergeSummary.get()]).toEqual([null, null])
})

/** Both edit while online, and a's edit reaches the relay just before b's. */
async function crossLive(first: (a: PlanSession) => void, second: (b: PlanSession) => void) {
  const { laptop, a, b } = await setUp()
  laptop.stall('up')
  second(b)
  first(a)
  await converged(a)
  laptop.resume()
  return { a, b, text: await converged(a, b) }
}

test('[L7] one figure replaced live by two people stays whole and is a conflict', async () => {
  const { a, text } = await crossLive(
    (one) => retype(one, '20', '25'),
    (other) => retype(other, '20', '30'),
  )
  expect(text).toBe(TEXT.replace('20', '25'))
  expect(await conflictsOf(a, 1)).toEqual(['20 25 30'])
})

const addZero = (session: PlanSession): void => typeAfter(session, '组织20', '0')
const addWord = (session: PlanSession): void => typeAfter(session, '新建', '基层')

test.each([
  ['the same digit', addZero, addZero, '新建工会组织200家'],
  ['later typing', addZero, addWord, '新建基层工会组织200家'],
  ['earlier typing', addWord, addZero, '新建基层工会组织200家'],
])('[L7] a digit added live merges with %s and interrupts nobody', async (_, first, second, clause) => {
  const { a, b, text } = await crossLive(first, second)
  expect(text).toBe(TEXT.replace('新建工会组织20家', clause))
  expect([a.mergeSummary.get(), b.mergeSummary.get()]).toEqual([null, null])
})

test('[L7] a colleague who never stops typing does not starve a backlog', async () => {
  const { laptop, a, b } = await diverge()
  let attempts = 0
  laptop.network = 'online'
  for (; attempts < 10; attempts++) {
    laptop.stallAt = isBacklog
    await until(() => laptop.hasStuck('up') || isSaved(b))
    if (isSaved(b)) break
    typeAfter(a, '举办', '甲')
    await converged(a)
    laptop.resume()
  }
  expect(attempts).toBeLessThan(10)
  expect(await converged(a, b)).toBe(MERGED.replace('举办', `举办${'甲'.repeat(attempts)}`))
  expect(await conflictsOf(a, 1)).toEqual(['20 25 30'])
})

test('[L7] a backlog that moves a block waits while a colleague keeps typing in it', async () => {
  const { laptop, a, b } = await setUp()
  laptop.cut()
  moveLastToTop(b)
  laptop.network = 'online'
  for (let attempt = 0; attempt < 6; attempt++) {
    laptop.stallAt = isBacklog
    await until(() => laptop.hasStuck('up') || isSaved(b))
    typeAfter(a, '加强', '甲')
    await converged(a)
    laptop.resume()
  }
  expect(await converged(a, b)).toMatch(/^加强甲{6}队伍建设。/)
})

/** b's backlog is overtaken three times by a's typing in another block, and a fourth time by `lastEdit`. */
async function overtakeBacklog(backlog: (b: PlanSession) => void, lastEdit: (a: PlanSession) => void) {
  const world = await setUp()
  const { laptop, a, b } = world
  laptop.cut()
  backlog(b)
  laptop.network = 'online'
  for (let attempt = 0; attempt < 4; attempt++) {
    laptop.stallAt = isBacklog
    await until(() => laptop.hasStuck('up'))
    if (attempt < 3) typeAfter(a, '举办', '甲')
    else lastEdit(a)
    await converged(a)
    laptop.resume()
  }
  return world
}

test.each<[string, (a: PlanSession) => void]>([
  ['加强干部队伍建设。', (a) => typeAfter(a, '加强', '干部')],
  ['加强队伍建设。另行通知。', (a) => typeAfter(a, '建设。', '另行通知。')],
  ['加强建设。', (a) => retype(a, '队伍', '')],
])('[L7] an overtaken backlog keeps a last-moment edit of the block it moves: %s', async (line, edit) => {
  const { a, b } = await overtakeBacklog(moveLastToTop, edit)
  expect(await converged(a, b)).toBe(
    `${line}\n新建工会组织20家，发展会员300人。\n举办甲甲甲女职工讲座，经费3000元。`,
  )
})

test('[L7] an overtaken backlog that deletes a block conflicts with last-moment typing in it', async () => {
  const { a, b } = await overtakeBacklog(
    ({ body }) => body.delete(2),
    (typist) => typeAfter(typist, '加强', '干部'),
  )
  expect(await converged(a, b)).toContain('加强干部队伍建设。')
  await conflictsOf(a, 1)
})

test('[L7] an overtaken backlog that moves a block does not wait for typing elsewhere', async () => {
  const { laptop, a, b } = await overtakeBacklog(moveLastToTop, (typist) => typeAfter(typist, '举办', '甲'))
  // A fifth attempt would never arrive.
  laptop.stallAt = isBacklog
  expect(await converged(a, b)).toMatch(/^加强队伍建设。.*举办甲{4}女/s)
})

test.each(['typist', 'mover'])(
  '[L7] live typing follows a block that is moved at that moment (%s first)',
  async (first) => {
    const { desk, laptop, a, b } = await setUp()
    const late = first === 'typist' ? desk : laptop
    late.stall('up')
    typeAfter(b, '加强', '干部')
    moveLastToTop(a)
    await converged(first === 'typist' ? b : a)
    late.resume()
    expect(await converged(a, b)).toBe(
      '加强干部队伍建设。\n新建工会组织20家，发展会员300人。\n举办女职工讲座，经费3000元。',
    )
    expect([...a.conflicts.get(), ...b.conflicts.get()]).toEqual([])
  },
)
