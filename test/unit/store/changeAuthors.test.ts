import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { compareTexts } from '../../../client/features/history/compareTexts.ts'
import { tracedChange } from '../../../client/features/history/tracedChange.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { ChangeAuthors } from '#shared/wire/history.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import { threeWay } from '../../harness/merge/replicas.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'
import { guestOf } from '../people/guests.ts'
import { deleteBlock, edited, insertAfter, moveBefore, PLAN, replace } from '../merge/plan.ts'

async function setUp() {
  const app = new TestApp()
  const chair = await app.chair()
  const [li, zhao] = [await app.join(chair, 'member', '李老师'), await app.join(chair, 'member', '赵老师')]
  const plan = await chair.plan(PLAN)
  const { store } = app
  const { doc: base } = await store.texts.load(plan)
  let [server, client] = [base, 10]
  /** Logs an edit. One that is made on an older text arrives with its repair. */
  const write = async (who: Visitor, edit: Edit, from = server): Promise<void> => {
    const own = edited(from, (client += 1), edit)
    const next = from === server ? own : threeWay(from, own, server).doc
    const update = Y.encodeStateAsUpdate(next, Y.encodeStateVector(server))
    const row = { update, user: (await who.me()).user.id, session: 'test' }
    await store.transaction(async () => store.log.append(plan, await store.log.head(plan), [row], app.clock))
    server = next
  }
  /** Each change since the first text, as its words and the names for each action. */
  const authors = async (since?: number): Promise<string[]> => {
    const changes = compareTexts(
      blocksWithImages(base),
      blocksWithImages(server),
      server,
      Y.encodeStateVector(base),
    )
      .filter(({ kind }) => kind !== 'same')
      .map(tracedChange)
    const answer = await chair.send('POST', `/plans/${plan}/change-authors`, { since, changes })
    return answer.as(ChangeAuthors.array()).map((actions, index) => {
      const names = Object.entries(actions).flatMap(([action, users]) =>
        users.map((user) => `${action} ${user?.name ?? '?'}`),
      )
      return [changes[index]?.before?.text.slice(0, 4), ...names].join(', ')
    })
  }
  return { app, chair, li, zhao, plan, base, write, authors, current: () => server }
}

test('[W15] names who deleted and moved, not who typed nearby, also after compaction', async () => {
  const { app, li, zhao, plan, write, authors } = await setUp()
  await write(li, replace('依靠基层力量', ''))
  await write(zhao, insertAfter('坚持', '错字'))
  await write(zhao, replace('错字', '全心'))
  await write(li, moveBefore('加强队伍', '分工'))
  await write(zhao, deleteBlock('加强队伍'))
  await write(zhao, moveBefore('技能培训', '坚持'))
  await app.store.texts.compact(plan, app.clock)
  expect(await authors()).toEqual([
    '举办技能, moved 赵老师',
    '坚持服务, deleted 李老师, wrote 赵老师',
    '加强队伍, deleted 赵老师',
  ])
})

test('[W15] names an author who deleted their own words with nobody writing in between', async () => {
  const { chair, write, authors } = await setUp()
  await write(chair, deleteBlock('加强队伍'))
  expect(await authors()).toEqual(['加强队伍, deleted 王敏'])
})

test('[W15] a deleted block names only whoever deleted it, not who edited it before', async () => {
  const { li, zhao, write, authors } = await setUp()
  await write(li, replace('加强', '壮大'))
  await write(zhao, deleteBlock('壮大队伍'))
  expect(await authors()).toEqual(['加强队伍, deleted 赵老师'])
})

test('[L7] a merge’s repair is blamed on nobody', async () => {
  const { li, zhao, base, write, authors } = await setUp()
  await write(li, replace('20家', '25家'))
  await write(li, replace('4场', '5场'))
  // The repairs take out a doubled figure, and rebuild the goal that the conflict keeps.
  await write(zhao, replace('20家', '25家'), base)
  await write(zhao, deleteBlock('技能培训'), base)
  expect(await authors()).toEqual([
    '新建工会, deleted 李老师, wrote 李老师',
    '举办技能, deleted 李老师, wrote 李老师',
  ])
})

test('[W15] a deletion before the replayed updates has an unknown author', async () => {
  const { li, zhao, write, authors } = await setUp()
  await write(li, replace('依靠基层力量', ''))
  await write(zhao, replace('坚持', ''))
  expect(await authors(2)).toEqual(['坚持服务, deleted 赵老师, deleted ?'])
})

test('[W15] a delegate is told the authors since a visit, but cannot test guesses at earlier words', async () => {
  const { app, chair, li, zhao, plan, write, current } = await setUp()
  const delegate = await app.join(chair, 'delegate', '王代表')
  await write(li, replace('依靠基层力量', ''))
  const seen = Buffer.from(Y.encodeSnapshot(Y.snapshot(current()))).toString('base64')
  await write(zhao, replace('坚持', ''))
  const id = blocksWithImages(current()).find(({ text }) => text.includes('服务职工'))?.id
  const ask = (text: string, snapshot = seen) =>
    delegate.send('POST', `/plans/${plan}/change-authors`, {
      seen: snapshot,
      changes: [{ before: { id, text }, after: { id, text: '' } }],
    })
  for (const guess of ['依靠基层力量', '没有写过'])
    expect((await ask(guess)).body).toMatchObject([{ deleted: [{ name: '赵老师' }], wrote: [], moved: [] }])
  expect((await ask('', '/w==')).said).toMatch(/^400/u)
})

test('[J12] a guest is told no author', async () => {
  const { chair, plan, base } = await setUp()
  const guest = await guestOf(chair, plan)
  expect((await chair.send('GET', `/plans/${plan}/authors`)).body).toMatchObject([{ name: '王敏' }])
  expect((await guest.send('GET', `/plans/${plan}/authors`)).body).toEqual([])
  const seen = Buffer.from(Y.encodeSnapshot(Y.snapshot(base))).toString('base64')
  const changes = blocksWithImages(base).map(({ id, text }) => ({
    before: { id, text },
    after: { id, text: '' },
  }))
  expect((await guest.send('POST', `/plans/${plan}/change-authors`, { seen, changes })).said).toMatch(/^403/u)
})

test('[W15] the log is replayed once, and an answer is traced again when its block changes', async () => {
  const { app, li, zhao, plan, write, authors } = await setUp()
  await write(li, replace('依靠基层力量', ''))
  const row = { update: Uint8Array.of(0, 0), user: (await li.me()).user.id, session: 'test' }
  const { log } = app.store
  const padding = Array.from({ length: 4_000 }, () => row)
  await app.store.transaction(() => log.append(plan, 2, padding, app.clock))
  expect(await authors()).toEqual(['坚持服务, deleted 李老师'])

  const replayed = vi.spyOn(log, 'authorsOf')
  expect(await authors()).toEqual(['坚持服务, deleted 李老师'])
  expect(replayed).not.toHaveBeenCalled()
  await write(li, insertAfter('服务职工。', '依靠基层力量'))
  await write(zhao, replace('依靠基层力量', ''))
  expect(await authors()).toEqual(['坚持服务, deleted 赵老师'])
  expect(replayed.mock.calls).toEqual([[plan, 4_000, 4_004]])
})
