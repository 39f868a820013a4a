import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { readMeta } from '../../../client/sync/storage/rows.ts'
import type { Tab } from '../browser/tab.ts'
import { appendWord, paragraphsOf } from '../world/planText.ts'
import { docOf, LINE, lineIn, play, setAsideIn, sessionOf, TRANSPORTS, type } from './stage.ts'

const textIn = (tab: Tab): Y.XmlText | undefined => paragraphsOf(docOf(tab))[1]

const refusal = (code: string, status: number) => (): Response => Response.json({ refusal: code }, { status })

test.each(TRANSPORTS)(
  '[L1][W16] over %s, typing is saved once the relay has acknowledged it',
  (_name, fault) =>
    play(async ({ ai, open, until, saved, onServer }) => {
      const tab = await open(ai, fault)
      type(tab, '甲')
      expect(tab.status).toBe('writing')
      await until(() => onServer() === `${LINE}甲`)
      expect([tab.status, sessionOf(tab).facts.get().pendingPlaces]).toEqual(['local', 1])
      await saved(tab)
    }),
)

test('[P3] offline edits are counted by block, also after reopening', () =>
  play(async ({ ai, open, until, reopen }) => {
    const tab = await open(ai)
    ai.setLink('down')
    type(tab, '甲')
    appendWord(docOf(tab), 2, '乙')
    await until(() => tab.status === 'offline')
    await reopen(tab)
    expect([lineIn(tab), sessionOf(tab).facts.get().pendingPlaces]).toEqual([`${LINE}甲`, 2])
  }))

test('[P3] a copy that a page of an older schema left read-only is editable offline after an upgrade', () =>
  play(async ({ ai, open, reopen, saved, onServer }) => {
    const tab = await open(ai)
    ai.setLink('down')
    type(tab, '甲')
    await reopen(tab, (db) =>
      db.run('readwrite', 'meta', async (tx) => {
        const meta = await readMeta(tx)
        tx.objectStore('meta').put({ ...meta, standing: { ...meta.standing, mayWrite: false } }, 'meta')
      }),
    )
    expect(sessionOf(tab).access.get()?.mayWrite).toBe(true)
    ai.setLink(null)
    await saved(tab)
    expect(onServer()).toBe(`${LINE}甲`)
  }))

test('tabs share what is typed offline, and one acknowledgement clears it in all', () =>
  play(async ({ ai, open, until, saved }) => {
    const left = await open(ai)
    ai.setLink('down')
    type(left, '左')
    const right = ai.openTab()
    await until(() => lineIn(right) === `${LINE}左`)
    type(right, '右')
    await until(() => lineIn(left) === `${LINE}左右`)
    left.setLink(null)
    await saved(left)
    await until(() => sessionOf(right).facts.get().pendingPlaces === 0)
  }))

test('[P3] a tab stores another tab’s edit, which therefore survives if that tab is killed first', () =>
  play(async ({ ai, open, reopen, wait }) => {
    const [killed, other] = [await open(ai), await open(ai)]
    ai.setLink('down')
    type(killed, '甲')
    killed.end(false)
    await wait(100)
    await reopen(other)
    expect([lineIn(other), sessionOf(other).facts.get().pendingPlaces]).toEqual([`${LINE}甲`, 1])
  }))

test('a tab broadcasts its typing only while another one is open', () =>
  play(async ({ ai, open, saved, wait }) => {
    const left = await open(ai)
    const postsOfTyping = async (): Promise<number> => {
      const before = left.page.posted.length
      type(left, '字')
      await saved(left)
      return left.page.posted.length - before
    }
    expect(await postsOfTyping()).toBe(0)
    const others = [await open(ai), await open(ai)]
    for (const other of others) {
      expect(await postsOfTyping()).toBeGreaterThan(0)
      other.closePlan()
      await wait(100)
    }
    expect(await postsOfTyping()).toBe(0)
  }))

test('[L2] another person on the same device sees nothing of unsynced work, and sends none of it', () =>
  play(async ({ ai, bo, open, saved, wait, onServer }) => {
    const tab = await open(ai)
    ai.setLink('down')
    type(tab, '草稿')
    tab.closePlan()
    await wait(100)
    ai.cookie = bo.cookie
    ai.setLink(null)
    tab.openPlan(bo.member.me)
    await saved(tab)
    expect([lineIn(tab), onServer()]).toEqual([LINE, LINE])
  }))

