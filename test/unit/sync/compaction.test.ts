import { beforeEach, expect, test } from 'vitest'
import * as Y from 'yjs'
import { readStoredDocs } from '../../../client/sync/holdings/storedText.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { openPlanDatabase, settledRow } from '../../../client/sync/storage/rows.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { retype, textOf, typeAfter } from '../../harness/sessions.ts'
import { SyncDevice } from '../../harness/syncDevices.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'
import { freshDevice, until } from './device.ts'

beforeEach(() => freshDevice())

const TEXT = '新建工会组织20家。\n举办女职工讲座，经费3000元。\n加强队伍建设。'
/** Longer than the tail that a small plan may have. */
const FILLER = 'x'.repeat(140_000)

const deviceOf = async (visitor: Visitor): Promise<SyncDevice> =>
  new SyncDevice(await visitor.me(), visitor.cookie)
const textOn = ({ store }: TestApp, plan: PlanId): Promise<string> =>
  store.texts.read(plan, undefined, (doc) => textOf({ doc }))

async function storedOn({ me }: SyncDevice, plan: PlanId): Promise<string> {
  const { rows } = await readStoredDocs(me.user.id, plan)
  return Buffer.concat(rows.map((row) => row.update)).toString()
}

async function setUp() {
  const app = new TestApp()
  const chair = await app.chair()
  const [colleague, writer] = [
    await deviceOf(chair),
    await deviceOf(await app.join(chair, 'member', '李老师')),
  ]
  const plan = await chair.plan(TEXT)
  await writer.open(app, plan)
  /** Makes the writer's device write a snapshot. */
  const compact = (): Promise<void> =>
    writer.open(app, plan, (session) => {
      typeAfter(session, '加强', FILLER)
      retype(session, FILLER, '')
    })
  return { app, plan, colleague, writer, compact }
}

/** Stores the history of a long paste and its deletion as earlier releases did, in one uncollected row. */
async function storeAsReleased({ me }: SyncDevice, plan: PlanId, history: Uint8Array[]): Promise<void> {
  const db = openPlanDatabase(me.user.id, plan)
  const { rows } = await readStoredDocs(me.user.id, plan)
  const settled = rows.filter((row) => !row.pending)
  await db.run('readwrite', 'rows', async (tx) => {
    for (const { key } of settled) tx.objectStore('rows').delete(key)
    tx.objectStore('rows').put(settledRow(Y.mergeUpdates([...settled.map((row) => row.update), ...history])))
  })
  db.close()
}

function editOurs(session: PlanSession): void {
  retype(session, '3000', '5000')
  retype(session, '20', '30')
  typeAfter(session, '加强', '干部')
}

function editTheirs(session: PlanSession): void {
  retype(session, '3000', '5000')
  retype(session, '20', '25')
}

async function expectMerged(app: TestApp, plan: PlanId, writer: SyncDevice): Promise<void> {
  await writer.open(app, plan, async ({ conflicts }) => {
    await until(() => conflicts.get().length > 0)
    expect(conflicts.get().map(({ base, theirs, ours }) => `${base} ${theirs} ${ours}`)).toEqual([
      expect.stringMatching(/20家.*25家.*30家/u),
    ])
  })
  expect(await textOn(app, plan)).toBe('新建工会组织25家。\n举办女职工讲座，经费5000元。\n加强干部队伍建设。')
}

test('deleted text is kept through one compaction, and dropped by the next', async () => {
  const { app, plan, writer, compact } = await setUp()
  await writer.open(app, plan, (session) => retype(session, '女职工', ''))
  await compact()
  expect(await storedOn(writer, plan)).toContain('女职工')
  await compact()
  expect(await storedOn(writer, plan)).not.toContain('女职工')
  await writer.openOffline(plan, (session) => expect(textOf(session)).toBe(TEXT.replace('女职工', '')))
})

test('[L7] offline work after a compaction merges with the right base, also from a recovery file', async () => {
  const { app, plan, colleague, writer, compact } = await setUp()
  await compact()
  await compact()
  await writer.openOffline(plan, editOurs)
  await colleague.open(app, plan, editTheirs)
  await writer.import(app, await writer.moveAddress())
  await expectMerged(app, plan, writer)
})

test('[L7][P3] a released store is collected under its unsent work, which keeps its base', async () => {
  const { app, plan, colleague, writer } = await setUp()
  const history: Uint8Array[] = []
  await colleague.open(app, plan, (session) => {
    session.doc.on('update', (update: Uint8Array) => history.push(update))
    typeAfter(session, '加强', FILLER)
    retype(session, FILLER, '')
  })
  await storeAsReleased(writer, plan, history)
  await writer.openOffline(plan, editOurs)
  expect(await storedOn(writer, plan)).toContain(FILLER)
  await colleague.open(app, plan, editTheirs)
  await expectMerged(app, plan, writer)
  expect((await storedOn(writer, plan)).length).toBeLessThan(5_000)
})

test('[O3] after a restore, a collected copy merges its unsent work and offers what the server lost', async () => {
  const { app, plan, colleague, writer, compact } = await setUp()
  const backup = app.snapshot()
  await writer.open(app, plan, (session) => retype(session, '20', '30'))
  await compact()
  await compact()
  await writer.openOffline(plan, (session) => retype(session, '3000', '5000'))
  const restored = app.restored(backup)
  await colleague.open(restored, plan, (session) => retype(session, '队伍', '班子'))
  await writer.open(restored, plan, async ({ setAsideEdits, applySetAside }) => {
    const offered = () =>
      setAsideEdits.get().flatMap(({ id, edits }) => edits.map((edit) => ({ ...edit, id })))
    await expect.poll(() => offered().map(({ ours }) => ours)).toEqual(['新建工会组织30家。'])
    for (const { id, key } of offered()) expect(await applySetAside(id, key)).toBe('applied')
  })
  expect(await textOn(restored, plan)).toBe(
    '新建工会组织30家。\n举办女职工讲座，经费5000元。\n加强班子建设。',
  )
})
