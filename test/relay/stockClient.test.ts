import { execFile } from 'node:child_process'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { WebsocketProvider } from 'y-websocket'
import * as Y from 'yjs'
import { z } from 'zod'
import { BODY, FRONT, SCHEMA_VERSION, TEXT_SCHEMA } from '#shared/text/schema.ts'
import { SUBPROTOCOL, SUBPROTOCOL_PREFIX } from '#shared/wire/messages.ts'
import { TokenMade } from '#shared/wire/routes/tokens.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { gongni } from '../harness/command.ts'
import { docExample } from '../harness/docExample.ts'
import { type TestServer, startTestServer, textFor } from '../harness/testServer.ts'
import { openRaw, paragraphOf, RawClient } from '../harness/rawClient.ts'
import { RawExchange } from '../harness/rawExchange.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

const Token = z.object({ id: z.string(), url: z.string(), token: z.string() })

function runExample(...args: string[]): Promise<{ out: string; err: string }> {
  const node = ['--input-type=module', '--eval', docExample('develop/api.md', 'js'), '--']
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [...node, ...args], (_error, out, err) => resolve({ out, err }))
    onTestFinished(() => void child.kill())
  })
}

test('[W13] the documented y-websocket script edits a plan and stops when its token is revoked', async () => {
  const { chair, server } = fixture
  const plan = await chair.createPlan('一、指导思想\n以教职工为本。\n')
  const made = await gongni('token', `--plan=${plan}`, '--role', 'member', '--data', server.data)
  const { id, url, token } = Token.parse(JSON.parse(made.out))
  const running = runExample(url, token, '脚本添加的一段')
  await expect
    .poll(() => textFor(chair, plan), { timeout: 30_000, interval: 200 })
    .toContain('脚本添加的一段')
  expect((await gongni('token', 'revoke', id, '--data', server.data)).code).toBe(0)
  const { out, err } = await running
  expect(out).toContain('以教职工为本')
  expect(err).toContain('Closed: 4403 not-allowed')
  expect((await runExample(url, token, '再加一段')).err).toContain('401')
})

const LINES = ['四月组织春游，经费3000元。', '5月12日举办歌会，由王丽负责。', '以教职工为本。']

/** What the provider reports next. */
const outcomeOf = (provider: WebsocketProvider): Promise<string> =>
  new Promise((resolve) => {
    provider.once('closed', ({ code, reason }) => resolve(`${code} ${reason}`))
    provider.on('sync', (isSynced) => isSynced && resolve('synced'))
  })

/** A plan of LINES that is open on the chair's page and in the real y-websocket provider. */
async function openBoth(protocols: string[] = []) {
  const { chair, server } = fixture
  const plan = await chair.createPlan('一、指导思想\n')
  const page = await openRaw(chair, plan)
  const body = page.doc.getXmlFragment(BODY)
  body.insert(0, [...LINES.map(paragraphOf), new Y.XmlElement('paragraph')])
  const saved = () => page.until(() => page.acked === page.sent)
  await saved()
  const made = await chair.request('POST', `/plans/${plan}/tokens`, { name: '脚本', role: 'member' })
  const { token } = TokenMade.parse(await made.json())
  const sockets: WebSocket[] = []
  class Authorized extends WebSocket {
    constructor(url: string, offered: string[]) {
      super(url, offered, { headers: { authorization: `Bearer ${token}` } })
      sockets.push(this)
    }
  }
  const dial = (doc: Y.Doc): WebsocketProvider => {
    const provider = new WebsocketProvider(`${server.url.replace('http', 'ws')}/sync/text`, plan, doc, {
      WebSocketPolyfill: Authorized as unknown as typeof globalThis.WebSocket,
      disableBc: true,
      protocols,
    })
    onTestFinished(() => provider.destroy())
    return provider
  }
  const doc = new Y.Doc()
  const provider = dial(doc)
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  const error = vi.spyOn(console, 'error').mockReturnValue()
  onTestFinished(() => {
    page.close()
    warn.mockRestore()
    error.mockRestore()
  })
  const outcome = () => outcomeOf(provider)
  await outcome()
  const reconnect = (): Promise<string> => {
    provider.connect()
    return outcome()
  }
  const text = (): string => doc.getXmlFragment(BODY).toJSON()
  return { plan, token, page, saved, doc, provider, dial, sockets, warn, outcome, reconnect, text }
}

