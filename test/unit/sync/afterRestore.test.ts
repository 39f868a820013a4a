import { beforeEach, expect, test } from 'vitest'
import { discardNewer, listNewer, uploadAgain } from '../../../client/sync/plans/afterRestore.ts'
import { fileCache } from '../../../client/sync/files/fileCache.ts'
import { forgetErased } from '../../../client/sync/record/forgetErased.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { EventId, PlanId } from '#shared/plan/ids.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { listThreads } from '#shared/record/threads.ts'
import { erasureApi } from '#shared/wire/routes/erasure.ts'
import { lostApi } from '#shared/wire/routes/lost.ts'
import { adopt, openBallot, post } from '../../harness/adoption.ts'
import { PDF } from '../../harness/images.ts'
import { reported, workKeys, YEAR_PLAN } from '../../harness/progress.ts'
import { fileOf, holdings } from '../../harness/recovery.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { retype, typeAfter } from '../../harness/sessions.ts'
import { SyncDevice } from '../../harness/syncDevices.ts'
import { ANCHOR, newId, TestApp, Visitor } from '../../harness/testApp.ts'
import { guestOf } from '../people/guests.ts'
import { recoveredFrom } from '../recovery/firstRun.ts'
import { freshDevice, type, words } from './device.ts'

beforeEach(() => freshDevice())

const deviceOf = async (visitor: Visitor): Promise<SyncDevice> =>
  new SyncDevice(await visitor.me(), visitor.cookie)
const on = (app: TestApp, { cookie }: Visitor): Visitor => Object.assign(new Visitor(app), { cookie })
const recordOf = async (app: TestApp, plan: PlanId): Promise<string> =>
  JSON.stringify(await app.store.journal.all(planScope(plan)))
const threadsOf = async (app: TestApp, plan: PlanId): Promise<string[]> =>
  listThreads((await readRecordState(app.store, plan)).threads).map((thread) =>
    [thread, ...thread.replies].map(({ text }) => text).join(' > '),
  )
const chairsList = async (app: TestApp, chair: Visitor) =>
  (await on(app, chair).send('GET', '/lost-events')).as(lostApi.list.response).flatMap(({ events }) => events)
const keptBy = async ({ me }: SyncDevice): Promise<string[]> =>
  (await listNewer(me.user.id)).flatMap(({ events }) => events.map(({ body }) => body.kind))

const offer = (app: TestApp, visitor: Visitor, plan: PlanId, ...events: object[]) =>
  on(app, visitor).send('POST', `/plans/${plan}/lost-events`, { events })

async function setUp() {
  const app = new TestApp()
  const people = await app.committee()
  const [writer, witness] = [await deviceOf(people.member), await deviceOf(people.delegate)]
  return { app, ...people, writer, witness }
}

test('[J13] comments, edits and replies come back from their authors, in any order, and stay internal', async () => {
  const { app, chair, member, delegate, plan, writer, witness } = await setUp()
  const backup = app.snapshot()
  const thread = await member.comment(plan, '经费')
  await post(member, plan, { kind: 'comment-edited', event: thread, text: '经费不够' })
  await post(delegate, plan, { kind: 'reply', thread, text: '同意' })
  await post(member, plan, { kind: 'comment', anchor: ANCHOR, text: '内部的话', internal: true })
  for (const device of [writer, witness]) await device.open(app, plan)

  const restored = app.restored(backup)
  await witness.visit(restored)
  // The comment's first wording was never for the witness.
  expect(await keptBy(witness)).toEqual(['comment-edited', 'reply'])
  expect(await threadsOf(restored, plan)).toEqual([])
  await writer.open(restored, plan)
  await witness.visit(restored)
  expect(await threadsOf(restored, plan)).toEqual(['经费不够 > 同意', '内部的话'])
  expect(
    JSON.stringify((await on(restored, delegate).send('GET', `/plans/${plan}/events`)).body),
  ).not.toContain('内部')
  await writer.visit(restored)
  expect([await keptBy(writer), await keptBy(witness), await chairsList(restored, chair)]).toEqual([
    [],
    [],
    [],
  ])
})

