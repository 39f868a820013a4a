import { expect, test } from 'vitest'
import { materializeVersions } from '../../../server/store/history/materialize.ts'
import { packSnapshot } from '../../../server/store/text/snapshot.ts'
import type { Append } from '../../../server/store/text/textStore.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { BODY } from '#shared/text/schema.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE
const LINES = Array.from({ length: 10 }, (_, n) => `第${n}段：组织召开职工书屋座谈会。`)

/** A plan of ten lines with helpers that append edits as the relay does. */
async function setUp() {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  const plan = await chair.plan(LINES.join('\n'))
  const { store } = app
  const { doc } = await app.store.texts.load(plan)
  const body = doc.getXmlFragment(BODY)
  const edit = async (who: Visitor, change: () => void): Promise<void> => {
    const from = await app.store.sessions.find(who.cookie.slice('gongni='.length), app.clock)
    if (from === null) throw new Error('nobody is signed in')
    doc.clientID = 100 + who.cookie.charCodeAt(who.cookie.length - 1)
    const updates: Uint8Array[] = []
    const collect = (update: Uint8Array): void => void updates.push(update)
    doc.on('update', collect)
    doc.transact(change)
    doc.off('update', collect)
    last = updates.map((update) => ({ user: from.user, session: from.session, update, clients: [] }))
    await send()
  }
  let last: Append[] = []
  /** Appends the last edit; call again to retry after a failure. */
  const send = async (): Promise<void> => {
    const base = await app.store.log.head(plan)
    expect(await store.forRelay.append([{ plan, base, rows: last }], app.clock)).toMatchObject([
      { kind: 'appended' },
    ])
  }
  const materialize = (): Promise<void> => materializeVersions(app.store, plan, app.clock)
  return {
    app,
    plan,
    chair,
    member,
    send,
    materialize,
    type: (who: Visitor, words: string) => edit(who, () => body.push([paragraphOf(words)])),
    /** Deletes the first `count` paragraphs. */
    deleteParagraphs: (who: Visitor, count: number) => edit(who, () => body.delete(0, count)),
    listed: async () => (await app.store.versions.list(plan)).map(({ upto, kind }) => [upto, kind]),
  }
}

const textAt = async (app: TestApp, plan: PlanId, upto: number): Promise<string> =>
  blocksOfDoc((await app.store.texts.load(plan, upto)).doc)
    .blocks.map(({ text }) => text)
    .join('\n')

test('[W15] the first update after an hour saves one version of the state before it', async () => {
  const { app, chair, type, materialize, listed } = await setUp()
  for (let minute = 0; minute < 60; minute += 20) {
    await type(chair, `${minute}分`)
    app.clock += 20 * MINUTE
  }
  expect(await listed()).toEqual([])
  await type(chair, '一小时后')
  await type(chair, '又一句')
  await materialize()
  expect(await listed()).toEqual([[4, 'hourly']])
  app.clock += HOUR - 1
  await type(chair, '不到一小时')
  expect(await listed()).toEqual([[4, 'hourly']])
  app.clock += 30 * 24 * HOUR
  await type(chair, '一个月后')
  expect(await listed()).toEqual([
    [7, 'hourly'],
    [4, 'hourly'],
  ])
  app.clock += 24 * HOUR
  expect(await listed()).toHaveLength(2)
})

