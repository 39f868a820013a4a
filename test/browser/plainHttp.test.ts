/** Starting offline without a service worker. GONGNI_TEST_PLAN names another text file to do it with. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import type { Device } from '../harness/device.ts'
import {
  closerOf,
  evict,
  type OfficeServer,
  primed,
  startBrowser,
  startOffice,
  WECHAT,
} from '../harness/office.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { textFor } from '../harness/testServer.ts'

const file = process.env['GONGNI_TEST_PLAN']
const TEXT = `${file === undefined ? SCHOOL_YEAR : readFileSync(file, 'utf8')}\n未尽事宜另行商定。`

async function write(device: Device, words: string): Promise<void> {
  await device.append('未尽事宜另行商定', words)
  await device.sync.says(/^离线·待同步/u)
}

const releaseOf = ({ page }: Device): Promise<string | null> =>
  page.locator('meta[name="gongni-release"]').getAttribute('content')

/** Opens each address while another program answers at the server's port, and writes its status into the plan. */
async function writeBehindRouter(
  server: OfficeServer,
  device: Device,
  visits: [address: string, status: number, body: string][],
): Promise<void> {
  let answer = { status: 200, body: '' }
  const asked: string[] = []
  const router = createServer(({ url = '' }, response) => {
    asked.push(url)
    response.writeHead(answer.status, { 'cache-control': 'max-age=86400' }).end(answer.body)
  })
  onTestFinished(() => void router.close())
  await once(router.listen(Number(new URL(server.url).port), '127.0.0.1'), 'listening')
  let tab = device
  for (const [address, status, body] of visits) {
    answer = { status, body }
    asked.length = 0
    // A new tab, because going to the address that a tab already has is a reload.
    const previous = tab
    tab = await (await previous.newTab()).goto(address)
    await previous.page.close()
    await write(tab, `（${status}）`)
    // The loader has asked, and so has the priming.
    await expect.poll(() => asked.filter((url) => url === '/release.json').length).toBeGreaterThan(1)
    expect(asked.filter((url) => !/^\/(api|sync|release\.json|healthz|favicon)/u.test(url))).toEqual([])
  }
  await tab.page.close()
  router.closeAllConnections()
  await once(router.close(), 'close')
}

/** A member comes by her invitation in WeChat, once, and does not open the other plan. Then the server stops. */
async function afterOneVisit() {
  const [server, home] = [await startOffice('gongni.test'), tempFolder()]
  const chair = await foundCommittee(server)
  const [plan, other] = [await chair.createPlan(TEXT), await chair.createPlan(TEXT)]
  const { link } = await chair.invite('member', plan)
  /** Opens an address in a new browser process, and closes that after `work`. */
  const sessionAs =
    (identity: { userAgent?: string }) =>
    async (address: string, work: (device: Device) => Promise<unknown>): Promise<void> => {
      const device = await startBrowser(home, server.origin, identity)
      const close = closerOf(device.page)
      await device.page.goto(new URL(address, server.origin).href, { waitUntil: 'commit' })
      await work(device)
      await close()
    }
  const [inWeChat, inBrowser] = [sessionAs({ userAgent: WECHAT }), sessionAs({})]
  await inWeChat(link, async (device) => {
    await device.entry.join('李老师')
    await primed(device, other)
  })
  await server.stop()
  return { server, home, chair, plan, other, link, inWeChat, inBrowser }
}

test('[L5] on plain http, plans open with the server off: by any link, whatever else answers, and after an upgrade', async () => {
  const { server, chair, plan, other, link, inWeChat, inBrowser } = await afterOneVisit()
  await inWeChat(link, async (device) => {
    await write(device, '（邀请）')
    expect(device.id).toBe(plan)
    await device.comments.open()
    await device.comments.startOnSection()
    await device.comments.post('晚上想到的意见')
    await device.comments.shows('晚上想到的意见')
    await write(await device.goto(`/plan/${other}`), '（没打开过的计划）')
    await writeBehindRouter(server, device, [
      [link.replace('#', '?from=groupmessage#'), 401, '{"refusal":"signed-out"}'],
      [`/plan/${plan}?from=singlemessage&isappinstalled=0`, 404, '{"refusal":"not-found"}'],
      [`/plan/${plan}`, 200, '{"name":"router","assets":[]}'],
    ])
  })

  const second = server.upgrade()
  await server.start()
  await inBrowser(`/plan/${other}`, async (device) => {
    await expect.poll(() => releaseOf(device)).toBe(second.name)
    await device.ready()
    await primed(device, plan)
    expect(await textFor(chair, other)).toContain('（没打开过的计划）')
    // The plan that is not open is sent too.
    const events = async (): Promise<string> => (await chair.request('GET', `/plans/${plan}/events`)).text()
    await expect.poll(events).toContain('晚上想到的意见')
    await expect.poll(() => textFor(chair, plan)).toContain('（邀请）（401）（404）（200）')
    await server.stop()
    await write(await device.goto(link), '（升级）')
    await expect.poll(() => releaseOf(device)).toBe(second.name)
    await expect.poll(() => device.text('https').count()).toBe(0)
    await server.start()
    await device.ready()
  })
  expect(await textFor(chair, plan)).toContain('（200）（升级）')
})

test('[soak][L5] on plain http, a visit puts back the chunks that were evicted, across upgrades', async () => {
  const { server, home, chair, plan, other, inBrowser } = await afterOneVisit()
  const second = server.upgrade()
  await server.start()
  await inBrowser(`/plan/${other}`, async (device) => {
    await expect.poll(() => releaseOf(device)).toBe(second.name)
    await device.ready()
    await primed(device, plan)
  })
  await server.stop()

  evict(home, second.assets.find((path) => path.includes('-index-')) ?? 'the entry script')
  const third = server.upgrade()
  await inBrowser(`/plan/${plan}`, async (device) => {
    await device.entry.incompleteNotice.waitFor()
    await server.start()
    await device.ready()
    await primed(device, other)
  })

  // Any visit puts back a chunk that the page itself does not need.
  evict(home, third.assets.find((path) => path.includes('-editor-')) ?? 'the editor')
  await inBrowser('/', (device) => primed(device, other))
  await server.stop()
  await inBrowser(`/plan/${plan}`, async (device) => {
    await write(device, '（再升级）')
    await expect.poll(() => releaseOf(device)).toBe(third.name)
    await expect(device.reload()).rejects.toThrow('ERR_CONNECTION_REFUSED')
    const again = await (await device.newTab()).goto(`/plan/${plan}`)
    await again.editor.block('（再升级）').waitFor()
    await server.start()
    await again.ready()
  })
  expect(await textFor(chair, plan)).toContain('（再升级）')
})