test('[J13] votes and an adoption are kept and listed for the chair, and never replayed', async () => {
  const { app, chair, member, plan, writer } = await setUp()
  const backup = app.snapshot()
  const { round, fingerprint } = await openBallot(chair, plan, [member])
  const voter = writer.me.user.id
  await post(member, plan, { kind: 'vote-cast', round, fingerprint, voter, choice: 'yes', replaces: null })
  await post(chair, plan, {
    kind: 'round-closed',
    round,
    fingerprint,
    outcome: 'adopted',
    date: '2026-01-08',
  })
  await writer.open(app, plan)

  const restored = app.restored(backup)
  await writer.open(restored, plan)
  expect(await recordOf(restored, plan)).toBe('[]')
  expect(await keptBy(writer)).toEqual(['round-opened', 'vote-cast', 'round-closed'])
  const list = await chairsList(restored, chair)
  expect(list).toMatchObject([
    { author: '王敏', heldBy: '李文' },
    { voter: '李文', facts: { choice: 'yes' } },
    { facts: { outcome: 'adopted' } },
  ])
  await on(restored, chair).send('POST', `/plans/${plan}/lost-events/review`, {
    events: list.map(({ id }) => id),
  })
  await writer.open(restored, plan)
  expect(await chairsList(restored, chair)).toEqual([])
  for (const newer of await listNewer(voter)) await discardNewer(voter, newer)
  expect(await keptBy(writer)).toEqual([])
})

test.each(['after', 'before'])(
  '[J13][J5] what the chair erased stays erased if she connects %s the author',
  async (order) => {
    const { app, chair, member, reader, plan, writer } = await setUp()
    const witness = await deviceOf(chair)
    const backup = app.snapshot()
    const event = await member.comment(plan, '电话号码')
    const bystander = await deviceOf(reader)
    for (const device of [writer, bystander]) await device.open(app, plan)
    await post(chair, plan, { kind: 'erase', event })
    await witness.open(app, plan)

    const restored = app.restored(backup)
    for (const device of order === 'after' ? [bystander, writer, witness] : [bystander, witness, writer])
      await device.visit(restored)
    expect(await recordOf(restored, plan)).not.toContain('电话号码')
    bystander.connect(restored)
    await forgetErased(
      bystander.me.user.id,
      (await on(restored, reader).send('GET', '/erasures')).as(erasureApi.notices.response),
    )
    for (const device of [writer, witness, bystander]) expect(await keptBy(device)).toEqual([])
    expect(await chairsList(restored, chair)).toEqual([])
    expect(await restored.store.journal.firstBroken(planScope(plan))).toBeNull()
  },
)

test.each(['member', 'delegate', 'reader'] as const)(
  '[J13][J8] a %s’s word does not erase a comment that was sent again: the chair is asked',
  async (role) => {
    const { app, chair, member, plan, writer, ...others } = await setUp()
    const witness = await deviceOf(role === 'member' ? await app.join(chair, role, '赵老师') : others[role])
    const backup = app.snapshot()
    const event = await member.comment(plan, '电话号码')
    await writer.open(app, plan)
    await post(chair, plan, { kind: 'erase', event })
    await witness.open(app, plan)

    const restored = app.restored(backup)
    for (const device of [writer, witness, writer, witness]) await device.visit(restored)
    expect([await threadsOf(restored, plan), await keptBy(witness)]).toEqual([['电话号码'], ['erase']])
    const list = await chairsList(restored, chair)
    expect(list).toMatchObject([{ heldBy: witness.me.user.name, erasure: { content: ['电话号码'] } }])
    for (const { id, erasure } of list) if (erasure) await on(restored, chair).event(plan, erasure.body, id)
    await witness.visit(restored)
    expect(await recordOf(restored, plan)).not.toContain('电话号码')
    expect([await keptBy(witness), await chairsList(restored, chair)]).toEqual([[], []])
  },
)

