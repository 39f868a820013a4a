import { expect, test } from 'vitest'
import { type Release, RELEASE_PATH } from '#shared/wire/release.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'

const { server, chair, newDevice } = await fullStack()

/** Gzipped JavaScript, as on plain http. */
const MAX_READABLE_BYTES = 187_000
const MAX_EDITABLE_BYTES = 391_000

async function bytesOverTheWire(urls: readonly string[], encoding: string): Promise<number> {
  let total = 0
  for (const url of urls) {
    const { headers } = await fetch(url, { method: 'HEAD', headers: { 'accept-encoding': encoding } })
    expect(headers.get('content-encoding'), url).toBe(encoding)
    total += Number(headers.get('content-length'))
  }
  return total
}

test('little JavaScript loads between an invitation link and readable, then editable text', async ({
  annotate,
}) => {
  const { token } = await chair.invite('member', await chair.createPlan(SCHOOL_YEAR))
  const { page } = await newDevice(null, { serviceWorker: true })
  await page.addInitScript(() => {
    // A ResizeObserver loop is reported only here, and is no page error.
    addEventListener('error', ({ message }) => performance.mark('error', { detail: message }))
    new MutationObserver((_changes, observer) => {
      if (!document.body?.textContent.includes('坚持以教职工为本')) return
      performance.mark('readable')
      if (document.querySelector('.tiptap[contenteditable="true"]') === null) return
      performance.mark('editable')
      observer.disconnect()
    }).observe(document, { childList: true, subtree: true })
  })
  await page.goto(`${server.url}/join#${token}`)
  await page.getByLabel('您是哪位？').fill('吴老师')
  // A service worker would be downloading the whole app, unseen by the page.
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length))
    .toBe(0)
  await page.getByRole('button', { name: '进入' }).click()
  await page.locator('.tiptap[contenteditable="true"]').waitFor()

  for (const [mark, limit] of [
    ['readable', MAX_READABLE_BYTES],
    ['editable', MAX_EDITABLE_BYTES],
  ] as const) {
    const scripts = await page.evaluate((step) => {
      const reachedAt = performance.getEntriesByName(step)[0]?.startTime ?? Infinity
      // A chunk is fetched and then imported, and counts twice unless the import finds it in the cache.
      return (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
        .filter(({ transferSize }) => transferSize > 0)
        .filter(({ name, startTime }) => name.endsWith('.js') && startTime < reachedAt)
        .map(({ name }) => name)
    }, mark)
    expect(scripts.join()).toContain('/assets/index-')
    expect(scripts.join()).not.toContain('/assets/polyfills-')
    for (const encoding of ['gzip', 'br']) {
      const bytes = await bytesOverTheWire(scripts, encoding)
      await annotate(`${mark}, ${encoding}: ${bytes} bytes`)
      expect(bytes, `${mark}, ${encoding}:\n${scripts.join('\n')}`).toBeLessThanOrEqual(limit)
    }
  }
  const errors = await page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
    return (performance.getEntriesByName('error') as PerformanceMark[]).map(({ detail }) => String(detail))
  })
  expect(errors).toEqual([])
})

test('the detector of encodings is a chunk by itself, which is kept for offline use', async () => {
  const { assets } = (await (await fetch(server.url + RELEASE_PATH)).json()) as Release
  const holders: string[] = []
  for (const path of assets)
    if ((await (await fetch(server.url + path)).text()).includes('big5hkscs')) holders.push(path)
  expect(holders).toEqual([expect.stringMatching(/^\/assets\/jschardet/u)])
})

test('the chunks that open a plan begin with the compile hint', async () => {
  const { assets } = (await (await fetch(server.url + RELEASE_PATH)).json()) as Release
  const hinted: string[] = []
  for (const path of assets) {
    const code = await (await fetch(server.url + path)).text()
    if (code.startsWith('//# allFunctionsCalledOnLoad\n')) hinted.push(path.replace(/-.*/u, ''))
  }
  expect(hinted).toEqual(['/assets/common', '/assets/editor', '/assets/index'])
})
