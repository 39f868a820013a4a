import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { scanUpdate } from '../../../server/relay/validate/scanUpdate.ts'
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

/** A plan (ten lines by default) with helpers that append edits as the relay does. */
async function setUp(text = LINES.join('\n')) {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  const plan = await chair.plan(text)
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
    const rows = updates.map((update) => {
      let deletes = 0
      scanUpdate(update, { struct: () => undefined, deletion: (_, a, b) => void (deletes += b - a) })
      return { user: from.user, session: from.session, update, clients: [], deletes }
    })
    last = rows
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
  const materialize = async (): Promise<void> => {
    const settled = await materializeVersions(app.store, plan, app.clock)
    if (settled !== null) await store.autoVersions.evaluated(plan, settled)
  }
  return {
    app,
    plan,
    body,
    store,
    chair,
    member,
    edit,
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

test('[W15] deleting over a fifth of the text saves a version with the deleter; a smaller deletion does not', async () => {
  const { app, plan, chair, member, deleteParagraphs, type, materialize, listed } = await setUp()
  await type(chair, '一句')
  await deleteParagraphs(member, 1)
  await materialize()
  expect(await listed()).toEqual([])
  app.clock += 20 * MINUTE
  const before = await textAt(app, plan, await app.store.log.head(plan))
  await deleteParagraphs(member, 5)
  expect(await listed(), 'not before it is evaluated').toEqual([])
  await materialize()
  expect(await listed()).toEqual([[3, 'deletion']])
  const [version] = await app.store.versions.list(plan)
  const [author, other] = [(await member.me()).user.id, (await chair.me()).user.id]
  expect(version).toMatchObject({ author, writers: [author, other].toSorted() })
  expect(await textAt(app, plan, 3)).toBe(before)
})

test('[W15] replacing a blank plan’s title saves no deletion version', async () => {
  const { app, edit, body, chair, materialize, listed, plan } = await setUp('Union work plan 2027\n')
  await edit(chair, () => {
    body.delete(0, body.length)
    body.push(LINES.map((line) => paragraphOf(line)))
  })
  expect(await app.store.versions.all(plan), 'it is a candidate').toMatchObject([{ kind: 'doubted' }])
  await materialize()
  expect(await listed()).toEqual([])
})

test('[W15] small deletions within ten minutes add up to one version; slower ones do not', async () => {
  const { app, chair, deleteParagraphs, materialize, listed } = await setUp()
  for (let n = 0; n < 3; n++) {
    await deleteParagraphs(chair, 1)
    await materialize()
    app.clock += MINUTE
  }
  expect(await listed()).toEqual([[1, 'deletion']])
  const slow = await setUp()
  for (let n = 0; n < 3; n++) {
    await slow.deleteParagraphs(slow.chair, 1)
    await slow.materialize()
    slow.app.clock += 11 * MINUTE
  }
  expect(await slow.listed()).toEqual([])
})

test.each(['refused', 'moved'])(
  '[W15] small deletions add up even if appends between them were %s',
  async (kind) => {
    const { app, plan, chair, store, deleteParagraphs, materialize, listed } = await setUp()
    const from = await app.store.sessions.find(chair.cookie.slice('gongni='.length), app.clock)
    const row = { user: (await chair.me()).user.id, update: Uint8Array.of(0, 0), clients: [] }
    const session = kind === 'moved' ? (from?.session ?? '') : 'ended'
    for (let n = 0; n < 3; n++) {
      await deleteParagraphs(chair, 1)
      await materialize()
      const between = await store.forRelay.append([{ plan, base: 1, rows: [{ ...row, session }] }], app.clock)
      expect(between).toMatchObject([{ kind }])
    }
    expect(await listed()).toEqual([[1, 'deletion']])
  },
)

test('[W15] a large deletion made while another is being evaluated is evaluated afterwards', async () => {
  const { app, chair, deleteParagraphs, store, plan, listed, materialize } = await setUp()
  await deleteParagraphs(chair, 2)
  const early = await materializeVersions(app.store, plan, app.clock)
  await deleteParagraphs(chair, 5)
  expect(early?.large).toBe(false)
  if (early !== null) await store.autoVersions.evaluated(plan, early)
  await materialize()
  expect(await listed()).toEqual([[1, 'deletion']])
})

test('[W15] moving a section or backspacing saves no deletion version', async () => {
  const { app, plan, chair, edit, body, materialize, listed } = await setUp()
  await edit(chair, () => {
    const moved = body.slice(0, 4).map((one) => one.clone())
    body.delete(0, 4)
    body.push(moved)
  })
  await materialize()
  expect(await listed()).toEqual([])
  for (let n = 0; n < 40; n++)
    await edit(chair, () => {
      const text = (body.get(0) as Y.XmlElement).get(0)
      if (text instanceof Y.XmlText && text.length > 1) text.delete(text.length - 1, 1)
    })
  expect(await app.store.versions.all(plan)).toEqual([])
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
  await versions.save(plan, 2, { kind: 'doubted', author })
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
  await deleteParagraphs(chair, 5)
  expect(await app.store.versions.pendingPlans()).toEqual([plan])
  app.db.sqlite.exec(
    `CREATE TRIGGER crash AFTER INSERT ON versions BEGIN SELECT RAISE(ROLLBACK, 'disk I/O error'); END`,
  )
  await expect(materialize).rejects.toThrow(/disk/)
  expect(await app.store.versions.pendingPlans()).toEqual([plan])
  app.db.sqlite.exec('DROP TRIGGER crash')
  await materialize()
  expect(await listed()).toEqual([[1, 'deletion']])
  expect(await app.store.versions.pendingPlans()).toEqual([])
  const rows = await app.store.versions.all(plan)
  await materialize()
  expect(await app.store.versions.all(plan)).toEqual(rows)
})

test('[W15] a failed commit leaves no version, and the retry is evaluated again', async () => {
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