test('[J13][J8] a witness’s word does not erase what the backup has: the chair is asked, and its author is not', async () => {
  const { app, chair, member, plan, writer, witness } = await setUp()
  const event = await member.comment(plan, '电话号码')
  const backup = app.snapshot()
  await post(member, plan, { kind: 'erase', event })
  for (const device of [writer, witness]) await device.open(app, plan)

  const restored = app.restored(backup)
  await witness.visit(restored)
  expect(await keptBy(witness)).toEqual(['erase'])
  expect(await chairsList(restored, chair)).toMatchObject([{ erasure: { content: ['电话号码'] } }])
  await writer.visit(restored)
  expect(await recordOf(restored, plan)).not.toContain('电话号码')
  expect(await chairsList(restored, chair)).toEqual([])
})

test.each(['author', 'chair'])(
  '[J13] a report returns with its file, less what was erased, if the %s is first',
  async (first) => {
    const { app, chair, member, writer } = await setUp()
    const witness = await deviceOf(chair)
    const plan = await chair.plan(YEAR_PLAN)
    await adopt(chair, plan)
    const backup = app.snapshot()
    const [work] = workKeys((await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline), '健步走')
    const [kept, erased] = [prepareFile(PDF), prepareFile(Buffer.concat([PDF, PDF]))]
    for (const file of [kept, erased]) await fileCache(writer.me.user.id).put(file.hash, file)
    const files = [kept, erased].map(({ hash, type, bytes }) => ({
      hash,
      type,
      size: bytes.length,
      name: '签到.pdf',
    }))
    const report = await post(
      member,
      plan,
      reported({ date: '2026-01-08', work, status: 'cancelled', note: '病历', files }),
    )
    await writer.open(app, plan)
    await post(chair, plan, {
      kind: 'content-erased',
      item: report.id,
      fields: ['content.note'],
      files: [erased.hash],
    })
    await witness.open(app, plan)

    const restored = app.restored(backup)
    for (const device of first === 'author' ? [writer, witness] : [witness, writer])
      await device.visit(restored)
    expect((await readRecordState(restored.store, plan)).progress.reports.get(report.id)?.status).toBe(
      'cancelled',
    )
    expect(await recordOf(restored, plan)).not.toContain('病历')
    expect([...(await restored.store.files.hashesOf(plan))]).toEqual([kept.hash])
  },
)

async function trackedYear() {
  const made = await setUp()
  const plan = await made.chair.plan(YEAR_PLAN)
  await adopt(made.chair, plan)
  const baseline = (await made.chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline)
  const goal = baseline.goals[0]?.key ?? ''
  const figures = async (app: TestApp) => {
    const { goals, rows } = rollUp(baseline, (await readRecordState(app.store, plan)).progress, [])
    const added = rows.filter(({ kind }) => kind === 'added').map(({ title, spent }) => [title, spent])
    return { actual: goals.find(({ key }) => key === goal)?.actual, added }
  }
  return { ...made, plan, goal, figures, backup: made.app.snapshot() }
}

const date = '2026-01-08'

test.each(['member', 'chair'] as const)(
  '[J13] reports return with the row and the way of counting that the %s gave them',
  async (role) => {
    const { app, plan, goal, figures, backup, writer, witness, ...people } = await trackedYear()
    const { chair, member, [role]: keeper } = people
    await post(keeper, plan, { kind: 'goal-counted', row: goal, counting: 'latest' })
    const row = { title: '慰问退休教师', section: null, span: null, unplanned: true }
    const { id: work } = await post(keeper, plan, { kind: 'row-added', ...row })
    for (const content of [
      { goal, value: 12 },
      { goal, value: 20 },
      { work, spent: 800 },
    ])
      await post(member, plan, reported({ date, ...content }))
    const desk = await deviceOf(chair)
    for (const device of [writer, witness, desk]) await device.open(app, plan)

    const restored = app.restored(backup)
    await witness.visit(restored)
    expect((await chairsList(restored, chair)).map(({ facts }) => facts)).toEqual([
      { rows: [goal], counting: 'latest' },
      {},
      { rows: [goal], date, value: 12 },
      { rows: [goal], date, value: 20 },
      { rows: [work], date, spent: 800 },
    ])
    await writer.visit(restored)
    expect(await figures(restored)).toEqual({ actual: 20, added: [['慰问退休教师', 800]] })
    for (const device of [desk, witness]) await device.visit(restored)
    expect([await keptBy(desk), await keptBy(witness), await chairsList(restored, chair)]).toEqual([
      [],
      [],
      [],
    ])
  },
)