test('[W15][W10] a version’s writers survive compaction and thinning', async () => {
  const { app, plan, chair, member, type, materialize, listed } = await setUp()
  const compact = async (): Promise<void> => {
    const { doc, seq } = await app.store.texts.load(plan)
    await app.store.transaction(() => app.store.texts.saveSnapshot(plan, seq, packSnapshot(doc), app.clock))
    doc.destroy()
  }
  for (const [who, words] of [
    [member, '甲'],
    [chair, '乙'],
    [chair, '丙'],
  ] as const) {
    app.clock += 61 * MINUTE
    await type(who, words)
    await materialize()
    await compact()
  }
  expect((await listed()).map(([upto]) => upto)).toEqual([3, 2, 1])
  const texts = await Promise.all([1, 2, 3].map((upto) => textAt(app, plan, upto)))
  app.clock += 30 * 24 * HOUR
  await type(chair, '丁')
  await materialize()
  // So far this may be a clock that jumped ahead (RULES O6).
  expect((await listed()).map(([upto]) => upto)).toEqual([4, 3, 2, 1])
  app.clock += 8 * 24 * HOUR
  await type(chair, '戊')
  await materialize()
  await compact()
  expect((await listed()).map(([upto]) => upto)).toEqual([5, 4])
  const [, kept] = await app.store.versions.list(plan)
  const [author, other] = [(await member.me()).user.id, (await chair.me()).user.id]
  expect(kept?.writers?.toSorted()).toEqual([author, other].toSorted())
  expect(texts[2]).toContain('乙')
  expect(await Promise.all([1, 2, 3].map((upto) => textAt(app, plan, upto)))).toEqual(texts)
})

test('[O6] hourly versions resume once a clock that ran ahead is put right', async () => {
  const { app, chair, type, materialize, listed } = await setUp()
  const start = app.clock
  for (const time of [start + 365 * 24 * HOUR, start + MINUTE, start + 2 * HOUR]) {
    app.clock = time
    await type(chair, '甲')
    await materialize()
  }
  expect((await listed()).map(([upto]) => upto)).toContain(3)
})

test('[W15] each position has one version, and a named one takes precedence', async () => {
  const { app, plan, chair, type, materialize } = await setUp()
  const { versions } = app.store
  const author = (await chair.me()).user.id
  await type(chair, '一句')
  await versions.save(plan, 2, { kind: 'import', author })
  await materialize()
  await versions.save(plan, 2, { kind: 'named', name: '初稿', author })
  await versions.save(plan, 2, { kind: 'restore', author })
  expect(await versions.all(plan)).toMatchObject([
    { upto: 2, kind: 'named', name: '初稿', writers: [author] },
  ])
  expect((await versions.all(plan))[0]?.bytes).toBeGreaterThan(0)
  await expect(() => versions.save(plan, 9, { kind: 'named', name: '无', author })).rejects.toThrow(
    /no log position/,
  )
})

test('[W15] a version stays pending after a crash while materialising, and retrying is idempotent', async () => {
  const { app, plan, chair, deleteParagraphs, materialize, listed } = await setUp()
  app.clock += 2 * HOUR
  await deleteParagraphs(chair, 5)
  expect(await app.store.versions.pendingPlans()).toEqual([plan])
  app.db.sqlite.exec(
    `CREATE TRIGGER crash AFTER INSERT ON versions BEGIN SELECT RAISE(ROLLBACK, 'disk I/O error'); END`,
  )
  await expect(materialize).rejects.toThrow(/disk/)
  expect(await app.store.versions.pendingPlans()).toEqual([plan])
  app.db.sqlite.exec('DROP TRIGGER crash')
  await materialize()
  expect(await listed()).toEqual([[1, 'hourly']])
  expect(await app.store.versions.pendingPlans()).toEqual([])
  const rows = await app.store.versions.all(plan)
  await materialize()
  expect(await app.store.versions.all(plan)).toEqual(rows)
})

test('[W15] a failed commit leaves no version, and the retry saves it', async () => {
  const { app, plan, chair, deleteParagraphs, type, send, materialize, listed } = await setUp()
  await type(chair, '一句')
  app.clock += 2 * HOUR
  app.db.sqlite.exec(
    "CREATE TRIGGER full BEFORE INSERT ON log BEGIN SELECT RAISE(ROLLBACK, 'database or disk is full'); END",
  )
  await expect(deleteParagraphs(chair, 5)).rejects.toThrow(/full/)
  expect(await app.store.versions.all(plan)).toEqual([])
  app.db.sqlite.exec('DROP TRIGGER full')
  await send()
  await materialize()
  expect(await listed()).toEqual([[2, 'hourly']])
})