type Edit = (doc: Y.Doc) => void

const blockOf = (doc: Y.Doc, line: number): Y.XmlElement => doc.getXmlFragment(BODY).get(line) as Y.XmlElement

const replace =
  (line: number, old: string, words: string): Edit =>
  (doc) => {
    const text = blockOf(doc, line).get(0) as Y.XmlText
    const at = text.toJSON().indexOf(old)
    text.delete(at, old.length)
    text.insert(at, words)
  }
const remove: Edit = (doc) => doc.getXmlFragment(BODY).delete(0)
const fill =
  (words: string): Edit =>
  (doc) =>
    blockOf(doc, 3).insert(0, [new Y.XmlText(words)])
const months =
  (value: string): Edit =>
  (doc) =>
    blockOf(doc, 0).setAttribute('months', value)
const front =
  (key: string, value: string): Edit =>
  (doc) =>
    void doc.getMap(FRONT).set(key, value)
const append =
  (words: string): Edit =>
  (doc) =>
    doc.getXmlFragment(BODY).push([paragraphOf(words)])

const atOnce =
  (...edits: Edit[]): Edit =>
  (doc) =>
    doc.transact(() => edits.forEach((edit) => edit(doc)))

type Case = [what: string, theirs: Edit, ours: Edit]

/** Clashes that the script's update shows by itself. */
const SHOWN: Case[] = [
  ['a figure', replace(0, '3', '5'), replace(0, '3', '4')],
  ['a figure, alike', replace(0, '3', '5'), replace(0, '3', '5')],
  ['a digit and the whole figure', replace(0, '3', '5'), atOnce(replace(0, '3000', '4000'))],
  ['the first and the second digit', replace(0, '3', '5'), atOnce(replace(0, '0', '5'))],
  [
    'a figure and the whole block',
    replace(0, '3000', '5000'),
    atOnce(replace(0, LINES[0] ?? '', '取消春游。')),
  ],
  ['a figure, and the words around it', replace(0, '，经费3000元', ''), replace(0, '3', '4')],
  ['a date', replace(1, '5', '6'), replace(1, '12', '31')],
  ['a name', replace(1, '王丽', '李明'), replace(1, '丽', '芳')],
  ['an empty block', fill('5000元'), fill('4000元')],
  ['a month', months('5'), months('6')],
  ['the title', front('title', '甲'), front('title', '乙')],
  ['the title, twice', front('title', '甲'), atOnce(front('title', '乙'), front('title', '丙'))],
  ['a block that the colleague deleted', remove, replace(0, '3', '4')],
]
/** One side only deletes, so only what the script had received tells. */
const DELETING: Case[] = [
  ['a figure, by deleting a digit', replace(0, '0', ''), replace(0, '3', '4')],
  ['a figure, only by deleting', replace(0, '3', '5'), replace(0, '0', '')],
  ['a block that the script deleted', replace(0, '3', '5'), remove],
]
/** One side deletes exactly what the other replaces. */
const DELETING_ALIKE: Case[] = [
  ['a name that the colleague only deleted', replace(1, '王丽', ''), replace(1, '王丽', '李明')],
  ['a name that the script only deleted', replace(1, '王丽', '李明'), replace(1, '王丽', '')],
]

test.each([...SHOWN, ...DELETING])(
  '[W13] a stock client that was offline is refused, and keeps its copy, if both changed %s',
  async (_what, theirs, ours) => {
    const { plan, page, saved, doc, provider, reconnect, text } = await openBoth()
    provider.disconnect()
    ours(doc)
    theirs(page.doc)
    await saved()
    const [own, kept] = [text(), page.text()]
    expect([await reconnect(), await reconnect()]).toEqual(['4409 conflict', '4409 conflict'])
    expect([text(), await textFor(fixture.chair, plan)]).toEqual([own, kept])
  },
)