test('[J13] a day’s latest figure stays the latest, whichever author reconnects first', async () => {
  const { app, chair, member, plan, goal, figures, backup, writer } = await trackedYear()
  const desk = await deviceOf(chair)
  await post(member, plan, { kind: 'goal-counted', row: goal, counting: 'latest' })
  await post(member, plan, reported({ date, goal, value: 12 }))
  app.clock += 1_000
  await post(chair, plan, reported({ date, goal, value: 20 }))
  for (const device of [writer, desk]) await device.open(app, plan)
  const restored = app.restored(backup)
  for (const device of [desk, writer]) await device.visit(restored)
  expect((await readRecordState(restored.store, plan)).progress.reports.size).toBe(2)
  expect((await figures(restored)).actual).toBe(20)
})

test('[J13] an old change to the tracking list does not replace one made after the restore', async () => {
  const { app, chair, member, plan, goal, backup, writer } = await trackedYear()
  await post(member, plan, { kind: 'goal-counted', row: goal, counting: 'latest' })
  await writer.open(app, plan)
  const restored = app.restored(backup)
  restored.clock += 1_000
  await post(on(restored, chair), plan, { kind: 'goal-counted', row: goal, counting: 'rating' })
  await writer.visit(restored)
  expect((await readRecordState(restored.store, plan)).progress.changes.get(goal)?.counting).toBe('rating')
  expect(await keptBy(writer)).toEqual(['goal-counted'])
})

test('[J13] an old edit does not replace a later one, and nobody sends another’s comment', async () => {
  const { app, member, delegate, plan, writer } = await setUp()
  const event = await member.comment(plan, '第一稿')
  const backup = app.snapshot()
  await post(member, plan, { kind: 'comment-edited', event, text: '第二稿' })
  await writer.open(app, plan)

  const restored = app.restored(backup)
  restored.clock += 1_000
  await post(on(restored, member), plan, { kind: 'comment-edited', event, text: '第三稿' })
  await writer.visit(restored)
  const forged = {
    id: newId(),
    author: writer.me.user.id,
    at: 1,
    body: { kind: 'comment', anchor: ANCHOR, text: '冒名' },
  }
  await on(restored, delegate).send('POST', `/plans/${plan}/lost-events`, { events: [forged] })
  expect([await threadsOf(restored, plan), await keptBy(writer)]).toEqual([['第三稿'], ['comment-edited']])
})

test('[J13] a plan that the server lacks is kept and can be uploaded again, unlike a deleted one', async () => {
  const { app, chair, member, plan: deleted, writer } = await setUp()
  await writer.open(app, deleted)
  await chair.send('DELETE', `/plans/${deleted}`)
  expect(await writer.visit(app)).toEqual([])
  const backup = app.snapshot()
  const plan = await chair.plan('正文')
  await member.comment(plan, '意见')
  await writer.open(app, plan, ({ doc }) => type(doc, '续写'))

  const restored = app.restored(backup)
  expect(await writer.visit(restored)).toMatchObject([{ id: plan, absence: 'missing' }])
  await uploadAgain(writer.me, plan)
  expect(await restored.store.texts.read(plan, undefined, words)).toBe('正文续写')
  expect([await threadsOf(restored, plan), await listNewer(writer.me.user.id)]).toEqual([['意见'], []])
})

