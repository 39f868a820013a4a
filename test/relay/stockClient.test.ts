import { execFile } from 'node:child_process'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { WebsocketProvider } from 'y-websocket'
import * as Y from 'yjs'
import { z } from 'zod'
import { BODY, FRONT, SCHEMA_VERSION, TEXT_SCHEMA } from '#shared/text/schema.ts'
import { basisFrame, SUBPROTOCOL, SUBPROTOCOL_PREFIX } from '#shared/wire/messages.ts'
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
  const doc = new Y.Doc()
  const provider = new WebsocketProvider(`${server.url.replace('http', 'ws')}/sync/text`, plan, doc, {
    WebSocketPolyfill: Authorized as unknown as typeof globalThis.WebSocket,
    disableBc: true,
    protocols,
  })
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  const error = vi.spyOn(console, 'error').mockReturnValue()
  onTestFinished(() => {
    provider.destroy()
    page.close()
    warn.mockRestore()
    error.mockRestore()
  })
  /** What the provider reports next. */
  const outcome = () =>
    new Promise<string>((resolve) => {
      provider.once('closed', ({ code, reason }) => resolve(`${code} ${reason}`))
      provider.on('sync', (isSynced) => isSynced && resolve('synced'))
    })
  await outcome()
  const reconnect = (): Promise<string> => {
    provider.connect()
    return outcome()
  }
  const text = (): string => doc.getXmlFragment(BODY).toJSON()
  return { plan, token, page, saved, doc, provider, sockets, warn, outcome, reconnect, text }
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

test.each<[string, Edit, Edit]>([
  ['a figure', replace(0, '3', '5'), replace(0, '3', '4')],
  ['a figure, alike', replace(0, '3', '5'), replace(0, '3', '5')],
  ['two digits of a figure', replace(0, '0', ''), replace(0, '3', '4')],
  ['a figure, only by deleting', replace(0, '3', '5'), replace(0, '0', '')],
  ['a date', replace(1, '5', '6'), replace(1, '12', '31')],
  ['a name', replace(1, '王丽', '李明'), replace(1, '丽', '芳')],
  ['an empty block', fill('5000元'), fill('4000元')],
  ['a month', months('5'), months('6')],
  ['the title', front('title', '甲'), front('title', '乙')],
  ['a block that the colleague deleted', remove, replace(0, '3', '4')],
  ['a block that the script deleted', replace(0, '3', '5'), remove],
])(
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

test.each<[string, Edit, Edit]>([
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
  // As a page changes a figure.
  page.raw(basisFrame({ seq: 1_000, graceMs: 0, exclusive: true, madeAt: 0 }))
  doc.once('update', () => replace(0, '2', '6')(doc))
  replace(0, '春游', '2次春游')(page.doc)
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
