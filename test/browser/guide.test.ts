import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { openKept } from '../harness/browser.ts'
import { inBrowser } from '../harness/inBrowser.ts'

const { server, chair, contextFor } = await inBrowser({ ownServer: true })

test('the guide opens from the account menu, fits a phone and keeps its text offline', async () => {
  const context = await contextFor(chair, { kept: true })
  const app = await openKept(context, chair, await chair.createPlan(SCHOOL_YEAR))
  await app.getByRole('button', { name: chair.me.user.name }).click()
  const [guide] = await Promise.all([
    context.waitForEvent('page'),
    app.getByRole('menuitem', { name: '使用指南' }).click(),
  ])
  await guide.setViewportSize({ width: 360, height: 720 })
  await guide.getByRole('img', { name: '在手机上投票' }).waitFor()
  await guide.waitForLoadState()
  expect(
    await guide.evaluate(async () => ({
      overflows: document.documentElement.scrollWidth > innerWidth,
      brokenImages: [...document.images].filter((image) => image.naturalWidth === 0).map(({ src }) => src),
      brokenLinks: [...document.links]
        .map(({ hash }) => decodeURIComponent(hash.slice(1)))
        .filter((id) => id !== '' && document.getElementById(id) === null),
      cachesImages: (await Promise.all([...document.images].map(({ src }) => caches.match(src)))).some(
        Boolean,
      ),
    })),
  ).toEqual({ overflows: false, brokenImages: [], brokenLinks: [], cachesImages: false })
  expect(await violations(guide)).toEqual([])
  expect(await (await fetch(guide.url())).text()).toContain('<h1>共拟使用指南</h1>')

  await server.stop()
  await guide.reload()
  expect(await guide.title()).toBe('共拟使用指南')
})
