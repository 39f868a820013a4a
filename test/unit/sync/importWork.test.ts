import { buffer } from 'node:stream/consumers'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import * as Y from 'yjs'
import { unsentWork, workOf } from '../../../client/sync/holdings/holdings.ts'
import { readSavedFile, type SavedFile } from '../../../client/sync/holdings/readSavedFile.ts'
import { recoveryFile } from '../../../client/sync/holdings/recoveryFile.ts'
import { kindsIn } from '../../../client/sync/holdings/work.ts'
import { createPlan } from '../../../client/sync/plans/createPlan.ts'
import { countDecisions } from '../../../client/sync/plans/importWork.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { PrivateCopyStore, readDrafts } from '../../../client/sync/record/privateCopyStore.ts'
import { openPlan } from '../../../client/sync/session/openPlan.ts'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import { planScope, sha256 } from '../../../server/store/record/journal.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { BlockId, EventId, type PlanId } from '#shared/plan/ids.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { listThreads } from '#shared/record/threads.ts'
import { writeRecoveryFile } from '#shared/wire/recoveryFile.ts'
import { adopt, openBallot } from '../../harness/adoption.ts'
import { PDF } from '../../harness/images.ts'
import { reported, workKeys, YEAR_PLAN } from '../../harness/progress.ts'
import { retype, textOf, typeAfter } from '../../harness/sessions.ts'
import { SyncDevice } from '../../harness/syncDevices.ts'
import { ANCHOR, newId, TestApp, type Visitor } from '../../harness/testApp.ts'
import { freshDevice } from './device.ts'

beforeEach(() => freshDevice())

const deviceOf = async (visitor: Visitor): Promise<SyncDevice> =>
  new SyncDevice(await visitor.me(), visitor.cookie)
const textOn = (app: TestApp, plan: PlanId): Promise<string | undefined> =>
  app.store.texts.read(plan, undefined, (doc) => textOf({ doc }))
const threadsOn = async (app: TestApp, plan: PlanId): Promise<unknown[]> =>
  listThreads((await readRecordState(app.store, plan)).threads).map(({ text }) => text)
const leftOn = async ({ me }: SyncDevice): Promise<string[]> =>
  (await unsentWork([me.user.id])).flatMap(({ work }) => kindsIn(work))

async function comment({ journal }: PlanSession, text: string): Promise<void> {
  journal.propose({ kind: 'comment', anchor: ANCHOR, text })
  await expect.poll(() => journal.stored.get(), { interval: 5 }).toBe(true)
}

async function parsed(blob: Blob): Promise<SavedFile> {
  const file = await readSavedFile(blob)
  return typeof file === 'string' ? expect.fail(file) : file
}

/** The file with changes, and a checksum that fits them. */
async function forged(blob: Blob, change: (file: SavedFile) => void): Promise<Blob> {
  const file = await parsed(blob)
  change(file)
  const { plans, files: _files, ...header } = file
  return new Blob([new Uint8Array(await buffer(writeRecoveryFile(header, plans, sha256)))])
}

/** A member who has changed a figure and commented without a network. */
async function setUp() {
  const app = new TestApp()
  const people = await app.committee()
  const [phone, desk] = [await deviceOf(people.member), await deviceOf(people.chair)]
  await phone.open(app, people.plan)
  const writeOffline = (): Promise<void> =>
    phone.openOffline(people.plan, async (session) => {
      retype(session, '6', '8')
      await comment(session, '经费不够')
    })
  return { app, ...people, phone, desk, writeOffline }
}

