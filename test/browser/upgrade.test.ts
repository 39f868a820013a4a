import { expect, onTestFinished, test } from 'vitest'
import * as Y from 'yjs'
import { planScope } from '../../server/store/record/journal.ts'
import { randomId } from '../../server/store/secrets.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { BODY, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SUBPROTOCOL_PREFIX } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { post } from '../harness/adoption.ts'
import { fullStack } from '../harness/fullStack.ts'
import { startOffice } from '../harness/office.ts'
import { isUpdate, sentFrames } from '../harness/sentFrames.ts'
import { source } from '../harness/programs.ts'
import { openRaw } from '../harness/rawClient.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { logRows, startTestServer, textFor, withStore } from '../harness/testServer.ts'

const { newDevice } = await fullStack()

test('[soak] comments arrive on the socket; an unknown kind of event offers a reload, which keeps a draft', async () => {
  // Its own server, because the unknown event would fail the check that ends the main journeys.
  const { server, chair, member } = await startTestServer()
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const laptop = await (await newDevice(member, { serviceWorker: true })).openPlan(plan)
  const { page, comments } = laptop
  const receive = async (text: string) => {
    await post(chair, plan, { kind: 'comment', anchor: ANCHOR, text })
    await comments.shows(text)
  }
  await laptop.installed()
  await comments.open()
  await receive('第一条意见')
  await comments.startOnSection()
  await comments.draft.fill('还没写完')

  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await receive('第二条意见')
  expect(requests.filter((url) => url.includes('/events'))).toEqual([])

  const [id, author] = [EventId.parse(randomId()), UserId.parse(randomId())]
  const unknown = { id, author, at: 1, body: { kind: 'applause' } }
  await withStore(server, (store) => store.journal.append(planScope(plan), unknown))
  await receive('第三条意见')
  // Another script URL makes the browser install a new version.
  await page.evaluate(async () => {
    await navigator.serviceWorker.register('/sw.js?next')
  })
  await Promise.all([page.waitForEvent('load'), laptop.sync.updateNote.button('刷新').click()])
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.scriptURL))
    .toContain('?next')
  await comments.open()
  await expect.poll(() => comments.draft.inputValue()).toBe('还没写完')
})

test('[W13] after an upgrade to a newer schema, old pages are read-only, say so and send no updates', async () => {
  const { server, chair, member } = await startTestServer()
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const openBefore = await newDevice(member)
  const openAfter = await openBefore.newTab()
  const tabs = [openBefore, openAfter]
  const sent = sentFrames(tabs)
  await openBefore.openPlan(plan)
  await server.stop()
  await openBefore.status('offline').waitFor()

  const hook = source('test/fixtures/nextSchema.mjs')
  server.command = [process.execPath, '--import', hook, source('server/main.ts')]
  await server.start()
  const newer = await openRaw(chair, plan, { subprotocol: `${SUBPROTOCOL_PREFIX}${SCHEMA_VERSION + 1}` })
  expect(newer.access).toMatchObject({ mayWrite: true, schema: SCHEMA_VERSION + 1 })
  const unknown = new Y.XmlElement('seal')
  unknown.insert(0, [new Y.XmlText('新版才有的一块')])
  newer.doc.getXmlFragment(BODY).insert(1, [unknown])
  const [first] = newer.doc.getXmlFragment(BODY).toArray()
  if (first instanceof Y.XmlElement) first.setAttribute('colour', 'red')
  await newer.until(() => newer.acked === newer.sent)
  const rows = logRows(server, plan)

  await openBefore.reconnect()
  await openAfter.openPlan(plan)
  for (const tab of tabs) {
    await tab.page.bringToFront()
    await tab.shows('页面版本太旧')
    await tab.ready()
    await tab.readOnlyText.click()
    await tab.type('旧版写的')
  }
  // Others' edits still arrive, also beside unknown content.
  newer.type('新版写的一段')
  for (const tab of tabs) {
    await tab.shows('新版写的一段')
    await expect.poll(() => tab.editor.content()).not.toContain('旧版写的')
  }
  expect(sent.filter(isUpdate)).toEqual([])
  expect(sent.length).toBeGreaterThan(0)
  expect(logRows(server, plan)).toBe(rows + 1)
  const text = await textFor(chair, plan)
  expect(text).toBe(newer.text())
  expect(text).toContain('<seal>新版才有的一块</seal>')
  newer.close()
})

test('[soak][W13] a page that the upgraded relay will not sync with shows one notice, and keeps its work', async () => {
  const server = await startOffice('gongni.test', { TEST_SAME_TEXT_SCHEMA: '1' })
  const chair = await foundCommittee(server)
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const laptop = await (await newDevice(chair)).openPlan(plan)
  await laptop.cached()
  await server.stop()
  await laptop.replace('实现安全生产', '', '全年')
  await laptop.sync.says('离线·待同步 1 处')

  server.upgrade()
  const hooks = ['otherDist', 'nextSchema'].flatMap((name) => [
    '--import',
    source(`test/fixtures/${name}.mjs`),
  ])
  server.command = [process.execPath, ...hooks, source('server/main.ts')]
  await server.start()
  await laptop.reconnect()
  await laptop.sync.says('未能同步·1 处在本机')
  const { page } = laptop
  await page.getByText('有新版本').waitFor({ state: 'attached' })
  expect(await page.locator(':is(.plan-banner, .app-note):visible').allInnerTexts()).toEqual([
    expect.stringMatching(/^页面版本太旧，请刷新后继续编辑。\s*刷新$/u),
  ])
  expect(await page.locator('body').innerHTML()).not.toContain('可以继续写')
  expect(await laptop.readOnlyText.innerText()).toContain('安全生产全年')
  const newer = await openRaw(chair, plan, { subprotocol: `${SUBPROTOCOL_PREFIX}${SCHEMA_VERSION + 1}` })
  expect(newer.text()).toContain('实现安全生产零事故')
  newer.close()

  // The server might read the text differently, so the page asks for a reload and sends no fingerprint.
  const { adoption } = laptop
  await adoption.openForm()
  await adoption.form.setMethod(/已开会/u)
  await adoption.form.setCounts({ 应到: 5 })
  await adoption.form.setUnanimous()
  await adoption.form.adoptButton.click()
  await adoption.form.shows('页面版本太旧')
  expect(await (await chair.request('GET', `/plans/${plan}/events`)).text()).not.toContain('meeting-recorded')
})
