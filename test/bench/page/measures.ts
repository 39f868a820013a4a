import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import type { BrowserContext, CDPSession, Page } from 'playwright-core'

const EDITABLE = '.tiptap[contenteditable="true"]'

/** A slow phone line: 150 ms and 1.6 Mbit/s. */
const SLOW_LINE = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }
/** Long enough for prefetching and deferred renders to end. */
const SETTLE_MS = 3_000
const WARM_UP_KEYS = 10
const KEYS = 50
const KEY_INTERVAL_MS = 120
/** The measurement runs on for this long, so that work deferred until the pause counts too. */
const PAUSE_MS = 1_000

export type Visit = { readableMs: number; editableMs: number; requests: number; kB: number }

/** Opens a page on the slow line. Requests count if they began before the text was editable. */
export async function measureVisit(context: BrowserContext, url: string, words: string): Promise<Visit> {
  await using page = await context.newPage()
  const cdp = await context.newCDPSession(page)
  await cdp.send('Network.enable')
  await cdp.send('Network.emulateNetworkConditions', SLOW_LINE)
  await page.addInitScript(
    ([selector, text]) => {
      let isReadable = false
      new MutationObserver((_changes, observer) => {
        if (!isReadable && document.body?.textContent.includes(text)) {
          isReadable = true
          performance.mark('readable')
        }
        if (!document.querySelector(selector)?.textContent.includes(text)) return
        performance.mark('editable')
        observer.disconnect()
      }).observe(document, { childList: true, subtree: true, attributes: true })
    },
    [EDITABLE, words] as const,
  )
  let sockets = 0
  page.on('websocket', () => (sockets += 1))
  await page.goto(url)
  await page.locator(EDITABLE, { hasText: words }).waitFor()
  const socketsBefore = sockets
  // Requests enter the timeline only when they end.
  await sleep(SETTLE_MS)
  const { requests, ...visit } = await page.evaluate(() => {
    const [readableMs = 0, editableMs = 0] = ['readable', 'editable'].map(
      (name) => performance.getEntriesByName(name)[0]?.startTime,
    )
    const entries = performance
      .getEntries()
      .filter((entry) => entry instanceof PerformanceResourceTiming)
      .filter(({ startTime }) => startTime < editableMs)
    const bytes = entries.reduce((sum, { transferSize }) => sum + transferSize, 0)
    return { readableMs, editableMs, requests: entries.length, kB: bytes / 1000 }
  })
  return { ...visit, requests: requests + socketsBefore }
}

async function metric(cdp: CDPSession, name: string): Promise<number> {
  const { metrics } = await cdp.send('Performance.getMetrics')
  return metrics.find((one) => one.name === name)?.value ?? assert.fail(`no metric ${name}`)
}

/** Opens a page, and puts the cursor in a paragraph near the top. */
export async function openForTyping(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(url)
  // At its first words: a click on a chip would open the correction form.
  await page
    .locator(`${EDITABLE} > p`)
    .nth(2)
    .click({ position: { x: 60, y: 10 } })
  await sleep(SETTLE_MS)
  // A click on a comment moves the focus to its card.
  await page.locator(EDITABLE).focus()
  await pressKeys(page, WARM_UP_KEYS)
  return page
}

export async function pressKeys(page: Page, count = KEYS): Promise<void> {
  for (let key = 0; key < count; key++) await Promise.all([page.keyboard.press('x'), sleep(KEY_INTERVAL_MS)])
  await sleep(PAUSE_MS)
}

export type Typing = { cpuMsPerKey: number; heapMB: number }

/** All main-thread CPU time per key, by the thread's own clock, and then the live JavaScript heap. */
export async function measureTyping(page: Page): Promise<Typing> {
  const cdp = await page.context().newCDPSession(page)
  const countTyped = (): Promise<number> =>
    page.evaluate(
      (selector) => document.querySelector(selector)?.textContent.split('x').length ?? 0,
      EDITABLE,
    )
  const typedBefore = await countTyped()
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  const before = await metric(cdp, 'TaskDuration')
  await pressKeys(page)
  const seconds = (await metric(cdp, 'TaskDuration')) - before
  assert.equal((await countTyped()) - typedBefore, KEYS, 'keys were lost')
  await cdp.send('HeapProfiler.collectGarbage')
  const heapMB = (await metric(cdp, 'JSHeapUsedSize')) / 1e6
  await cdp.detach()
  return { cpuMsPerKey: (seconds * 1000) / KEYS, heapMB }
}