test('[L11] text, a comment and drafts arrive at another address, once, beside a colleague’s edit', async () => {
  const { app, plan, phone, desk, writeOffline } = await setUp()
  const user = phone.me.user.id
  await writeOffline()
  await phone.openOffline(plan, async ({ doc, journal }) => {
    journal.keepDraft({ key: 'new', text: '还没写完', anchor: ANCHOR })
    const base = Y.encodeStateAsUpdate(doc)
    const copy = docOf(base)
    typeAfter({ doc: copy }, '目标', '和任务')
    await new PrivateCopyStore(user, plan).save({ id: 'd', base }, 1, Y.encodeStateAsUpdate(copy))
  })
  const file = await phone.moveAddress()
  await desk.open(app, plan, (session) => retype(session, '兴趣', '文体'))
  await phone.open(app, plan, ({ journal }) =>
    journal.keepDraft({ key: 'new', text: '新写的', anchor: null }),
  )

  expect(await phone.import(app, file)).toEqual([plan])
  expect(await textOn(app, plan)).toContain('全年新建文体小组8个')
  expect(await threadsOn(app, plan)).toEqual(['经费不够'])
  expect(await leftOn(phone)).toEqual(['suggesting', 'drafts'])
  await phone.open(app, plan, ({ journal }) => {
    expect(journal.drafts.get().get('new')?.text).toBe('新写的\n还没写完')
    journal.keepDraft({ key: 'new', text: '', anchor: null })
  })
  expect(await readDrafts(user, plan)).toMatchObject([{ id: 'd' }])
  await new PrivateCopyStore(user, plan).remove('d', () => true)

  // Not even what she has discarded since comes back.
  expect(await phone.import(app, file)).toEqual([])
  expect(await leftOn(phone)).toEqual([])
  // A third browser has only the drafts to take.
  await phone.moveAddress()
  await phone.import(app, file)
  expect([await textOn(app, plan), await threadsOn(app, plan)]).toEqual([
    expect.stringContaining('小组8个'),
    ['经费不够'],
  ])
})

test('[L11] the work arrives also while the plan is being copied in the background', async () => {
  const { app, plan, phone, writeOffline } = await setUp()
  await writeOffline()
  const file = await phone.moveAddress()
  phone.connect(app)
  const copying = openPlan(phone.me, plan, { isHidden: true })
  onTestFinished(() => copying.close())

  await phone.import(app, file)
  expect(await textOn(app, plan)).toContain('小组8个')
  expect(await threadsOn(app, plan)).toEqual(['经费不够'])
})

test('[L11][L7] a figure that a colleague changed too becomes a conflict', async () => {
  const { app, plan, phone, desk, writeOffline } = await setUp()
  await writeOffline()
  const file = await phone.moveAddress()
  await desk.open(app, plan, (session) => retype(session, '6', '7'))
  await phone.import(app, file)
  await phone.import(app, file)
  expect(await textOn(app, plan)).toContain('小组7个')
  expect([...(await readRecordState(app.store, plan)).conflicts.values()]).toHaveLength(1)
})

test('[L11][L3] edits of a text that was frozen meanwhile are set aside, once', async () => {
  const { app, chair, member, plan, phone, writeOffline } = await setUp()
  await writeOffline()
  const file = await phone.moveAddress()
  await openBallot(chair, plan, [member])
  await phone.import(app, file)
  expect(await phone.import(app, file)).toEqual([])
  expect(await textOn(app, plan)).toContain('小组6个')
  expect(await workOf(phone.me.user.id, plan)).toMatchObject({ edits: 0, setAside: 1 })
})

test('[L11][L10] work for a plan in the trash stays on Home, and arrives once the plan is restored', async () => {
  const { app, chair, plan, phone, writeOffline } = await setUp()
  await writeOffline()
  const file = await phone.moveAddress()
  await chair.send('DELETE', `/plans/${plan}`)
  await phone.import(app, file)
  expect(await phone.visit(app)).toMatchObject([{ refused: 'not-found', work: { edits: 1, events: 1 } }])
  await chair.send('POST', `/trash/${plan}/restore`)
  await phone.open(app, plan)
  expect(await textOn(app, plan)).toContain('小组8个')
  expect([await threadsOn(app, plan), await leftOn(phone)]).toEqual([['经费不够'], []])
})

test('[L11][J13] after a restore her lost comment returns, and a colleague’s is not sent as hers', async () => {
  const { app, chair, member, plan, phone, writeOffline } = await setUp()
  const backup = app.snapshot()
  await chair.comment(plan, '主席的意见')
  await member.comment(plan, '早先的意见')
  await phone.open(app, plan)
  await writeOffline()
  const restored = app.restored(backup)
  await phone.import(restored, await phone.moveAddress())
  expect(await threadsOn(restored, plan)).toEqual(['早先的意见', '经费不够'])
  expect(await textOn(restored, plan)).toContain('小组8个')
})