test.each(SHOWN)(
  '[W13] a saved copy that is loaded after connecting is refused if both changed %s',
  async (_what, theirs, ours) => {
    const { plan, page, saved, doc, provider, dial } = await openBoth()
    provider.disconnect()
    ours(doc)
    theirs(page.doc)
    await saved()
    const later = dial(new Y.Doc())
    await outcomeOf(later)
    Y.applyUpdate(later.doc, Y.encodeStateAsUpdate(doc))
    expect(await outcomeOf(later)).toBe('4409 conflict')
    expect(await textFor(fixture.chair, plan)).toBe(page.text())
  },
)

test('[W13] a saved copy that is loaded after connecting is merged with edits of other words', async () => {
  const { page, saved, doc, provider, dial, text } = await openBoth()
  replace(0, '3', '5')(page.doc)
  await expect.poll(text).toContain('5000')
  provider.disconnect()
  for (const edit of [
    replace(0, '5', '6'),
    append('甲'),
    (copy: Y.Doc) => copy.getXmlFragment(BODY).delete(2),
  ])
    edit(doc)
  replace(0, '春游', '踏青')(page.doc)
  await saved()
  const later = dial(new Y.Doc())
  await outcomeOf(later)
  Y.applyUpdate(later.doc, Y.encodeStateAsUpdate(doc))
  await page.until(() => /踏青，经费6000元.*甲/su.test(page.text()))
})

/** Both edit before the script has read the colleague's edit. */
async function cross(theirs: Edit, ours: Edit) {
  const both = await openBoth()
  both.sockets[0]?.pause()
  theirs(both.page.doc)
  await both.saved()
  ours(both.doc)
  both.sockets[0]?.resume()
  return both
}

test.each([...SHOWN, ...DELETING, ...DELETING_ALIKE])(
  '[W13] a connected stock client is refused if both changed %s at the same moment',
  async (_what, theirs, ours) => {
    const { plan, page, outcome, reconnect } = await cross(theirs, ours)
    const kept = page.text()
    expect(await outcome()).toBe('4409 conflict')
    // Its document now has both edits.
    expect(await reconnect()).toBe('4409 conflict')
    expect(await textFor(fixture.chair, plan)).toBe(kept)
  },
)

const type =
  (at: number, words: string): Edit =>
  (doc) =>
    (blockOf(doc, 0).get(0) as Y.XmlText).insert(at, words)

test.each<Case>([
  ['type at one spot', type(6, '和'), type(6, '或')],
  ['type a figure and a word at one spot', type(4, '2次'), type(4, '大型')],
  ['change a word and a figure', replace(0, '春游', '踏青'), replace(0, '3', '4')],
  ['change two figures', replace(0, '四', '五'), replace(0, '3', '4')],
  ['delete the same word', replace(0, '组织', ''), atOnce(replace(0, '组织', ''), type(0, '拟'))],
  ['begin an empty block', fill('甲'), fill('乙')],
])(
  '[W13] a page and a connected stock client can %s in one block at the same moment',
  async (_what, theirs, ours) => {
    const { page, provider, text } = await cross(theirs, ours)
    await expect.poll(() => text() === page.text()).toBe(true)
    expect(provider.wsconnected).toBe(true)
  },
)

test.each<Case>([
  ['two blocks', replace(0, '3', '5'), replace(1, '王丽', '李明')],
  ['a block that the colleague deleted, and another', remove, replace(1, '12', '13')],
  ['the words and the month of a block', months('5'), replace(0, '3', '4')],
  ['two keys of the front matter', front('title', '甲'), front('issuer', '乙')],
  ['new blocks', append('甲'), append('乙')],
  ['nothing, though the colleague did', replace(0, '3', '5'), () => undefined],
])('[W13] a stock client that was offline syncs after edits of %s', async (_what, theirs, ours) => {
  const { plan, page, saved, doc, provider, reconnect, text } = await openBoth()
  // Edits that it has seen are no clash.
  for (const edit of [replace(0, '春游', '踏青'), replace(1, '歌会', '合唱')]) edit(page.doc)
  await expect.poll(text).toContain('合唱')
  provider.disconnect()
  ours(doc)
  theirs(page.doc)
  await saved()
  expect(await reconnect()).toBe('synced')
  await page.until(() => page.text() === text())
  expect(await textFor(fixture.chair, plan)).toBe(text())
})

