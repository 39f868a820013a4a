import assert from 'node:assert/strict'
import { newProfile, type Stack } from './compare.ts'

/** Checks that the proxy passes on the server's compressed files and cache headers, and that the service worker starts. */
export async function checkDelivery(stack: Stack): Promise<void> {
  await using context = await newProfile(stack)
  const page = await context.newPage()
  const [script] = await Promise.all([
    page.waitForResponse(/\/assets\/index-.*\.js$/),
    page.goto(stack.origin),
  ])
  const { 'content-encoding': encoding, 'cache-control': caching = '' } = await script.allHeaders()
  await page.waitForFunction(() => navigator.serviceWorker.controller)
  const protocol = await page.evaluate(
    (url) => (performance.getEntriesByName(url)[0] as PerformanceResourceTiming).nextHopProtocol,
    script.url(),
  )
  assert.equal(protocol, 'h2')
  assert.equal(encoding, 'br')
  assert.match(caching, /immutable/)
  console.log(`Behind Caddy, with a service worker. Assets: ${protocol}, ${encoding}, ${caching}`)
}