test('[L11][L4] a plan that was created offline, and a report with its attachment, arrive', async () => {
  const { app, chair, phone } = await setUp()
  const plan = await chair.plan(YEAR_PLAN)
  await adopt(chair, plan)
  const [work = ''] = workKeys((await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline), '健步走')
  const { bytes, ...attached } = prepareFile(PDF)
  await phone.open(app, plan)
  await phone.openOffline(plan, async ({ files, journal }) => {
    await files.add({ ...attached, bytes })
    journal.propose(reported({ work, status: 'done', files: [{ ...attached, name: '签到表.pdf' }] }))
  })
  const front = { title: null, organisation: null, period: null, kind: null, numbering: [] }
  const blocks = [{ id: BlockId.parse('b1'), kind: 'paragraph', text: '新计划' } as const]
  const { plan: created } = await createPlan(phone.me, front, blocks)
  await phone.openOffline(created, (session) => typeAfter(session, '新计划', '的正文'))

  await phone.import(app, await phone.moveAddress())
  expect(await textOn(app, created)).toBe('新计划的正文')
  expect(JSON.stringify(await app.store.journal.all(planScope(plan)))).toContain('签到表.pdf')
  expect([...(await app.store.files.hashesOf(plan))]).toEqual([attached.hash])
  expect(await leftOn(phone)).toEqual([])
})

test('[L11] another person’s file sends nothing, and a file in the chair’s name decides nothing', async () => {
  const { app, member, plan, phone, desk, writeOffline } = await setUp()
  const thread = await member.comment(plan, '不同意')
  await writeOffline()
  const file = await phone.moveAddress()
  await expect(desk.import(app, file)).rejects.toMatchObject({ code: 'not-allowed' })

  const bodies = [
    { kind: 'erase', event: thread },
    { kind: 'resolve', thread },
    { kind: 'stage', stage: 'consultation' },
  ] as const
  const inHerName = await forged(file, (one) => {
    one.account = desk.me
    const unsent = bodies.map((body) => ({ id: EventId.parse(newId()), body, refused: null }))
    const lost = unsent.map((event) => ({ ...event, author: desk.me.user.id, at: 0 }))
    one.plans = one.plans.map((saved) => ({ ...saved, unsynced: undefined, unsent, lost }))
  })
  expect(countDecisions(await parsed(inHerName))).toBe(3)
  expect(await desk.import(app, inHerName)).toEqual([])
  expect(await app.store.journal.all(planScope(plan))).toHaveLength(1)
  expect(await textOn(app, plan)).toContain('小组6个')
})

test('[L11] a file that is not whole and valid is refused, with the reason', async () => {
  const { phone, writeOffline } = await setUp()
  await writeOffline()
  const file = await phone.moveAddress()
  const text = await file.text()
  const withPlan = (change: object): Promise<Blob> =>
    forged(file, ({ plans }) => Object.assign(plans[0] ?? {}, change))
  const files = [
    new Blob(['一、工作目标']),
    await forged(file, (one) => (one.version += 1)),
    file.slice(0, -1),
    new Blob([text.slice(0, text.indexOf('{"type":"end"'))]),
    new Blob([text.replace('经费不够', '经费够了')]),
    new Blob([text, text]),
    await withPlan({ unsynced: 'AQID' }),
    await withPlan({ unsent: [{}] }),
    await withPlan({ suggesting: [{ id: 'd', base: '////', edits: '////' }] }),
  ]
  expect(await Promise.all(files.map(readSavedFile))).toEqual([
    'not-recovery',
    'newer',
    ...Array<string>(7).fill('damaged'),
  ])
})

test.each(['trashed', 'unshared'])(
  '[L10] a plan that is %s stays on Home while it has unsent work',
  async (how) => {
    const { app, chair, delegate, plan } = await setUp()
    const phone = await deviceOf(delegate)
    await phone.open(app, plan)
    await phone.openOffline(plan, (session) => comment(session, '还没发出'))
    if (how === 'trashed') await chair.send('DELETE', `/plans/${plan}`)
    else await chair.send('PATCH', '/access', { users: [phone.me.user.id], allPlans: false })
    await phone.visit(app)
    expect(await phone.visit(app)).toMatchObject([{ id: plan, refused: 'not-found', work: { events: 1 } }])
  },
)