test('[J13] a comment of which a recovered record has only the stamp comes back, and no other words do', async () => {
  const { app, member, delegate, plan, writer } = await setUp()
  const { id, body, salt } = await post(member, plan, {
    kind: 'comment',
    anchor: ANCHOR,
    text: '内部的话',
    internal: true,
  })
  const reply = await post(member, plan, { kind: 'reply', thread: id, text: '内部的回复' })
  const backup = app.snapshot()
  await member.comment(plan, '后来的话')
  await writer.open(app, plan)

  const recovered = app.restored(backup)
  for (const event of [id, reply.id]) await recovered.store.journal.erase(planScope(plan), event)
  const forged = { id, author: reply.author, at: 1, salt, body: { ...body, text: '冒名' } }
  await offer(recovered, delegate, plan, forged, reply)
  expect(await recordOf(recovered, plan)).not.toMatch(/冒名|内部/u)
  await writer.open(recovered, plan, async ({ journal }) => {
    await expect.poll(() => journal.threads.get()[0]?.text).toBe('内部的话')
  })
  expect([await threadsOf(recovered, plan), await keptBy(writer)]).toEqual([
    ['内部的话 > 内部的回复', '后来的话'],
    [],
  ])
  expect(await recovered.store.journal.firstBroken(planScope(plan))).toBeNull()
  expect(
    JSON.stringify((await on(recovered, delegate).send('GET', `/plans/${plan}/events`)).body),
  ).not.toContain('内部')
})

const FILE = prepareFile(PDF).hash
const erasuresOf = (event: EventId, author: string): object[] => [
  { id: newId(), author, at: 1, body: { kind: 'erase', event } },
  {
    id: newId(),
    author,
    at: 9e12,
    body: { kind: 'content-erased', item: event, fields: ['text'], files: [FILE] },
  },
]

test.each([
  ['offers its erasure', ['经费不够 > 补充'], [], ['erase']],
  ['posts under its id', ['占位'], ['comment', 'reply'], ['comment', 'reply']],
  ['posts under its id and erases that', [], ['comment', 'reply'], ['comment', 'reply']],
])('[J13] a lost comment survives a guest who %s', async (act, threads, kept, listed) => {
  const { app, chair, member, plan, writer } = await setUp()
  const guest = await guestOf(chair, plan)
  const backup = app.snapshot()
  const event = await member.comment(plan, '经费不够')
  await post(member, plan, { kind: 'reply', thread: event, text: '补充' })
  await writer.open(app, plan)

  const restored = app.restored(backup)
  if (act.startsWith('offers')) await offer(restored, guest, plan, ...erasuresOf(event, writer.me.user.id))
  else await on(restored, guest).event(plan, { kind: 'comment', anchor: ANCHOR, text: '占位' }, event)
  if (act.endsWith('that')) await post(on(restored, guest), plan, { kind: 'erase', event })
  await writer.visit(restored)
  expect([await threadsOf(restored, plan), await keptBy(writer)]).toEqual([threads, kept])
  expect((await chairsList(restored, chair)).map(({ kind }) => kind)).toEqual(listed)
  expect(JSON.stringify((await on(restored, member).send('GET', '/erasures')).body)).not.toContain(FILE)
})

test('[J13] without a restore, the server records no event that one member reports for another', async () => {
  const { app, chair, member, plan, writer } = await setUp()
  const guest = await guestOf(chair, plan)
  const voter = writer.me.user.id
  const ballot = { round: newId(), fingerprint: FILE, voter, choice: 'no', replaces: null }
  const vote = { id: newId(), author: voter, at: 1, body: { kind: 'vote-cast', ...ballot } }
  const own = erasuresOf(await member.comment(plan, '意见'), (await guest.me()).user.id)
  expect((await offer(app, guest, plan, vote, ...own)).said).toBe('403 not-allowed')
  expect(await chairsList(app, chair)).toEqual([])
  expect((await member.send('GET', '/erasures')).body).toMatchObject({ plans: [] })
})