test.each([[[]], [[SUBPROTOCOL]]])(
  '[W13] an edit that a program with the protocols %j makes while it reconnects is checked too',
  async (protocols) => {
    const { plan, page, saved, doc, provider, reconnect } = await openBoth(protocols)
    provider.disconnect()
    replace(0, '3', '5')(page.doc)
    await saved()
    provider.on('status', ({ status }) => status === 'connected' && replace(0, '3', '4')(doc))
    expect(await reconnect()).toBe('4409 conflict')
    expect(await textFor(fixture.chair, plan)).toContain('经费5000元')
  },
)

test('[W13] on a stalled link, a stock client’s edit is refused only if it clashes with one that it has not read', async () => {
  const { plan, page, saved, doc, sockets, warn, outcome, text } = await openBoth()
  doc.once('update', () => replace(0, '2', '6')(doc))
  atOnce(replace(0, '春游', '2次春游'))(page.doc)
  await page.until(() => page.text().includes('6次春游'))

  sockets[0]?.pause()
  replace(0, '3', '5')(page.doc)
  await saved()
  replace(1, '王丽', '李明')(doc)
  await page.until(() => page.text().includes('李明'))
  expect(text()).toContain('经费3000元')
  replace(0, '3', '4')(doc)
  replace(2, '为本', '为中心')(doc)
  const closed = outcome()
  sockets[0]?.resume()
  expect(await closed).toBe('4409 conflict')
  expect(warn).toHaveBeenCalledWith(expect.stringMatching(/^Permission denied.*conflict$/su))
  expect(await textFor(fixture.chair, plan)).toMatch(/经费5000元.*李明.*为本/u)
})

test('[W13][O10] a stock client learns of a move, whether it was online or not, and where to', async () => {
  const { chair, server } = fixture
  const { plan, token, doc, outcome, reconnect } = await openBoth()
  const closed = outcome()
  await chair.request('PUT', '/committee/move', { to: 'https://plan.example.org' })
  onTestFinished(async () => {
    await chair.request('DELETE', '/committee/move')
  })
  expect(await closed).toBe('4410 moving')
  replace(0, '3', '4')(doc)
  expect(await reconnect()).toBe('4410 moving')
  const head = await fetch(`${server.url}/api/plans/${plan}/head?wait=0`, {
    headers: { authorization: `Bearer ${token}` },
  })
  expect(await head.json()).toEqual({ refusal: 'moving', movingTo: 'https://plan.example.org' })

  await chair.request('DELETE', '/committee/move')
  expect(await reconnect()).toBe('synced')
  expect(await textFor(chair, plan)).toContain('经费4000元')
})

test('[W13] with an older schema that knows the text, a page gets none of it, and a program syncs', async () => {
  const { chair } = fixture
  const { plan, token } = await openBoth()
  const protocol = `${SUBPROTOCOL_PREFIX}${TEXT_SCHEMA}`
  const outdated = { schema: SCHEMA_VERSION, mayWrite: false }
  const page = new RawClient(chair, plan, { subprotocol: protocol })
  onTestFinished(() => page.close())
  await page.until(() => page.access !== null)
  expect(await new RawExchange(chair, plan).pull({ protocol })).toMatchObject({
    access: outdated,
    difference: false,
  })

  const program = await openRaw(chair, plan, { subprotocol: protocol, bearer: token })
  onTestFinished(() => program.close())
  expect(program.access).toMatchObject({ schema: TEXT_SCHEMA, mayWrite: true })
  const exchange = new RawExchange(chair, plan)
  exchange.type('轮询写的')
  expect(await exchange.push({ protocol, bearer: token })).toMatchObject({ acked: 1 })
  await program.until(() => program.text().includes('轮询写的'))
  expect([page.access, page.text(), page.resyncs]).toMatchObject([outdated, '', 0])
})

test('[H3] signing out closes a stock client with 4401 and a Gongni page with 1008', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const clients = [await openRaw(member, plan, { subprotocol: null }), await openRaw(member, plan)]
  await member.request('POST', '/logout')
  for (const client of clients) await client.until(() => client.closed !== null)
  expect(clients.map(({ closed }) => closed)).toEqual([4401, 1008])
})