test.each([
  ['a replacement', '文体'],
  ['a deletion', ''],
])('[L11] a second file does not repeat %s that the chair has changed back', async (_, words) => {
  const { app, plan, phone, desk } = await setUp()
  await phone.openOffline(plan, (session) => retype(session, '兴趣', words))
  const first = await recoveryFile(phone.me)
  await phone.openOffline(plan, (session) => retype(session, '6', '8'))
  const second = await phone.moveAddress()
  await phone.import(app, first)
  expect(await textOn(app, plan)).toContain(`全年新建${words}小组6个`)
  await desk.open(app, plan, (session) =>
    words ? retype(session, words, '兴趣') : typeAfter(session, '新建', '兴趣'),
  )

  await phone.import(app, second)
  expect(await textOn(app, plan)).toContain('全年新建兴趣小组8个')
  expect(JSON.stringify(await app.store.journal.all(planScope(plan)))).not.toContain('conflict-opened')
})

test.each([
  ['back', '兴趣', '6', '8', '新建兴趣小组8个'],
  ['again', '读书', '6', '8', '新建读书小组8个'],
  ['by nobody but her', null, '文体', '摄影', '新建摄影小组6个'],
])(
  '[L11] in another browser too, only a second file’s new edit applies, if the first was changed %s',
  async (_, theirs, old, words, result) => {
    const { app, plan, phone, desk } = await setUp()
    await phone.openOffline(plan, (session) => retype(session, '兴趣', '文体'))
    const first = await recoveryFile(phone.me)
    await phone.openOffline(plan, (session) => retype(session, old, words))
    const second = await phone.moveAddress()
    await phone.import(app, first)
    if (theirs !== null) await desk.open(app, plan, (session) => retype(session, '文体', theirs))

    await phone.moveAddress()
    await phone.import(app, second)
    expect(await textOn(app, plan)).toContain(result)
    expect(JSON.stringify(await app.store.journal.all(planScope(plan)))).not.toContain('conflict-opened')
  },
)

test.each([
  ['replaces a figure', '6', '8', '全年新建兴趣小组8个'],
  ['deletes more', '全年', '', '新建兴趣小组6个'],
])(
  '[L11] in another browser, a deletion that the chair has changed back is offered, if the second file %s',
  async (_, old, words, result) => {
    const { app, plan, phone, desk } = await setUp()
    await phone.openOffline(plan, (session) => retype(session, '兴趣', ''))
    const first = await recoveryFile(phone.me)
    await phone.openOffline(plan, (session) => retype(session, old, words))
    const second = await phone.moveAddress()
    await phone.import(app, first)
    await desk.open(app, plan, (session) => typeAfter(session, '新建', '兴趣'))

    await phone.moveAddress()
    await phone.import(app, second)
    expect(await phone.import(app, second)).toEqual([])
    expect((await textOn(app, plan))?.split('\n')).toContainEqual(expect.stringMatching(`^${result}`))
    await phone.open(app, plan, async (session) => {
      const offered = () => session.setAsideEdits.get().flatMap(({ edits }) => edits)
      await expect.poll(offered).toMatchObject([{ ours: expect.not.stringContaining('兴趣') }])
    })
  },
)

test('[L11] a deletion that a colleague made too is not offered', async () => {
  const { app, plan, phone, desk } = await setUp()
  await phone.openOffline(plan, (session) => {
    retype(session, '兴趣', '')
    retype(session, '6', '8')
  })
  const file = await phone.moveAddress()
  await desk.open(app, plan, (session) => retype(session, '兴趣', ''))
  await phone.import(app, file)
  expect([await textOn(app, plan), await leftOn(phone)]).toEqual([
    expect.stringContaining('全年新建小组8个'),
    [],
  ])
})

test('[L11] a form’s words arrive without its state, so that they are offered and fill no form', async () => {
  const { app, plan, phone } = await setUp()
  const draft = { key: 'form 1', text: '春游 · 5000', anchor: null }
  await phone.openOffline(plan, ({ journal }) =>
    journal.keepDraft({
      ...draft,
      form: { label: '经费', state: { name: 'cell', basis: 1, value: '5000' } },
    }),
  )
  await phone.import(app, await phone.moveAddress())
  await phone.open(app, plan, ({ journal }) => {
    expect([...journal.drafts.get().values()]).toEqual([{ ...draft, form: { label: '经费' } }])
  })
})
