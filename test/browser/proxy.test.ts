import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fastForwardUntil } from '../harness/clock.ts'
import { fullStack } from '../harness/fullStack.ts'
import { Proxy } from '../harness/proxy.ts'
import { OFFICE_HOST } from '../harness/relayProcess.ts'
import { startTestServer } from '../harness/testServer.ts'

const { newDevice } = await fullStack()

test('[soak][W16][L1] behind a proxy that blocks WebSockets two people edit over HTTP, until sockets work again', async () => {
  const proxy = await new Proxy().start()
  const { server, chair, member } = await startTestServer(
    { GONGNI_URL: proxy.url.replace('127.0.0.1', OFFICE_HOST) },
    proxy.target,
  )
  onTestFinished(async () => {
    await server.remove()
    proxy.close()
  })
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [left, right] = [await newDevice(chair), await newDevice(member)]
  const pages = [left.page, right.page]
  for (const page of pages) await page.clock.install()

  // The first socket is never answered, and later ones are refused.
  proxy.sockets = 'swallow'
  await left.goto(`/plan/${plan}`)
  await expect.poll(() => proxy.upgrades).toBe(1)
  proxy.sockets = 'refuse'
  await right.openPlan(plan)
  await fastForwardUntil([left.page], () => left.status('saved').isVisible())

  await left.append('教工书画展', '（主席写的）')
  await right.append('会员例会', '（李老师写的）')
  const hasBoth = async ({ editor }: typeof left) => /李老师写的.*主席写的/u.test(await editor.content())
  await fastForwardUntil(pages, async () => (await hasBoth(left)) && hasBoth(right))
  await expect.poll(() => right.editor.lines()).toEqual(await left.editor.lines())
  for (const device of [left, right]) await device.ready()

  // Carets only travel on sockets.
  proxy.sockets = 'pass'
  await fastForwardUntil(pages, async () => (await left.editor.carets().count()) > 0)
  const { exchanges } = proxy
  await right.type('现场')
  await left.editor.block('现场').waitFor()
  await right.ready()
  expect(proxy.exchanges).toBe(exchanges)
})
