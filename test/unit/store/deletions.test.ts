import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { materializeVersions } from '../../../server/store/history/materialize.ts'
import { DAY_MS, HOUR_MS } from '#shared/plan/calendar/durations.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { BODY } from '#shared/text/schema.ts'
import { Deletion, type DeletionQuery, SavedVersion } from '#shared/wire/history.ts'
import { restorePassages } from '#shared/writing/merge/restorePassages.ts'
import { paragraphOf } from '../../harness/rawClient.ts'
import { newId, TestApp, type Visitor } from '../../harness/testApp.ts'

const PLAN = '总则\n开展春游，开展秋游，办好书屋。\n召开例会。\n做好慰问。\n召开例会。'

async function setUp() {
  const app = new TestApp()
  const { chair, member, delegate } = await app.committee()
  const plan = await chair.plan(PLAN)
  const { store } = app
  const { doc } = await store.texts.load(plan)
  const body = doc.getXmlFragment(BODY)
  const updates: Uint8Array[] = []
  doc.on('update', (update: Uint8Array) => updates.push(update))
  /** Logs each update that `change` makes. */
  const edit = async (who: Visitor, change: () => void): Promise<void> => {
    const user = (await who.me()).user.id
    change()
    const rows = updates.splice(0).map((update) => ({ update, user, session: 'test' }))
    await store.transaction(async () => {
      const batch = [
        { plan, base: await store.log.head(plan), rows: rows.map((row) => ({ ...row, clients: [] })) },
      ]
      await store.log.appendAll(batch, app.clock)
      await store.autoVersions.track(batch, app.clock)
    })
  }
  const list = async (query: Partial<DeletionQuery> = {}): Promise<Deletion[]> =>
    (await chair.send('POST', `/plans/${plan}/deletions`, query)).as(Deletion.array())
  const restore = async (query: string): Promise<void> => {
    const [{ seq, passages } = expect.unreachable()] = await list({ query })
    const earlier = new Y.Doc()
    const { state } = (await chair.send('GET', `/plans/${plan}/versions/${seq}`)).as(SavedVersion)
    Y.applyUpdate(earlier, Buffer.from(state, 'base64'))
    await edit(chair, () => doc.transact(() => restorePassages(doc, earlier, passages)))
  }
  return {
    app,
    chair,
    member,
    delegate,
    plan,
    doc,
    body,
    edit,
    restore,
    textAt: (index: number): Y.XmlText => {
      const element = body.get(index)
      const text = element instanceof Y.XmlElement ? element.get(0) : null
      return text instanceof Y.XmlText ? text : expect.unreachable()
    },
    text: (): string =>
      blocksWithImages(doc)
        .map(({ text }) => text)
        .join('\n'),
    listed: async (query?: Partial<DeletionQuery>): Promise<string[]> =>
      (await list(query)).flatMap(({ author, passages }) => passages.map(({ text }) => `${author} ${text}`)),
  }
}

function named(words: string): Y.XmlElement {
  const paragraph = paragraphOf(words)
  paragraph.setAttribute('id', newId())
  return paragraph
}

test.each([named, paragraphOf])(
  '[W15][W10] a paragraph that lived for seconds is restored after compaction and thinning (%o)',
  async (paragraph) => {
    const { app, chair, member, delegate, plan, body, edit, textAt, text, listed, restore } = await setUp()
    await edit(chair, () => body.insert(3, [paragraph('举办摄影展')]))
    await edit(chair, () => textAt(3).insert(2, '职工', { bold: {} }))
    await edit(member, () => body.delete(3, 1))
    for (const pause of [2 * HOUR_MS, 2 * HOUR_MS, 2 * HOUR_MS, 9 * DAY_MS]) {
      app.clock += pause
      await edit(chair, () => Array.from({ length: 800 }, () => textAt(0).insert(0, '甲')))
      await materializeVersions(app.store, plan, app.clock)
      await app.store.texts.compact(plan, app.clock)
    }
    expect(await app.store.versions.list(plan), 'three of four are thinned').toHaveLength(1)

    expect(await listed()).toEqual(['李文 举办职工摄影展'])
    expect(await listed({ query: '书法' })).toEqual([])
    expect((await delegate.send('POST', `/plans/${plan}/deletions`, {})).said).toBe('403 not-allowed')
    await restore('摄影')
    expect(text()).toContain('召开例会。\n举办职工摄影展\n做好慰问。')
    expect(textAt(3).toJSON()).toBe('举办<bold>职工</bold>摄影展')
    expect(await listed()).toEqual([])
  },
)

test('[W15] words return to their place in a paragraph that was edited since, and a run of Backspace is one passage', async () => {
  const { chair, member, edit, textAt, text, listed, restore } = await setUp()
  await edit(member, () => textAt(1).delete(0, 5))
  await edit(chair, () => textAt(1).insert(7, '职工'))
  await edit(chair, () => [4, 3, 2, 1, 0].forEach((offset) => textAt(3).delete(offset, 1)))
  expect(await listed()).toEqual(['王敏 做好慰问。', '李文 开展春游，'])
  expect(await listed({ limit: 1 })).toHaveLength(1)
  await restore('春游')
  await restore('慰问')
  expect(text()).toBe(PLAN.replace('书屋', '职工书屋'))
})

test('[W15] a move, a typing correction and an input method’s letters are no deletion, but one of two equal lines is', async () => {
  const { chair, member, doc, body, edit, textAt, listed } = await setUp()
  await edit(chair, () => {
    body.delete(3, 1)
    body.insert(1, [named('做好慰问。')])
    textAt(2).delete(2, 2)
    textAt(2).insert(2, "qiu'you")
    doc.transact(() => {
      textAt(2).delete(2, 7)
      textAt(2).insert(2, '秋游')
    })
  })
  expect(await listed()).toEqual([])
  await edit(member, () => body.delete(4, 1))
  expect(await listed()).toEqual(['李文 召开例会。'])
})

test('[W15] a deleted picture is restored', async () => {
  const { chair, body, edit, listed, restore } = await setUp()
  const image = new Y.XmlElement<Record<string, string | number>>('image')
  for (const [name, value] of Object.entries({ id: newId(), file: 'a'.repeat(64), width: 10, height: 10 }))
    image.setAttribute(name, value)
  await edit(chair, () => body.insert(2, [image as Y.XmlElement]))
  const before = body.toJSON()
  await edit(chair, () => body.delete(2, 1))
  expect(await listed()).toEqual(['王敏 '])
  await restore('')
  expect(body.toJSON()).toBe(before)
  expect(await listed()).toEqual([])
})