test.each([
  ['nobody', 'a socket', null],
  ['somebody else', 'a socket', null],
  ['somebody else', 'HTTP', 'no sockets'],
] as const)('[L2] while %s is signed in, a tab on %s says so and keeps its edits', (who, _name, fault) =>
  play(async ({ ai, bo, open, until, saved, wait, onServer }) => {
    const tab = await open(ai, fault)
    ai.setLink('down')
    type(tab, '草稿')
    ai.cookie = who === 'nobody' ? '' : bo.cookie
    ai.setLink(fault)
    await until(() => tab.status === 'refused')
    await wait(30_000)
    const facts = { refused: 'signed-out', pendingPlaces: 1, storedLocally: true }
    expect([sessionOf(tab).facts.get(), onServer()]).toMatchObject([facts, LINE])
    ai.cookie = ai.member.cookie
    await saved(tab)
    expect(onServer()).toBe(`${LINE}草稿`)
  }),
)

test.each(TRANSPORTS)(
  '[L3] over %s, two tabs set refused work aside once, and it can be applied later',
  (_name, fault) =>
    play(async ({ ai, open, until, saved, wait, reopen, setRole, onServer }) => {
      const [tab, other] = [await open(ai, fault), await open(ai, fault)]
      ai.setLink('down')
      type(tab, '甲')
      setRole(ai, 'delegate')
      ai.setLink(fault)
      await until(() => setAsideIn(tab).length > 0 && setAsideIn(other).length > 0)
      other.end(true)
      await reopen(tab)
      await saved(tab)
      const edits = [{ base: LINE, ours: `${LINE}甲`, theirs: LINE }]
      expect([lineIn(tab), tab.editable, setAsideIn(tab)]).toMatchObject([
        LINE,
        null,
        [{ reason: 'not-allowed', edits }],
      ])

      setRole(ai, 'member')
      await wait(60_000)
      expect(onServer()).toBe(LINE)
      const [work] = setAsideIn(tab)
      void sessionOf(tab).applySetAside(work?.id ?? '', work?.edits[0]?.key ?? '')
      await until(() => onServer() === `${LINE}甲` && setAsideIn(tab).length === 0)
    }),
)

test('[L3] set-aside edits that were dropped stay away after reopening', () =>
  play(async ({ ai, open, until, saved, reopen, setRole }) => {
    const tab = await open(ai)
    setRole(ai, 'delegate')
    type(tab, '甲')
    await until(() => setAsideIn(tab).length > 0)
    void sessionOf(tab).dropSetAside(setAsideIn(tab)[0]?.id ?? '')
    await reopen(tab)
    await saved(tab)
    expect(setAsideIn(tab)).toEqual([])
  }))

test.each(TRANSPORTS)(
  '[P3] over %s, an edit whose predecessor is missing is retried, and then set aside',
  (_name, fault) =>
    play(async ({ world, ai, open, until, saved, reopen }) => {
      const tab = await open(ai, fault)
      const doc = new Y.Doc()
      Y.applyUpdate(doc, Y.encodeStateAsUpdate(docOf(tab)))
      appendWord(doc, 1, '丢了的')
      const vector = Y.encodeStateVector(doc)
      appendWord(doc, 1, '还在的')
      const row = { key: 'k', update: Y.encodeStateAsUpdate(doc, vector), pending: true, places: ['b2'] }
      await reopen(tab, (db) => db.run('readwrite', 'rows', async (tx) => tx.objectStore('rows').put(row)))
      const start = world.clock.now
      await until(() => setAsideIn(tab).length > 0, 120_000)
      expect(world.clock.now - start).toBeGreaterThan(10_000)
      expect(setAsideIn(tab)).toMatchObject([{ edits: [{ ours: '还在的' }] }])
      await saved(tab)
    }),
)

test('without IndexedDB, the status warns of an edit until the server has it', () =>
  play(
    async ({ ai, open, saved, onServer }) => {
      const tab = await open(ai)
      type(tab, '甲')
      expect(tab.status).toBe('broken')
      await saved(tab)
      expect(onServer()).toBe(`${LINE}甲`)
    },
    { withoutStorage: 0 },
  ))

