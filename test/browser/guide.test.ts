import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, newDevice } = await fullStack()

test('the guide opens at the current page’s part, fits a phone and keeps its text offline', async () => {
  const app = await (await newDevice(chair, { serviceWorker: true })).goto('/committee')
  await app.installed()
  const [guide] = await Promise.all([app.page.context().waitForEvent('page'), app.account.pick('使用指南')])
  await guide.locator('h3:target', { hasText: '管理成员' }).waitFor()
  await guide.setViewportSize({ width: 360, height: 720 })
  await guide.getByRole('img', { name: '材料页' }).waitFor()
  await guide.waitForLoadState()
  await expect
    .poll(() =>
      guide.evaluate(async () => ({
        overflows: document.documentElement.scrollWidth > innerWidth,
        brokenImages: [...document.images].filter((image) => image.naturalWidth === 0).map(({ src }) => src),
        // Links to the guide's other pages are checked in test/unit/guide.test.ts.
        brokenLinks: [...document.links]
          .filter(({ pathname }) => pathname === location.pathname)
          .map(({ hash }) => decodeURIComponent(hash.slice(1)))
          .filter((id) => id !== '' && document.getElementById(id) === null),
        cachesImages: (await Promise.all([...document.images].map(({ src }) => caches.match(src)))).some(
          Boolean,
        ),
        cachesText: (await caches.match('/guide/index.html')) !== undefined,
      })),
    )
    .toEqual({ overflows: false, brokenImages: [], brokenLinks: [], cachesImages: false, cachesText: true })
  expect(await violations(guide)).toEqual([])
  expect(await (await fetch(guide.url())).text()).toContain('<h1>共拟使用指南</h1>')

  await app.goOffline()
  expect((await guide.reload())?.fromServiceWorker()).toBe(true)
  await expect.poll(() => guide.title()).toBe('共拟使用指南')
})

test('[soak] in English, Help opens the English guide at the same part, and it fits a phone', async () => {
  const app = await (await newDevice(chair, { locale: 'en-GB' })).goto('/committee')
  const [guide] = await Promise.all([app.page.context().waitForEvent('page'), app.account.pick('User guide')])
  await guide.locator('h3:has(:target)', { hasText: 'Manage people' }).waitFor()
  await guide.setViewportSize({ width: 360, height: 720 })
  await guide.waitForLoadState()
  await expect
    .poll(() =>
      guide.evaluate(() => ({
        overflows: document.documentElement.scrollWidth > innerWidth,
        showsImages: [...document.images].every((image) => image.naturalWidth > 0),
      })),
    )
    .toEqual({ overflows: false, showsImages: true })
  expect(await violations(guide)).toEqual([])
})