test('[O3][J13] after a restore, unsynced work is merged, and only what the server lacks is offered', async () => {
  const { app, chair, writer } = await setUp()
  const plan = await chair.plan('走访困难职工。\n举办技能培训。\n组织春季健步走。')
  const colleague = await deviceOf(chair)
  const backup = app.snapshot()
  await writer.open(app, plan, ({ doc }) => type(doc, '每季度一次。'))
  await writer.openOffline(plan, ({ doc }) => type(doc, '发放奖品。', 2))

  const restored = app.restored(backup)
  await colleague.open(restored, plan, ({ doc }) => type(doc, '共四场。', 1))
  const stored = (): Promise<string[]> =>
    restored.store.texts.read(plan, undefined, (doc) => [0, 1, 2].map((index) => words(doc, index)))
  await writer.open(restored, plan, async ({ setAsideEdits, applySetAside }) => {
    await expect
      .poll(stored)
      .toEqual(['走访困难职工。', '举办技能培训。共四场。', '组织春季健步走。发放奖品。'])
    const offered = () =>
      setAsideEdits.get().flatMap(({ id, edits }) => edits.map((edit) => ({ ...edit, id })))
    await expect.poll(() => offered().map(({ ours }) => ours)).toEqual(['走访困难职工。每季度一次。'])
    for (const { id, key } of offered()) expect(await applySetAside(id, key)).toBe('applied')
  })
  expect(await stored()).toEqual([
    '走访困难职工。每季度一次。',
    '举办技能培训。共四场。',
    '组织春季健步走。发放奖品。',
  ])
})

test.each([
  ['another paragraph', 2, '组织春季健步走，经费3000元。'],
  ['the same paragraph', 0, '走访困难职工，经费2000元。'],
])('[O3] merged work in %s is not offered again once it is edited further', async (_where, index, line) => {
  const { app, chair, writer } = await setUp()
  const plan = await chair.plan('走访困难职工，经费2000元。\n举办技能培训。\n组织春季健步走，经费3000元。')
  const backup = app.snapshot()
  await writer.open(app, plan, (session) => retype(session, '困难', '患病'))
  await writer.openOffline(plan, (session) => retype(session, index === 0 ? '2000' : '3000', '4500'))

  const restored = app.restored(backup)
  const expectOneOffer = async ({ setAsideEdits, doc }: PlanSession): Promise<void> => {
    const offered = () => setAsideEdits.get().flatMap(({ edits }) => edits.map(({ ours }) => ours))
    const wanted = index === 0 ? '走访患病职工，经费6800元。' : '走访患病职工，经费2000元。'
    await expect.poll(offered).toEqual([wanted])
    expect(words(doc, index)).toBe(line.replace(/\d+/, '6800'))
  }
  await writer.open(restored, plan, async (session) => {
    await expect.poll(() => words(session.doc, index)).toContain('4500')
    retype(session, '4500', '6800')
    await expectOneOffer(session)
  })
  await writer.open(restored, plan, expectOneOffer)
})

test('[O3] merged words right behind a figure that the restore undid are offered with it only once', async () => {
  const { app, chair, writer } = await setUp()
  const plan = await chair.plan('慰问困难职工46户。\n举办技能培训。')
  const backup = app.snapshot()
  await writer.open(app, plan, (session) => retype(session, '46', '57'))
  await writer.openOffline(plan, (session) => typeAfter(session, '户', '，逐户登记'))
  await writer.open(app.restored(backup), plan, async ({ setAsideEdits, doc }) => {
    const offered = () => setAsideEdits.get().flatMap(({ edits }) => edits.map(({ ours }) => ours))
    await expect.poll(() => words(doc)).toBe('慰问困难职工46户，逐户登记。')
    await expect.poll(offered).toEqual(['慰问困难职工57户，逐户登记。'])
  })
})

test('[O9] a device that had synced more than a recovered text holds gets its unsynced work merged', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan('走访困难职工。\n举办技能培训。')
  const file = await fileOf(await holdings(app.store, await chair.me(), app.clock))
  const before = await deviceOf(chair)
  await before.open(app, plan, ({ doc }) => type(doc, '每季度一次。'))
  await before.openOffline(plan, ({ doc }) => type(doc, '共四场。', 1))

  const { app: recovered, chair: back } = await recoveredFrom([file])
  const stored = (): Promise<string[]> =>
    recovered.store.texts.read(plan, undefined, (doc) => [words(doc), words(doc, 1)])
  const after = await deviceOf(back)
  await after.open(recovered, plan, async ({ setAsideEdits }) => {
    await expect.poll(stored).toEqual(['走访困难职工。', '举办技能培训。共四场。'])
    await expect
      .poll(() => setAsideEdits.get().flatMap(({ edits }) => edits.map(({ ours }) => ours)))
      .toEqual(['走访困难职工。每季度一次。'])
  })
})