test('a deleted plan’s not-found status persists offline, until the server has the plan again', () =>
  play(async ({ world, ai, open, until, saved, reopen }) => {
    const tab = await open(ai)
    const refused = (): string | null => sessionOf(tab).facts.get().refused
    await world.server.chair().send('DELETE', `/plans/${world.committee.plan}`)
    await until(() => refused() === 'not-found')
    ai.setLink('down')
    await reopen(tab)
    expect(refused()).toBe('not-found')
    await world.server.chair().send('POST', `/trash/${world.committee.plan}/restore`)
    ai.setLink(null)
    await saved(tab)
    ai.setLink('down')
    await reopen(tab)
    expect(refused()).toBeNull()
  }))

test('a server fault followed by an outage shows as offline, not refused', () =>
  play(async ({ ai, open, until }) => {
    const tab = await open(ai)
    tab.link.proxy = refusal('server-fault', 500)
    ai.setLink('down')
    await until(() => tab.status === 'refused')
    tab.link.proxy = null
    await until(() => tab.status === 'offline')
  }))

test('[T3] a reader sends no formatting cleanup for colleagues’ edits, even after reopening', () =>
  play(async ({ ai, bo, cai, open, until, saved, wait, reopen, setRole }) => {
    const [reader, one, other] = [await open(ai), await open(bo), await open(cai)]
    setRole(ai, 'reader')
    textIn(one)?.format(1, 2, { bold: {} })
    await wait(3_000)
    // Each deletes half of the bold run, which leaves its markers empty.
    textIn(one)?.delete(1, 1)
    textIn(other)?.delete(2, 1)
    await until(() => lineIn(reader) === '组游。')
    expect(sessionOf(reader).facts.get().pendingPlaces).toBe(0)
    await reopen(reader)
    await saved(reader)
    await wait(3_000)
    expect([lineIn(reader), reader.recent.socket.length]).toEqual(['组游。', 2])
  }))

test('[L3] an edit that the relay has is not offered when another tab has replaced the cleared copy', () =>
  play(async ({ ai, bo, open, until, saved, wait, onServer }) => {
    const [first, colleague] = [await open(ai), await open(bo)]
    first.setLink('deaf')
    type(first, '甲')
    await until(() => lineIn(colleague) === `${LINE}甲`)
    type(colleague, '乙')
    await until(() => onServer() === `${LINE}甲乙`)
    // The first tab cannot write its copy anew before the second has stored one.
    ai.storage.outages.add({ fault: 'dead', isTextOnly: true, users: [first] })
    ai.storage.evict()
    await saved(ai.openTab())
    await wait(100)
    ai.storage.outages.clear()
    await until(() => lineIn(first) === `${LINE}甲乙`)
    expect(setAsideIn(first).flatMap(({ edits }) => edits)).toEqual([])
  }))

test.for([
  ['is merged once the store works', false],
  ['stays deleted if its author took it from the list and then deleted it', true],
] as const)('[O3] unsent work that a full store kept from its merge after a restore %s', ([, isTaken]) =>
  play(async ({ world, ai, open, until, saved, wait, onServer }) => {
    const tab = await open(ai)
    ai.setLink('down')
    type(tab, '甲')
    await wait(1_000)
    world.server.restore()
    ai.setLink(null)
    await until(() => tab.editable === null)
    await until(() => ai.storage.rows.length === 0)
    ai.storage.outages.add({ fault: 'full', isTextOnly: true })
    await wait(20_000)
    const offers = setAsideIn(tab).flatMap(({ id, edits }) => edits.map((edit) => ({ ...edit, id })))
    expect([tab.status, onServer(), offers.map(({ ours }) => ours)]).toEqual(['broken', LINE, [`${LINE}甲`]])
    if (isTaken) {
      for (const { id, key } of offers) void sessionOf(tab).applySetAside(id, key)
      await until(() => onServer() === `${LINE}甲`)
      textIn(tab)?.delete(LINE.length, 1)
    }
    ai.storage.outages.clear()
    await saved(tab)
    await wait(20_000)
    await open(ai)
    expect([onServer(), setAsideIn(tab)]).toEqual([isTaken ? LINE : `${LINE}甲`, []])
  }),
)
